package queue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"pogod/internal/tagged"
	"pogod/storage"
)

// tagPrefix begins the keys of the jobs of a state that have a tag. The key of each job follows,
// so that a list by tag has the order of the list of all.
func tagPrefix(tag string, state JobState) []byte { return append(tagged.Item(nil, tag), byte(state)) }

// expiryKey is nil for a job that does not wait, or never expires. Its value is the time of the
// push, which makes the job's id whole.
func (j *Job) expiryKey() []byte {
	if !j.State.waits() || j.ExpiresAt() == 0 {
		return nil
	}
	return pairKey(uint64(j.ExpiresAt()), j.ID.Seq)
}

// index enters a job with options, which has that key in its state, into the indexes.
func (q *queueState) index(tx *storage.Tx, j *Job, key []byte) error {
	tx.Scattered(j.indexed())
	for _, tag := range j.options.Tags {
		if err := q.put(tx, tagIndex, append(tagPrefix(tag, j.State), key...), nil); err != nil {
			return err
		}
	}

	if key := j.expiryKey(); key != nil {
		q.wake(&q.nextExpiry, j.ExpiresAt())
		return q.put(tx, expiryIndex, key, seqKey(uint64(j.ID.Millis)))
	}
	return nil
}

// unindex undoes index.
func (q *queueState) unindex(tx *storage.Tx, j *Job, key []byte) error {
	tx.Scattered(j.indexed())
	for _, tag := range j.options.Tags {
		if err := q.delete(tx, tagIndex, append(tagPrefix(tag, j.State), key...)); err != nil {
			return err
		}
	}

	if key := j.expiryKey(); key != nil {
		return q.delete(tx, expiryIndex, key)
	}
	return nil
}

// indexed is how many entries of indexes a job's options make.
func (j *Job) indexed() int {
	o := j.Options()
	n := len(o.Tags)
	if o.Expires > 0 {
		n++
	}
	if o.UniqueKey != "" {
		n++
	}
	return n
}

// walkDue calls f with what is due in a bucket whose keys begin with a time, while the command
// may move more. It returns the time of the first that is left.
func (q *queueState) walkDue(a *allowance, in bucket, f func(k, v []byte) error) (next int64, err error) {
	next = math.MaxInt64
	err = q.walk(a.env.Tx, in, nil, func(k, v []byte) (bool, error) {
		if at := int64(binary.BigEndian.Uint64(k)); at > a.env.Now || a.spent() {
			next = at
			return false, nil
		}
		return true, f(k, v)
	})
	return next, err
}

// loadTimes reads when the first is due in each such bucket.
func (q *queueState) loadTimes(tx *storage.Tx) error {
	first := func(in bucket, at *int64) error {
		*at = math.MaxInt64
		if q.gauges.Ready+q.gauges.Delayed+q.gauges.IdempotencyKeys == 0 {
			return nil
		}
		return q.walk(tx, in, nil, func(k, _ []byte) (bool, error) {
			*at = int64(binary.BigEndian.Uint64(k))
			return false, nil
		})
	}

	err := errors.Join(
		first(delayedJobs, &q.nextDue), first(expiryIndex, &q.nextExpiry), first(idempotencyEnds, &q.nextKeyEnd))
	if err == nil && q.gauges.Delayed > 0 && q.nextDue == math.MaxInt64 {
		return fmt.Errorf("%w: queue %s says %d delayed and has none", ErrInconsistent, q.name, q.gauges.Delayed)
	}
	return err
}
