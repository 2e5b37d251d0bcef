package queue

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Every job that is not reserved is a record in the bucket of its state. Only insert adds records
// and only remove deletes them, because these two keep the gauges and indexes correct.

// Record is a job with its key. A reserved job has no key.
type Record struct {
	*Job
	key []byte
}

// bucketsOf says by state where jobs are, and where their places are kept.
var bucketsOf = [jobStates]struct{ jobs, places buckets.Name }{
	IsReady:     {readyJobs, waitingPlaces},
	IsDelayed:   {delayedJobs, waitingPlaces},
	IsFailed:    {failedJobs, failedPlaces},
	IsCompleted: {completedJobs, completedPlaces},
}

// recordStates are the states that have a bucket.
var recordStates = []JobState{IsReady, IsDelayed, IsFailed, IsCompleted}

// In returns how many jobs are in a state.
func (g *Gauges) In(state JobState) uint64 { return *g.of(state) }

func (g *Gauges) of(state JobState) *uint64 {
	switch state {
	case IsReady:
		return &g.Ready
	case IsDelayed:
		return &g.Delayed
	case IsReserved:
		return &g.Reserved
	case IsFailed:
		return &g.Failed
	}
	return &g.Completed
}

// ranks is how many priorities there are. The highest has rank 0, so that it sorts first.
const ranks = command.MaxPriority + 1

// recordKey is the key of a job at a place. The place is the due time of a delayed job, and
// otherwise a value of the counter. The key of a ready job begins with its rank.
func recordKey(state JobState, rank byte, place, seq uint64) []byte {
	k := make([]byte, 0, 17)
	if state == IsReady {
		k = append(k, rank)
	}
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(k, place), seq)
}

// grouped is set in the key of a ready job that has a group, above every value of the counter. So each priority has two
// lanes, and the first job without a group is found however many others wait.
const grouped = 1 << 58

// lanePrefixes are the first bytes of the keys in each lane of ready jobs, in their order.
var lanePrefixes = func() (all [][]byte) {
	for rank := range byte(ranks) {
		all = append(all, []byte{rank, 0}, []byte{rank, grouped >> 56})
	}
	return all
}()

// Place is the job's due time if it is delayed, and otherwise a value of the counter. A reserved job has none.
func (r Record) Place() uint64 {
	if len(r.key) > 16 {
		return binary.BigEndian.Uint64(r.key[1:]) &^ grouped
	}
	return binary.BigEndian.Uint64(r.key)
}

// placeKept reports whether the job's place is stored separately. Most jobs keep the place that
// their push gave them. It equals their own number, so they need no second record.
func (r Record) placeKept() bool { return r.State != IsReady || r.Place() != r.ID.Seq }

// readRecord reads what a bucket holds. The payload is valid until the transaction ends.
func readRecord(state JobState, key, value []byte) (Record, error) {
	j, _, err := decodeJob(value)
	if err != nil {
		return Record{}, err
	}
	r := Record{j, key}
	j.State = state
	if state == IsDelayed {
		j.DueAt = int64(r.Place())
	}
	if n := len(j.History); state == IsCompleted && n > 0 {
		j.Stopped = j.History[n-1].Outcome == Stopped
	}
	return r, nil
}

// insert stores a job in a state.
func (q *queueState) insert(tx *storage.Tx, j *Job, state JobState, place uint64) error {
	j.State = state
	if state != IsDelayed {
		j.keptPlace = 0
		j.Awaits = StepKey{}
	}
	key := recordKey(state, j.rank(), place, j.ID.Seq)
	if state == IsReady && j.Group() != "" {
		key[1] |= grouped >> 56
	}
	if head := &q.heads[state]; string(key) < string(*head) {
		*head = key
	}
	if state == IsReady {
		q.newest.add(j.rank(), place)
	}
	if state == IsFailed {
		q.lastFailed = place
	}
	if state == IsCompleted && q.def.keepsByAge() && !q.talliesLag() {
		if err := q.names.Add(tx, Record{j, key}.asNamed()); err != nil {
			return err
		}
	}
	*q.gauges.of(state)++
	q.changed()

	if r := (Record{j, key}); r.placeKept() {
		if err := q.buckets.Put(tx, bucketsOf[state].places, buckets.Number(j.ID.Seq), buckets.Number(place)); err != nil {
			return err
		}
	}
	if j.options != nil {
		if err := q.index(tx, j, key); err != nil {
			return err
		}
	}
	return q.buckets.Put(tx, bucketsOf[state].jobs, key, j.encode())
}

