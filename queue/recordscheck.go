package queue

import (
	"bytes"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/handles"
	"pogod/storage"
)

// check calls visit for each job, the oldest of a state first, and compares the indexes with the jobs. It reads them
// whatever the gauges say.
func (rs *records) check(tx *storage.Tx, tags *handles.Census, visit func(Record) error) error {
	var expected buckets.Expected
	for _, state := range recordStates {
		err := rs.buckets.Walk(tx, bucketsOf[state].jobs, nil, func(k, v []byte) (bool, error) {
			r, err := readRecord(state, k, v)
			if err != nil {
				return false, err
			}
			if bytes.Compare(k, rs.heads[state]) < 0 {
				return false, fmt.Errorf("%w: job %s is before the first %s one", ErrInconsistent, r.ID, state)
			}
			rs.expectIndexes(&expected, tags, r)
			return true, visit(r)
		})
		if err != nil {
			return err
		}
	}
	return expected.Compare(tx, rs.buckets, waitingPlaces, failedPlaces, completedPlaces, tagIndex, expiryIndex)
}

func (rs *records) expectIndexes(expected *buckets.Expected, tags *handles.Census, r Record) {
	if r.placeKept() {
		expected.Add(bucketsOf[r.State].places, buckets.Number(r.ID.Seq), buckets.Number(r.Place()))
	}
	for _, tag := range r.Options().Tags {
		key := append(tagPrefix(tag, r.State), r.key...)
		expected.Add(tagIndex, key, nil)
		tags.Count(rs.buckets.Queue(), key)
	}
	if key := r.expiryKey(); key != nil {
		expected.Add(expiryIndex, key, buckets.Number(uint64(r.ID.Millis)))
	}
}
