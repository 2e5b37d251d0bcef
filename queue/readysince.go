package queue

import (
	"errors"

	"pogod/internal/command"
)

// A delay is not a wait. A job waits for a process from the moment at which it has become ready.

// ReadySince returns when a ready job began to wait, in unix milliseconds: at its push, or at the end of its last
// attempt or delay. The status, the metrics, the history and the notices all go by it.
func (j *Job) ReadySince() int64 {
	since := max(j.ID.Millis, j.delayEndedAt)
	if n := len(j.History); n > 0 {
		since = max(since, j.History[n-1].EndedAt)
	}
	return since
}

// mayHaveReturned reports whether a ready job may have kept its place through its last attempt. In an ordered group,
// every attempt keeps it.
func (j *Job) mayHaveReturned() bool {
	if len(j.History) == 0 {
		return false
	}
	last := j.History[len(j.History)-1].Outcome
	return last == Postponed || last == Interrupted || j.Group() != ""
}

// endDelayNow makes a delayed job ready, whenever it is due.
func (q *queueState) endDelayNow(env *Env, r Record) error {
	r.delayedAt = 0
	return errors.Join(q.remove(env.Tx, r), q.readyAfterDelay(env, r.Job, min(r.DueAt, env.Now)))
}

// readyAfterDelay stores a delayed job as ready. That ends its sleep, or its wait for a signal.
func (q *queueState) readyAfterDelay(env *Env, j *Job, endedAt int64) error {
	if err := q.steps(env.Tx, j).endAwaited(env.Now); err != nil {
		return err
	}
	if env.Features.Follows(command.DelayEndsKept) {
		j.delayEndedAt = endedAt
	}

	place := j.keptPlace
	if place == 0 {
		place = env.next()
	}
	return q.insert(env.Tx, j, IsReady, place)
}
