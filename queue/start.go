package queue

import "pogod/internal/command"

// A job for a node's own process starts with its reservation. An offer starts with its Accept, which may come seconds
// later, or never.

// startsAtAccept reports whether a reserved job has yet to start.
func (e *Env) startsAtAccept(j *Job) bool {
	return IsOffer(j.Worker) && e.Features.Follows(command.OffersStartNothing)
}

// mayStart checks again what may have changed since a job was offered. The offer has kept its place under the limits
// of concurrency.
func (q *queueState) mayStart(env *Env, j *Job) bool {
	return !env.startsAtAccept(j) || q.limiter.ratesAllowStart(j, env.Now) && q.handsOut(j, env.Now)
}

// handsOut reports whether a reserved job is neither paused, held nor expired.
func (q *queueState) handsOut(j *Job, now int64) bool {
	return !q.limiter.holdsBack(j, now) && !q.pauses.Has(j.Name()) && !j.hasExpired(q.timeline, now)
}

// givesBack reports whether a remote worker says with this command that it has not begun its job.
func (e *Env) givesBack(j *Job, c *command.Command) bool {
	isUnstarted := c.Op == command.Release && c.Cause == command.Unstarted
	return isUnstarted && j.IsRemote() && e.Features.Follows(command.OffersStartNothing)
}

// giveBack returns a job that no remote worker has begun to its place, and its group too.
func (s *State) giveBack(env *Env, q *queueState, j *Job) error {
	g := j.group
	turn := q.groups.TurnToRestore(g, j.turnBefore)

	err := s.release(env, q, j, command.Unstarted, 0, "")
	if env.Features.Follows(command.OffersStartNothing) {
		q.groups.RestoreTurn(g, turn)
	}
	return err
}