// remove undoes insert.
func (q *queueState) remove(tx *storage.Tx, r Record) error {
	if r.State == IsReady {
		q.newest.remove(r.rank(), r.Place())
	}
	if r.State == IsFailed {
		q.failedAtIsStale = true
	}
	if q.spared.has(r) {
		q.spared.remove()
	}
	*q.gauges.of(r.State)--
	q.changed()

	if r.placeKept() {
		if err := q.buckets.Delete(tx, bucketsOf[r.State].places, buckets.Number(r.ID.Seq)); err != nil {
			return err
		}
	}
	if q.isTallied(r) {
		if err := q.names.Remove(tx, r.asNamed()); err != nil {
			return err
		}
	}
	if r.options != nil {
		if err := q.unindex(tx, r.Job, r.key); err != nil {
			return err
		}
	}
	return q.buckets.Delete(tx, bucketsOf[r.State].jobs, r.key)
}

// update stores a job again, after a change that no key and no index depends on.
func (q *queueState) update(tx *storage.Tx, r Record) error {
	tx.Scattered(1)
	return q.buckets.Put(tx, bucketsOf[r.State].jobs, bytes.Clone(r.key), r.encode())
}

// erase deletes what is stored beside a job that is gone for good.
func (q *queueState) erase(tx *storage.Tx, j *Job) error {
	return errors.Join(q.trails(tx).drop(j), q.steps(tx, j).dropAll())
}

// eraseAll is erase for several jobs.
func (q *queueState) eraseAll(tx *storage.Tx, gone []Record) error {
	for _, r := range gone {
		if err := q.erase(tx, r.Job); err != nil {
			return err
		}
	}
	return nil
}

// removeAll removes jobs that are in the order of their keys.
func (q *queueState) removeAll(tx *storage.Tx, all []Record) error {
	for _, r := range slices.Backward(all) { // backwards, because bbolt moves everything after a deleted key
		if err := q.remove(tx, r); err != nil {
			return err
		}
	}
	return nil
}

// removeFirst removes the first jobs of a state.
func (q *queueState) removeFirst(tx *storage.Tx, first []Record) error {
	if err := q.removeAll(tx, first); err != nil {
		return err
	}
	if n := len(first); n > 0 {
		q.heads[first[n-1].State] = bytes.Clone(first[n-1].key)
	}
	return nil
}

// scan calls f for the jobs of a state, starting at the key from (nil: the first), until f returns
// false. f must not insert or remove.
func (q *queueState) scan(tx *storage.Tx, state JobState, from []byte, f func(Record) (more bool)) error {
	if *q.gauges.of(state) == 0 {
		return nil
	}
	if head := q.heads[state]; string(from) < string(head) {
		from = head
	}
	return q.buckets.Walk(tx, bucketsOf[state].jobs, from, func(k, v []byte) (bool, error) {
		r, err := readRecord(state, k, v)
		return err == nil && f(r), err
	})
}

// takeFirst removes and returns the first jobs of a state. It stops at a job that is not wanted, or
// when the command may move no more. wanted also sees the first job that stays.
func (q *queueState) takeFirst(a *allowance, state JobState, wanted func(Record) bool) (taken []Record, err error) {
	err = q.scan(a.env.Tx, state, nil, func(r Record) bool {
		if !wanted(r) || a.Spent() {
			return false
		}
		a.take(r.Job)
		taken = append(taken, r)
		return true
	})
	if err != nil {
		return nil, err
	}
	return taken, q.removeFirst(a.env.Tx, taken)
}

// find looks for a job in these states. The record has no Job when it is in none of them.
func (q *queueState) find(tx *storage.Tx, id command.JobID, states ...JobState) (Record, error) {
	for _, state := range states {
		keys, err := q.keysOf(tx, state, id.Seq)
		if err != nil {
			return Record{}, err
		}

		for _, key := range keys {
			v, err := q.buckets.Get(tx, bucketsOf[state].jobs, key)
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
func (q *queueState) keysOf(tx *storage.Tx, state JobState, seq uint64) (keys [][]byte, err error) {
	if *q.gauges.of(state) == 0 {
		return nil, nil
	}
	kept, err := q.buckets.Get(tx, bucketsOf[state].places, buckets.Number(seq))
	if err != nil {
		return nil, err
	}
	place := seq
	if len(kept) == 8 {
		place = binary.BigEndian.Uint64(kept)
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
