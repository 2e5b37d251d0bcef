package queue

import "pogod/internal/command"

// A delay is not a wait. A job waits for a process from the moment at which it has become ready.

// ReadySince returns when a ready job began to wait, in unix milliseconds: at its push, or at the end of its last
// attempt or delay.
func (j *Job) ReadySince() int64 {
	since := max(j.ID.Millis, j.delayEndedAt)
	if n := len(j.History); n > 0 {
		since = max(since, j.History[n-1].EndedAt)
	}
	return since
}

// readyAfterDelay stores a delayed job as ready.
func (q *queueState) readyAfterDelay(env *Env, j *Job, endedAt int64) error {
	if env.Features.Follows(command.DelayEndsKept) {
		j.delayEndedAt = endedAt
	}

	place := j.keptPlace
	if place == 0 {
		place = env.next()
	}
	return q.insert(env.Tx, j, IsReady, place)
}
