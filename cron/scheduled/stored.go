package scheduled

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"pogod/internal/tagged"
	"pogod/storage"
)

var (
	tasksBucket = []byte("scheduled-tasks") // by id, and the outage
	textsBucket = []byte("scheduled-texts") // by textKey

	outageKey = []byte("outage") // shorter than an id
)

// unwritten is what Flush has to write. The zero value is nothing.
type unwritten struct {
	tasks  map[string]bool // the ids of those that were changed or removed
	texts  map[string]Text // by textKey; an empty one is deleted
	bytes  int             // of texts
	outage bool
}

func (u *unwritten) markTask(id string) {
	if u.tasks == nil {
		u.tasks = map[string]bool{}
	}
	u.tasks[id] = true
}

func (u *unwritten) setText(id string, r Run, text Text) {
	if u.texts == nil {
		u.texts = map[string]Text{}
	}
	u.texts[textKey(id, r)] = text
	u.bytes += len(text.Error) + len(text.Output)
}

func textKey(id string, r Run) string {
	return string(binary.BigEndian.AppendUint64([]byte(id), uint64(r.StartedAt)))
}

// Unwritten returns about how many bytes Flush would write.
func (s *State) Unwritten() int { return s.unwritten.bytes }

// Load reads what Flush wrote.
func (s *State) Load(tx *storage.Tx) error {
	s.reset()
	return tx.Each(tasksBucket, func(key, value []byte) error {
		if string(key) == string(outageKey) {
			return s.outage.fields().Decode(value)
		}

		t, err := decodeTask(value)
		if err != nil {
			return fmt.Errorf("the stored scheduled task %q: %w", key, err)
		}
		t.id = string(key)
		s.add(t)
		return nil
	})
}

// Flush writes what has changed into tx, which is about to be committed.
func (s *State) Flush(tx *storage.Tx) error {
	u := s.unwritten
	s.unwritten = unwritten{}

	tasks, texts := map[string][]byte{}, map[string][]byte{}
	for id := range u.tasks {
		tasks[id] = nil
		if t := s.byID[id]; t != nil {
			tasks[id] = t.encode()
		}
	}
	if u.outage {
		tasks[string(outageKey)] = s.outage.fields().Append(nil)
	}
	for key, text := range u.texts {
		texts[key] = text.fields().Append(nil)
	}

	if err := write(tx, tasksBucket, tasks); err != nil {
		return err
	}
	return write(tx, textsBucket, texts)
}

// write stores values by their keys, and deletes the keys of empty ones.
func write(tx *storage.Tx, bucket []byte, values map[string][]byte) error {
	if len(values) == 0 {
		return nil
	}
	b, err := tx.Bucket(bucket)
	if err != nil {
		return err
	}

	for _, key := range slices.Sorted(maps.Keys(values)) {
		if value := values[key]; len(value) > 0 {
			err = b.Put([]byte(key), value)
		} else {
			err = b.Delete([]byte(key))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// text returns the text of a run.
func (s *State) text(tx *storage.Tx, id string, r Run) (text Text, err error) {
	key := textKey(id, r)
	if text, ok := s.unwritten.texts[key]; ok {
		return text, nil
	}

	b, err := tx.Bucket(textsBucket)
	if err != nil {
		return text, err
	}
	stored, err := b.Get([]byte(key))
	if err != nil {
		return text, err
	}
	err = text.fields().Decode(stored)
	return text, err
}

// The tags of the stored records. Append-only.

func (o *outage) fields() tagged.Fields { return tagged.Fields{1: &o.from, 2: &o.to} }
func (t *Text) fields() tagged.Fields   { return tagged.Fields{1: &t.Error, 2: &t.Output} }

func (r *Run) fields() tagged.Fields {
	return tagged.Fields{
		1: &r.Slot, 2: &r.StartedAt, 3: &r.EndedAt, 4: (*uint8)(&r.Outcome), 5: &r.Background, 6: &r.session,
	}
}

// running and ended are tagged lists of runs.
func (t *task) fields(running, ended *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &t.schedule, 2: &t.label.Name, 3: &t.label.Detail, 4: &t.label.Rule,
		5: &t.next, 6: &t.answered, 7: &t.passed,
		8: running, 9: ended, 10: &t.forgotten, 11: &t.skip.At, 12: &t.skip.Reason,
		13: &t.runs, 14: &t.failed, 15: &t.failingSince, 16: &t.problem,
	}
}

func (t *task) encode() []byte {
	return t.fields(new(encodeRuns(t.running)), new(encodeRuns(t.ended))).Append(nil)
}

func encodeRuns(runs []Run) (list []byte) {
	for _, r := range runs {
		list = tagged.Item(list, r.fields().Append(nil))
	}
	return list
}

func decodeTask(stored []byte) (_ *task, err error) {
	t := &task{}
	var running, ended []byte
	if err := t.fields(&running, &ended).Decode(stored); err != nil {
		return nil, err
	}

	if t.running, err = decodeRuns(running); err != nil {
		return nil, err
	}
	t.ended, err = decodeRuns(ended)
	return t, err
}

func decodeRuns(list []byte) (runs []Run, err error) {
	err = tagged.Each(list, func(item []byte) error {
		runs = append(runs, Run{})
		return runs[len(runs)-1].fields().Decode(item)
	})
	return runs, err
}
