package queue

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/keys"
)

// fail stores a job as failed. The caller has already removed it from its previous state.
func (s *State) fail(env *Env, q *queueState, j *Job, reason string) error {
	return s.failAs(env, q, j, reason, ChildFailed)
}

// failRecalled is fail for a child that its parent sees as cancelled.
func (s *State) failRecalled(env *Env, q *queueState, j *Job) error {
	return s.failAs(env, q, j, reasonParentTimedOut, ChildCancelled)
}

func (s *State) failAs(env *Env, q *queueState, j *Job, reason string, asChild ChildState) error {
	j.Reason, j.EndedAt = reason, env.Now
	trace, err := q.keys.Fail(env.ofPart(), j.ID, j.Options())
	if err != nil {
		return err
	}
	j.keyTrace = trace
	if err := errors.Join(q.leave(env, j, asChild), q.insert(env.Tx, j, IsFailed, env.next())); err != nil {
		return err
	}

	q.counters.FailedTotal++
	env.reportFailed(q, j)
	if q.unspared() == 1 {
		q.failedAt = env.Now
	}

	if j.Schedule != "" {
		startedAt := int64(0)
		if n := len(j.History); n > 0 && j.History[n-1].EndedAt == env.Now {
			startedAt = j.History[n-1].StartedAt
		}
		env.Ended(j, Failed, startedAt)
	}
	if to := deadLetterQueue(env, q, j, asChild); to != "" {
		s.deadLetters = append(s.deadLetters, deadLetter{to, deadLetterOf(q.name, j)})
	}
	return nil
}

func (s *State) failExpired(env *Env, q *queueState, j *Job) error {
	q.counters.Expired++
	return s.fail(env, q, j, reasonExpired)
}

func (s *State) purgeFailed(env *Env, q *queueState) (command.Result, error) {
	env.Tx.ReadsMany()
	gone, err := q.takeFirst(env.allow(command.MaxRecords), IsFailed, func(Record) bool { return true })
	q.counters.Purged += uint64(len(gone))
	for _, r := range gone {
		err = errors.Join(err, q.leaveChildren(env, r.Job))
	}
	err = errors.Join(err, q.eraseAll(env.Tx, gone))
	return command.Result{Code: command.Accepted, Count: uint64(len(gone)), More: q.gauges.Failed > 0}, err
}

// asFailed returns what package keys knows of a failed job.
func (r Record) asFailed() keys.Failed {
	return keys.Failed{ID: r.ID, Options: r.Options(), Key: r.key, Trace: r.keyTrace}
}
