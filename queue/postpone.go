package queue

import (
	"slices"

	"pogod/internal/command"
)

// postponeAttempt takes a reserved job back as if its attempt had not begun. If its group or queue is held back, the
// job is ready at once, so that it goes first when the hold ends, however that comes about.
func (s *State) postponeAttempt(env *Env, q *queueState, j *Job, c *command.Command) error {
	s.undoAttempt(env, q, j)
	if q.limiter.hold(env, j, c) {
		return q.putBack(env, j, 0)
	}
	return q.putBack(env, j, uint64(c.Lasts()))
}

// undoAttempt ends the attempt of a reserved job without counting it. The caller stores the job.
func (s *State) undoAttempt(env *Env, q *queueState, j *Job) {
	// A job may be postponed without end, and must not lose its real attempts from its short history.
	if n := len(j.History); n > 0 && j.History[n-1].Outcome == Postponed {
		j.History = slices.Clip(j.History[:n-1]) // readers may share the array
	}
	env.reportEnded(j, Postponed)
	j.endAttempt(env, Postponed, "")
	s.unreserve(env, q, j)
	j.Attempts--
	q.counters.Postponed++
}

// putBack returns a job that was reserved to its place, at once or after a delay.
func (q *queueState) putBack(env *Env, j *Job, delay uint64) error {
	if delay == 0 {
		return q.insert(env.Tx, j, IsReady, j.order)
	}
	j.keptPlace = j.order
	return q.delay(env, j, delay)
}
