package queue

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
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

// index adds a job with options to the indexes, given its own key.
func (rs *records) index(tx *storage.Tx, j *Job, own []byte) error {
	for _, tag := range j.options.Tags {
		key := append(tagPrefix(tag, j.State), own...)
		err := errors.Join(rs.buckets.Put(tx, tagIndex, key, nil), rs.handles.Add(tx, rs.buckets.Queue(), key))
		if err != nil {
			return err
		}
	}

	if key := j.expiryKey(); key != nil {
		rs.nextExpiry = min(rs.nextExpiry, j.ExpiresAt())
		return rs.buckets.Put(tx, expiryIndex, key, buckets.Number(uint64(j.ID.Millis)))
	}
	return nil
}

// unindex undoes index.
func (rs *records) unindex(tx *storage.Tx, r Record) error {
	for _, tag := range r.options.Tags {
		key := append(tagPrefix(tag, r.State), r.key...)
		err := errors.Join(rs.buckets.Delete(tx, tagIndex, key), rs.handles.Remove(tx, rs.buckets.Queue(), key))
		if err != nil {
			return err
		}
	}

	if key := r.expiryKey(); key != nil {
		return rs.buckets.Delete(tx, expiryIndex, key)
	}
	return nil
}

// firstTag returns the first entry in the index of tags, at or after from, or nil.
func (rs *records) firstTag(tx *storage.Tx, from []byte) ([]byte, error) {
	return rs.buckets.First(tx, tagIndex, nil, from)
}

// tagged returns the first job with a tag in the list of a state.
func (rs *records) tagged(tx *storage.Tx, state JobState, tag string) (Sighting, error) {
	if rs.gauges.In(state) == 0 {
		return Sighting{}, nil
	}
	prefix := tagPrefix(tag, state)
	tagKey, err := rs.buckets.First(tx, tagIndex, prefix, prefix)
	if tagKey != nil && state.Ended() {
		tagKey, err = rs.lastEnded(tx, prefix, tagKey)
	}
	if tagKey == nil || err != nil {
		return Sighting{}, err
	}

	r, err := rs.at(tx, state, tagKey[len(prefix):])
	if err != nil {
		return Sighting{}, err
	}

	seen := Sighting{Queue: rs.buckets.QueueName(), ID: r.ID, State: state, Size: len(r.Result), order: r.ID.Seq}
	if state.Ended() {
		seen.order = r.Place()
	}
	return seen, nil
}

// lastEnded returns the last entry of the tags with a prefix, given the first. It bisects their places, because a
// cursor of the write transaction cannot go backwards.
func (rs *records) lastEnded(tx *storage.Tx, prefix, tagKey []byte) ([]byte, error) {
	low, high := binary.BigEndian.Uint64(tagKey[len(prefix):]), uint64(math.MaxUint64)
	for try := low + 1; low+1 < high; try = low + (high-low)/2 { // mostly there is only one
		later, err := rs.buckets.First(tx, tagIndex, prefix, slices.Concat(prefix, buckets.Number(try)))
		switch {
		case err != nil:
			return nil, err
		case later == nil:
			high = try
		default:
			tagKey = later
			low = binary.BigEndian.Uint64(tagKey[len(prefix):])
		}
	}
	return tagKey, nil
}

// load reads when the jobs of a stored queue are due.
func (rs *records) load(tx *storage.Tx) (err error) {
	if rs.gauges.Ready+rs.gauges.Delayed == 0 {
		return nil
	}
	if rs.nextDue, err = rs.buckets.FirstTime(tx, delayedJobs); err != nil {
		return err
	}
	if rs.gauges.Delayed > 0 && rs.nextDue == math.MaxInt64 {
		return rs.buckets.Lacks(fmt.Sprintf("its %d delayed jobs", rs.gauges.Delayed))
	}
	rs.nextExpiry, err = rs.buckets.FirstTime(tx, expiryIndex)
	return err
}

// due returns a time before which no delay ends, and no job expires.
func (rs *records) due() int64 {
	if rs.nextDue >= forPredecessor {
		return rs.nextExpiry
	}
	return min(rs.nextDue, rs.nextExpiry)
}

// delaysCleared spares the Tick that the first of the delayed jobs would have needed. None may be left.
func (rs *records) delaysCleared() { rs.nextDue = math.MaxInt64 }

// dueDelays returns the delayed jobs whose time has come, until a is spent. The caller must remove them.
func (rs *records) dueDelays(a *allowance) (due []Record, err error) {
	if rs.nextDue > a.env.Now {
		return nil, nil
	}
	rs.nextDue, err = rs.buckets.WalkDue(a.env.Tx, delayedJobs, a.env.Now, &a.Quota, func(k, v []byte) error {
		r, err := readRecord(IsDelayed, k, v)
		if err == nil {
			a.take(r.Job)
			due = append(due, r)
		}
		return err
	})
	return due, err
}

// dueExpiries is dueDelays for the waiting jobs whose stored expiry has come.
func (rs *records) dueExpiries(a *allowance) (due []Record, err error) {
	if rs.nextExpiry > a.env.Now {
		return nil, nil
	}
	rs.nextExpiry, err = rs.buckets.WalkDue(a.env.Tx, expiryIndex, a.env.Now, &a.Quota, func(k, v []byte) error {
		id := command.JobID{Millis: int64(binary.BigEndian.Uint64(v)), Seq: binary.BigEndian.Uint64(k[8:])}
		r, err := rs.find(a.env.Tx, id, IsReady, IsDelayed)
		if r.Job == nil {
			return cmp.Or(err, fmt.Errorf("%w: job %s is due to expire but is not waiting", ErrInconsistent, id))
		}
		a.take(r.Job)
		due = append(due, r)
		return nil
	})
	return due, err
}
