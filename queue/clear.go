package queue

import (
	"bytes"
	"errors"
	"math"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// clear deletes as many waiting jobs as one command may move, and says whether more are left. It deletes delayed jobs
// first, while From is 0. Then it returns the counter in Next, and deletes ready jobs up to that value. That includes
// delayed jobs that came due meanwhile, but no later job. So clearing always ends, however much is pushed.
func (q *queueState) clear(env *Env, c *command.Command) (command.Result, error) {
	env.Tx.ReadsMany()
	a := env.allow(command.MaxRecords)
	answer := func(more bool, next uint64) command.Result {
		return command.Result{Code: command.Accepted, Count: uint64(a.Moved), More: more, Next: next}
	}

	bound := c.From
	if bound == 0 {
		more, err := q.clearFrom(a, IsDelayed, nil, math.MaxUint64)
		if err != nil || more {
			return answer(more, 0), err
		}
		q.records.delaysCleared()
		bound = *env.Counter
	}

	for _, lane := range lanePrefixes {
		more, err := q.clearFrom(a, IsReady, lane, bound)
		if err != nil || more {
			return answer(more, bound), err
		}
	}
	return answer(false, 0), nil
}

// clearFrom deletes the jobs of a state whose keys have a prefix, up to the place bound, and says
// whether it left some of them.
func (q *queueState) clearFrom(a *allowance, state JobState, prefix []byte, bound uint64) (more bool, err error) {
	var found []Record
	err = q.records.scan(a.env.Tx, state, prefix, func(r Record) bool {
		if !bytes.HasPrefix(r.key, prefix) || r.Place() > bound {
			return false
		}
		more = a.Spent()
		if !more {
			a.take(r.Job)
			found = append(found, r)
		}
		return !more
	})

	for _, r := range found {
		err = errors.Join(err, q.discard(a.env, r))
	}
	return more, err
}

// discard deletes a job on request.
func (q *queueState) discard(env *Env, r Record) error {
	if r.State == IsFailed {
		q.counters.Purged++
	}
	if r.State.waits() {
		q.counters.Deleted++
		if err := errors.Join(q.withdrawSuccessor(env, r.Job), q.leave(env, r.Job, ChildCancelled)); err != nil {
			return err
		}
	}

	err := errors.Join(q.leaveChildren(env, r.Job), q.remove(env.Tx, r), q.erase(env.Tx, r.Job))
	if err == nil && r.State == IsFailed {
		return q.keys.Discarded(env.ofPart(), r.asFailed(r.key))
	}
	return err
}

// leaveChildren is for a job that is deleted on request. That cancels its children, unless it has ended: whoever tidies
// up a list has not asked to end other jobs.
func (q *queueState) leaveChildren(env *Env, j *Job) error {
	if j.State.Ended() && env.Features.Follows(command.RemovingEndsNothing) {
		return nil
	}
	return q.steps(env.Tx, j).cancelChildren()
}

// StateBits returns a set of states as a command carries it.
func StateBits(states ...JobState) (bits uint64) {
	for _, state := range states {
		bits |= 1 << state
	}
	return bits
}

// deleteMany deletes the listed jobs that are in one of the command's states. With To, it spares those whose payloads
// or waits came after that counter. Next is how many ids it has handled: large jobs make it stop early.
func (s *State) deleteMany(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	all, a := command.Result{Code: command.Accepted}, env.allow(command.MaxRecords)
	var read storage.Sequence
	err := tagged.Each(c.Items, func(text []byte) error {
		if a.Spent() {
			return nil
		}
		id, _ := command.ParseJobID(string(text)) // an invalid id matches no job
		one, err := s.deleteIn(a, q, id, c.States, c.To, &read)
		all.Count += one.Count
		all.Next++
		return err
	})
	return all, err
}

// deleteOne is deleteIn for the job of a command.
func (s *State) deleteOne(env *Env, q *queueState, c *command.Command, states ...JobState) (command.Result, error) {
	return s.deleteIn(env.allow(1), q, c.Job, StateBits(states...), 0, &storage.Sequence{})
}

// deleteIn deletes a job if it is in one of the states, and has no news since seen. Otherwise the count is 0. A running
// job is asked to stop, and is deleted when its attempt ends.
func (s *State) deleteIn(
	a *allowance, q *queueState, id command.JobID, states, seen uint64, read *storage.Sequence,
) (command.Result, error) {
	r, err := s.lookUp(a.env.Tx, q, id)
	if err != nil || r.Job == nil || states&StateBits(r.State) == 0 {
		return command.Result{Code: command.Accepted}, err
	}
	if has, err := q.hasNews(a.env, r.Job, seen); has || err != nil {
		return command.Result{Code: command.Accepted}, err
	}
	a.take(r.Job)
	read.Note(r.Payload)

	answer := command.Result{Code: command.Accepted, Count: 1, Running: r.State == IsReserved}
	err = s.delete(a.env, q, r)
	if r.State == IsFailed {
		r.Recycle()
	}
	return answer, err
}

// delete is deleteIn for a job that was found.
func (s *State) delete(env *Env, q *queueState, r Record) error {
	if r.State == IsReserved {
		return s.askToStop(env, q, r.Job)
	}
	env.Tx.Scattered(1)
	return q.discard(env, r)
}

// askToStop marks a reserved job as deleted. Its worker may go on for long, and a push with its unique key must not be
// dropped meanwhile for a job that will not finish.
func (s *State) askToStop(env *Env, q *queueState, j *Job) error {
	j.Stopping = true
	j.recalled = false
	s.leases.rewrite(j)
	if !env.Features.Follows(command.DeletingFreesKey) {
		return nil
	}
	return errors.Join(q.keys.Free(env.ofPart(), j.ID, j.Options()), q.steps(env.Tx, j).cancelChildren())
}
