package queue

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"

	"pogod/storage"
)

// Walker moves over the jobs of one queue and state, in a read transaction. With a tag, it walks that tag's part of the
// index.
type Walker struct {
	State     JobState
	Tag       string
	Backwards bool
	ReadsMany bool // see storage.Tx.ReadsMany

	key    []byte // of the job that it is at; nil at the end
	value  []byte
	prefix []byte
	jobs   *storage.Bucket
	cursor *storage.Cursor
}

// Open moves to the first job that follows a position.
func (w *Walker) Open(tx *storage.Tx, queue uint32, after Position) (err error) {
	if w.jobs, err = bucketsOf[w.State].jobs.Open(tx, queue); err != nil {
		return err
	}
	walked := w.jobs
	if w.Tag != "" {
		w.prefix = tagPrefix(w.Tag, w.State)
		if walked, err = tagIndex.Open(tx, queue); err != nil {
			return err
		}
	}

	if w.ReadsMany {
		tx.ReadsMany()
	}
	w.cursor = walked.Cursor()
	if w.Backwards {
		after = cmp.Or(after, Position{Place: math.MaxUint64})
		return w.arrive(seekBelow(w.cursor, slices.Concat(w.prefix, after.Key(w.State))))
	}
	return w.arrive(w.cursor.Seek(slices.Concat(w.prefix, after.Key(w.State), []byte{0})))
}

// Key orders the job that the walker is at, also among other queues. It is nil at the end.
func (w *Walker) Key() []byte { return w.key }

// Place is the Record.Place of that job, which need not be read for it.
func (w *Walker) Place() uint64 { return Record{key: w.key}.Place() }

// Next moves to the next job.
func (w *Walker) Next() error {
	if w.Backwards {
		return w.arrive(w.cursor.Prev())
	}
	return w.arrive(w.cursor.Next())
}

func (w *Walker) arrive(key, value []byte, err error) error {
	w.key, w.value = nil, value
	if key != nil && bytes.HasPrefix(key, w.prefix) {
		w.key = key[len(w.prefix):]
	}
	return err
}

// Record reads the job that the walker is at.
func (w *Walker) Record() (Record, error) {
	if w.Tag == "" {
		return readRecord(w.State, w.key, w.value)
	}
	v, err := w.jobs.Get(w.key)
	if v == nil {
		return Record{}, cmp.Or(err, fmt.Errorf("%w: the tag index names a missing job", ErrInconsistent))
	}
	return readRecord(w.State, w.key, v)
}

func seekBelow(c *storage.Cursor, key []byte) (k, v []byte, err error) {
	switch k, _, err := c.Seek(key); {
	case err != nil:
		return nil, nil, err
	case k == nil:
		return c.Last()
	}
	return c.Prev()
}
