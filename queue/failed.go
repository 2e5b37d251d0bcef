package queue

import (
	"errors"

	"pogod/internal/command"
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

	if j.Schedule != "" {
		startedAt := int64(0)
		if n := len(j.History); n > 0 && j.History[n-1].EndedAt == env.Now {
			startedAt = j.History[n-1].StartedAt
		}
		env.Ended(j, Failed, startedAt)
	}
	s.reportFailure(env, q, j, asChild)
	return nil
}

func (s *State) failExpired(env *Env, q *queueState, j *Job) error {
	q.counters.Expired++
	return errors.Join(q.withdrawSuccessor(env, j), s.fail(env, q, j, reasonExpired))
}

func (s *State) purgeFailed(env *Env, q *queueState) (command.Result, error) {
	env.Tx.ReadsMany()
	gone, err := q.records.firstWhile(env.allow(command.MaxRecords), IsFailed, func(Record) bool { return true })
	err = errors.Join(err, q.removeFirst(env.Tx, gone))
	q.counters.Purged += uint64(len(gone))
	for _, r := range gone {
		err = errors.Join(err, q.leaveChildren(env, r.Job))
	}
	err = errors.Join(err, q.eraseAll(env.Tx, gone))
	return command.Result{Code: command.Accepted, Count: uint64(len(gone)), More: q.gauges.Failed > 0}, err
}

// trimFailed deletes the failed jobs that the queue no longer keeps.
func (s *State) trimFailed(q *queueState, a *allowance) error {
	env := a.env
	gone, err := q.retention.failedToDrop(a, func(j *Job) (bool, error) {
		if !env.Features.Follows(command.NeededChildrenSpared) {
			return false, nil
		}
		return s.isNeeded(env.Tx, j)
	})
	if err != nil {
		return err
	}

	q.counters.Trimmed += uint64(len(gone))
	err = errors.Join(q.removeAll(env.Tx, gone), q.eraseAll(env.Tx, gone))
	if n := len(gone); n > 0 && !q.retention.sparesAny() {
		q.records.emptyUpTo(gone[n-1])
	}
	return err
}
