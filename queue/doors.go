package queue

import (
	"errors"
	"slices"

	"pogod/queue/internal/groups"
	"pogod/queue/internal/keys"
	"pogod/storage"
)

// A job enters a bucket only through insert, and leaves it only through remove. These two tell each part that counts
// such jobs.

// insert stores a job in a state. One that would be ready may be set aside.
func (q *queueState) insert(tx *storage.Tx, j *Job, state JobState, place uint64) (err error) {
	q.changed()
	if state == IsReady && j.options != nil {
		if state, place, err = q.divert(tx, j, place); err != nil {
			return err
		}
	}

	key, err := q.records.add(tx, j, state, place)
	if err == nil && state.Ended() {
		err = q.retention.added(tx, Record{j, key})
	}
	if err == nil && state == IsFailed && q.laravel.Awaited() == 1 { // otherwise it is left to Ticks
		err = q.showToLaravel(tx, Record{j, key})
	}
	if err != nil || j.options == nil {
		return err
	}

	tx.Scattered(j.indexed())
	if state == IsFailed {
		return q.keys.AddFailed(tx, j.asFailed(key))
	}
	if slot, ok := (Record{j, key}).pauseSlot(); ok {
		q.pauses.Join(slot)
	}
	if m, ok := j.asMember(key); ok {
		return q.groups.Join(tx, m, j.group != nil)
	}
	return nil
}

// remove undoes insert.
func (q *queueState) remove(tx *storage.Tx, r Record) error {
	q.changed()
	err := q.records.delete(tx, r)
	if err == nil && r.State.Ended() {
		err = q.retention.removed(tx, r)
	}
	if err == nil && r.State == IsFailed {
		err = q.laravel.Remove(tx, r.Place())
	}
	if err != nil || r.options == nil {
		return err
	}

	tx.Scattered(r.indexed())
	if r.State == IsFailed {
		return q.keys.RemoveFailed(tx, r.asFailed(r.key))
	}
	if slot, ok := r.pauseSlot(); ok {
		q.pauses.Leave(slot)
	}
	if m, ok := r.asMember(r.key); ok {
		r.group, err = q.groups.Leave(tx, m)
	}
	return err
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
		q.records.emptyUpTo(first[n-1])
	}
	return nil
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

// asMember returns what package groups knows of a job that is not reserved. ok is false if no group counts it.
func (j *Job) asMember(key []byte) (m groups.Member, ok bool) {
	m.Group = j.Group()
	if j.State == IsReady {
		m.ReadyKey = key
	}
	return m, m.Group != "" && (j.State == IsReady || (j.State == IsDelayed && j.keptPlace != 0))
}

// asFailed returns what package keys knows of a failed job.
func (j *Job) asFailed(key []byte) keys.Failed {
	return keys.Failed{ID: j.ID, Options: j.Options(), Key: key, Trace: j.keyTrace}
}
