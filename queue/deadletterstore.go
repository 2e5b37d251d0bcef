package queue

import (
	"cmp"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Before the rule DeadLettersAtOnce, the end of a session leaves its dead letters to the next command. They are stored
// until then, so that a replica which restarts, or receives the data file, pushes them as the others do.

var deadLettersKey = []byte("notices")

// waitingDeadLetters is their record. It has a key of its own, which an earlier pogod neither reads nor deletes. So it
// names its entry, and counts only while the data file ends there.
type waitingDeadLetters struct {
	entry uint64
	list  []byte // items: the queue and the payload of each dead letter, alternately
}

func (w *waitingDeadLetters) fields() tagged.Fields { return tagged.Fields{1: &w.entry, 2: &w.list} }

func (w *waitingDeadLetters) encode() []byte { return w.fields().Append(nil) }

func decodeWaitingDeadLetters(p []byte) (*waitingDeadLetters, error) {
	w := &waitingDeadLetters{}
	return w, w.fields().Decode(p)
}

// FlushDeadLetters writes the dead letters that wait after an entry into tx, which is about to be committed.
func (s *State) FlushDeadLetters(tx *storage.Tx, entry uint64) error {
	if len(s.deadLetters) == 0 && !s.deadLettersStored {
		return nil
	}
	settings, err := tx.Bucket(buckets.Settings)
	if err != nil {
		return err
	}

	s.deadLettersStored = len(s.deadLetters) > 0
	if !s.deadLettersStored {
		return settings.Delete(deadLettersKey)
	}
	w := waitingDeadLetters{entry: entry}
	for _, letter := range s.deadLetters {
		w.list = tagged.Item(tagged.Item(w.list, letter.queue), letter.payload)
	}
	return settings.Put(deadLettersKey, w.encode())
}

// LoadDeadLetters reads what FlushDeadLetters wrote, from a data file that ends at that entry. Call it after Load.
func (s *State) LoadDeadLetters(tx *storage.Tx, entry uint64) error {
	settings, err := tx.Bucket(buckets.Settings)
	if err != nil {
		return err
	}
	p, err := settings.Get(deadLettersKey)
	if p == nil {
		return err
	}

	s.deadLettersStored = true
	w, err := decodeWaitingDeadLetters(p)
	if err != nil || w.entry != entry {
		return err
	}

	var items []string
	err = tagged.Each(w.list, func(item []byte) error {
		items = append(items, string(item))
		return nil
	})
	if err != nil || len(items)%2 != 0 {
		return cmp.Or(err, tagged.ErrMalformed)
	}
	for i := 0; i < len(items); i += 2 {
		s.deadLetters = append(s.deadLetters, deadLetter{queue: items[i], payload: []byte(items[i+1])})
	}
	return nil
}
