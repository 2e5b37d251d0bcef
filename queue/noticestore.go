package queue

import (
	"cmp"

	"pogod/internal/tagged"
	"pogod/storage"
)

// Before the rule NoticesAtOnce, the end of a session leaves its notices to the next command. They are stored until
// then, so that a replica which restarts, or receives the data file, pushes them as the others do.

var noticesKey = []byte("notices")

// waitingNotices is their record. It has a key of its own, which an earlier pogod neither reads nor deletes. So it
// names its entry, and counts only while the data file ends there.
type waitingNotices struct {
	entry uint64
	list  []byte // items: the queue and the payload of each notice, in turns
}

func (w *waitingNotices) fields() tagged.Fields { return tagged.Fields{1: &w.entry, 2: &w.list} }

func (w *waitingNotices) encode() []byte { return w.fields().Append(nil) }

func decodeWaitingNotices(p []byte) (*waitingNotices, error) {
	w := &waitingNotices{}
	return w, w.fields().Decode(p)
}

// FlushNotices writes the notices that wait after an entry into tx, which is about to be committed.
func (s *State) FlushNotices(tx *storage.Tx, entry uint64) error {
	if len(s.notices) == 0 && !s.noticesStored {
		return nil
	}
	settings, err := tx.Bucket(settingsBucket)
	if err != nil {
		return err
	}

	s.noticesStored = len(s.notices) > 0
	if !s.noticesStored {
		return settings.Delete(noticesKey)
	}
	w := waitingNotices{entry: entry}
	for _, n := range s.notices {
		w.list = tagged.Item(tagged.Item(w.list, n.queue), n.payload)
	}
	return settings.Put(noticesKey, w.encode())
}

// LoadNotices reads what FlushNotices wrote, from a data file that ends at that entry. Call it after Load.
func (s *State) LoadNotices(tx *storage.Tx, entry uint64) error {
	settings, err := tx.Bucket(settingsBucket)
	if err != nil {
		return err
	}
	p, err := settings.Get(noticesKey)
	if p == nil {
		return err
	}

	s.noticesStored = true
	w, err := decodeWaitingNotices(p)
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
		s.notices = append(s.notices, notice{items[i], []byte(items[i+1])})
	}
	return nil
}
