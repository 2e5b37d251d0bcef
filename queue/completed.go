package queue

import (
	"errors"

	"pogod/internal/cut"
)

// How a job completes, and how completed jobs go. The retention chooses them.

const (
	// keptPayload is how much of its payload a completed job keeps, in bytes. Only with all of it can it run again.
	keptPayload = 16 << 10
	// trimmedByAck is how many jobs may make room for one that completes. A Tick drops the rest.
	trimmedByAck = 16
)

// retire keeps a job as completed, or deletes it. If the queue then keeps too much, others are dropped. The caller has
// removed j from its previous state, and must not use it afterwards.
func (q *queueState) retire(env *Env, j *Job, outcome Outcome) error {
	defer j.Recycle()
	asChild := ChildCompleted
	if outcome == Stopped {
		asChild = ChildCancelled
	}
	if err := q.leave(env, j, asChild); err != nil {
		return err
	}

	kept := cut.First(j.Payload, keptPayload)
	j.Omitted = uint64(len(j.Payload) - len(kept))
	j.Payload = kept
	j.EndedAt = env.Now

	if !q.retention.keeps(env, j) {
		env.Budget -= env.costOfErasing(j)
		q.retention.noteDropped(env, j)
		return q.erase(env.Tx, j)
	}
	if err := q.insert(env.Tx, j, IsCompleted, env.next()); err != nil {
		return err
	}
	if err := q.steps(env.Tx, j).releaseSpared(env); err != nil {
		return err
	}
	return q.makeRoom(env)
}

// makeRoom applies the caps after a job has completed. It leaves to a Tick what the entry cannot afford.
func (q *queueState) makeRoom(env *Env) error {
	if env.Budget <= 0 {
		next, err := q.retention.nextToDrop(env)
		if err != nil || !env.affordsErasing(next.Job) {
			return err
		}
	}

	if !q.def.keepsByAge() {
		return q.trimOldest(env.allow(1))
	}
	return q.trimByName(env.allow(trimmedByAck))
}

// trimOldest drops the oldest jobs, for their number or their age.
func (q *queueState) trimOldest(a *allowance) error {
	oldest, err := q.retention.oldestToDrop(a)
	if err != nil || len(oldest) == 0 {
		return err
	}
	return errors.Join(q.removeAll(a.env.Tx, oldest), q.eraseDropped(a.env, oldest...))
}

// trimByName drops jobs while a cap is exceeded. The tallies must have all jobs first, or a rare name could be chosen.
func (q *queueState) trimByName(a *allowance) error {
	if !q.def.keepsByAge() {
		return nil
	}
	if err := q.retention.catchUp(a); err != nil {
		return err
	}

	for q.retention.keepsTooMuch() && !a.Spent() {
		r, err := q.retention.nextToDrop(a.env)
		if err != nil {
			return err
		}
		a.takeWithName(r.Job)
		if err := errors.Join(q.remove(a.env.Tx, r), q.eraseDropped(a.env, r)); err != nil {
			return err
		}
	}
	return nil
}

// eraseDropped is erase for completed jobs that were removed at a cap. They must not be used afterwards.
func (q *queueState) eraseDropped(env *Env, gone ...Record) error {
	for _, r := range gone {
		q.retention.noteDropped(env, r.Job)
		if err := q.erase(env.Tx, r.Job); err != nil {
			return err
		}
		r.Recycle()
	}
	return nil
}
