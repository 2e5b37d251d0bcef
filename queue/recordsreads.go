package queue

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// scan calls f for the jobs of a state, starting at the key from (nil: the first), until f returns
// false. f must not insert or remove.
func (rs *records) scan(tx *storage.Tx, state JobState, from []byte, f func(Record) (more bool)) error {
	if *rs.gauges.of(state) == 0 {
		return nil
	}
	if head := rs.heads[state]; string(from) < string(head) {
		from = head
	}
	return rs.buckets.Walk(tx, bucketsOf[state].jobs, from, func(k, v []byte) (bool, error) {
		r, err := readRecord(state, k, v)
		return err == nil && f(r), err
	})
}

// find looks for a job in these states. The record has no Job when it is in none of them.
func (rs *records) find(tx *storage.Tx, id command.JobID, states ...JobState) (Record, error) {
	for _, state := range states {
		keys, err := rs.keysOf(tx, state, id.Seq)
		if err != nil {
			return Record{}, err
		}

		for _, key := range keys {
			v, err := rs.buckets.Get(tx, bucketsOf[state].jobs, key)
			if err != nil {
				return Record{}, err
			}
			if v == nil {
				continue
			}
			if r, err := readRecord(state, key, v); err != nil || r.ID == id {
				return r, err
			}
		}
	}
	return Record{}, nil
}

// keysOf returns the keys that a job may have in a state. An id does not include the priority or the group, so a
// ready job may have one for each lane.
func (rs *records) keysOf(tx *storage.Tx, state JobState, seq uint64) (keys [][]byte, err error) {
	if *rs.gauges.of(state) == 0 {
		return nil, nil
	}
	kept, err := rs.buckets.Get(tx, bucketsOf[state].places, buckets.Number(seq))
	if err != nil {
		return nil, err
	}
	place := seq
	if len(kept) == 8 {
		place = binary.BigEndian.Uint64(kept)
	}

	if state != IsReady && kept == nil {
		return nil, nil
	}
	if state != IsReady {
		return [][]byte{recordKey(state, 0, place, seq)}, nil
	}
	for _, lane := range []uint64{0, grouped} {
		for rank := range byte(ranks) {
			keys = append(keys, recordKey(state, rank, lane|place, seq))
		}
	}
	return keys, nil
}

// hasEnded reports whether a job is among the failed or the completed ones, without reading it.
func (rs *records) hasEnded(tx *storage.Tx, state JobState, id command.JobID) (bool, error) {
	if rs.gauges.In(state) == 0 {
		return false, nil
	}
	place, err := rs.buckets.Get(tx, bucketsOf[state].places, buckets.Number(id.Seq))
	return place != nil, err
}

// at returns the job with a key. There must be one.
func (rs *records) at(tx *storage.Tx, state JobState, key []byte) (Record, error) {
	v, err := rs.buckets.Get(tx, bucketsOf[state].jobs, key)
	if v == nil {
		return Record{}, cmp.Or(err, rs.buckets.Lacks(fmt.Sprintf("the %s job at %x", state, key)))
	}
	return readRecord(state, key, v)
}

// first returns the first job of a state at or after a key. There must be one.
func (rs *records) first(tx *storage.Tx, state JobState, from []byte) (first Record, err error) {
	err = rs.scan(tx, state, from, func(r Record) bool {
		first = r
		return false
	})
	if err == nil && first.Job == nil {
		err = rs.buckets.Lacks("a " + state.String() + " job")
	}
	return first, err
}

// scanFirst is scan from the first job, for a command. It moves the head up to that job, so the caller may remove any.
func (rs *records) scanFirst(a *allowance, state JobState, f func(Record) (more bool)) error {
	isFirst := true
	return rs.scan(a.env.Tx, state, nil, func(r Record) bool {
		if isFirst {
			rs.heads[state], isFirst = bytes.Clone(r.key), false
		}
		return f(r)
	})
}

// firstWhile returns the first jobs of a state, and counts them against a. It stops at a job that is not wanted, or
// when a is spent. wanted also sees the first job that is left.
func (rs *records) firstWhile(a *allowance, state JobState, wanted func(Record) bool) (first []Record, err error) {
	err = rs.scanFirst(a, state, func(r Record) bool {
		if !wanted(r) || a.Spent() {
			return false
		}
		a.take(r.Job)
		first = append(first, r)
		return true
	})
	return first, err
}

// firstLoose finds the first ready job without a group, up to a rank.
func (rs *records) firstLoose(tx *storage.Tx, last byte) (first Record, err error) {
	for rank := byte(0); rank <= last && first.Job == nil && err == nil; {
		from := []byte{rank}
		rank = ranks
		err = rs.scan(tx, IsReady, from, func(r Record) bool {
			rank = r.key[0] + 1
			if r.Group() == "" && r.key[0] <= last {
				first = r
			}
			return false
		})
	}
	return first, err
}

// longestFront is how many jobs of a lane are read to find its longest wait.
const longestFront = 100

// frontOfEachLane calls f for the first ready job of each lane. A job that has returned to its place has waited for
// less time than those behind it, so then the next job belongs to the front too.
func (rs *records) frontOfEachLane(tx *storage.Tx, hasGroups bool, f func(r Record, ahead int)) (err error) {
	for from := []byte{0}; from != nil && err == nil; {
		var next []byte
		ahead := 0
		err = rs.scan(tx, IsReady, from, func(r Record) bool {
			if ahead == 0 {
				next = laneAfter(r, hasGroups)
			}
			if bytes.Compare(r.key, next) >= 0 {
				return false
			}

			f(r, ahead)
			ahead++
			return r.mayHaveReturned() && ahead < longestFront
		})
		from = next
	}
	return err
}

// laneAfter returns the key at which the next lane begins.
func laneAfter(r Record, hasGroups bool) []byte {
	if r.Group() == "" && hasGroups {
		return []byte{r.key[0], grouped >> 56}
	}
	return []byte{r.key[0] + 1}
}
