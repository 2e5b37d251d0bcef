package queue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/keys"
	"pogod/storage"
)

// tagPrefix is the key prefix for the jobs of a state that have a tag. Each job's own key follows
// it, so a list by tag has the same order as the full list.
func tagPrefix(tag string, state JobState) []byte { return append(tagged.Item(nil, tag), byte(state)) }

// expiryKey is the job's key in the expiry index, or nil if the job does not wait or never expires.
// The value under that key is the time of the push, which completes the job's id.
func (j *Job) expiryKey() []byte {
	if !j.State.waits() || j.ExpiresAt() == 0 {
		return nil
	}
	return buckets.Pair(uint64(j.ExpiresAt()), j.ID.Seq)
}

// index adds a job with options to the indexes. key is the job's key in its state.
func (q *queueState) index(tx *storage.Tx, j *Job, key []byte) error {
	tx.Scattered(j.indexed())
	if m, ok := (Record{j, key}).asMember(); ok {
		if err := q.groups.Join(tx, m, j.group != nil); err != nil {
			return err
		}
	}
	for _, tag := range j.options.Tags {
		entry := append(tagPrefix(tag, j.State), key...)
		if err := errors.Join(q.buckets.Put(tx, tagIndex, entry, nil), q.handles.Add(tx, q.id, entry)); err != nil {
			return err
		}
	}

	if j.State == IsFailed {
		return q.keys.AddFailed(tx, Record{j, key}.asFailed())
	}
	if key := j.expiryKey(); key != nil {
		q.nextExpiry = min(q.nextExpiry, j.ExpiresAt())
		return q.buckets.Put(tx, expiryIndex, key, buckets.Number(uint64(j.ID.Millis)))
	}
	return nil
}

// unindex undoes index.
func (q *queueState) unindex(tx *storage.Tx, j *Job, key []byte) error {
	tx.Scattered(j.indexed())
	if m, ok := (Record{j, key}).asMember(); ok {
		var err error
		if j.group, err = q.groups.Leave(tx, m); err != nil {
			return err
		}
	}
	for _, tag := range j.options.Tags {
		entry := append(tagPrefix(tag, j.State), key...)
		if err := errors.Join(q.buckets.Delete(tx, tagIndex, entry), q.handles.Remove(tx, q.id, entry)); err != nil {
			return err
		}
	}

	if j.State == IsFailed {
		return q.keys.RemoveFailed(tx, Record{j, key}.asFailed())
	}
	if key := j.expiryKey(); key != nil {
		return q.buckets.Delete(tx, expiryIndex, key)
	}
	return nil
}

// indexed is how many index entries a job's options need.
func (j *Job) indexed() int {
	o := j.Options()
	n := len(o.Tags) + keys.Entries(o)
	if o.Expires > 0 {
		n++
	}
	if o.Group != "" {
		n++
	}
	return n
}

// loadTimes reads the earliest time in each bucket whose keys begin with a time.
func (q *queueState) loadTimes(tx *storage.Tx) error {
	first := func(in buckets.Name, at *int64) error {
		*at = math.MaxInt64
		if q.gauges.Ready+q.gauges.Delayed == 0 {
			return nil
		}
		return q.buckets.Walk(tx, in, nil, func(k, _ []byte) (bool, error) {
			*at = int64(binary.BigEndian.Uint64(k))
			return false, nil
		})
	}

	err := errors.Join(
		first(delayedJobs, &q.nextDue), first(expiryIndex, &q.nextExpiry), q.keys.Load(tx))
	if err == nil && q.gauges.Delayed > 0 && q.nextDue == math.MaxInt64 {
		return fmt.Errorf("%w: queue %s says %d delayed and has none", ErrInconsistent, q.name, q.gauges.Delayed)
	}
	return err
}
