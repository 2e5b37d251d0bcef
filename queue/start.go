package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/rate"
)

// A job for a node's own process starts with its reservation. An offer starts with its Accept, which may come seconds
// later, or never.

// startsAtAccept reports whether a reserved job has yet to start.
func (e *Env) startsAtAccept(j *Job) bool {
	return IsOffer(j.Worker) && e.Features.Follows(command.OffersStartNothing)
}

// mayStart checks again what may have changed since a job was offered. The offer has kept its place under the limits
// of concurrency.
func (q *queueState) mayStart(env *Env, j *Job) bool {
	if !env.startsAtAccept(j) {
		return true
	}

	now := q.timeline.Steady(env.Now)
	for m, limit := range j.meters {
		if !m.AllowsStart(limit, now) {
			return false
		}
	}
	return q.handsOut(j, env.Now)
}

// handsOut reports whether a reserved job is neither paused, held nor expired.
func (q *queueState) handsOut(j *Job, now int64) bool {
	isHeld := q.throttle.heldUntil != 0 || (j.group != nil && j.group.heldUntil > q.timeline.Steady(now))
	return !q.paused && !isHeld && !q.expired(j, now)
}

// start charges a reserved job to its group's turn and to its rates.
func (q *queueState) start(env *Env, j *Job) {
	if !j.IsRemote() { // a remote worker may still give it back
		j.turnBefore = 0
	}
	if !env.Features.Follows(command.OffersStartNothing) {
		return
	}

	for m, limit := range j.meters {
		m.Start(limit, q.timeline.Steady(env.Now))
	}
	if j.hasGroupRate() {
		j.group.touch()
	}
}

// refundRates lets another job go in place of a reserved one that has never begun.
func (q *queueState) refundRates(env *Env, j *Job) {
	for m, limit := range j.meters {
		if env.startsAtAccept(j) {
			m.RefundOffer(limit)
		} else {
			m.RefundStart(limit, q.timeline.Steady(j.ReservedAt))
		}
	}
}

// givesBack reports whether a remote worker says with this command that it has not begun its job.
func (e *Env) givesBack(j *Job, c *command.Command) bool {
	isUnstarted := c.Op == command.Release && c.Cause == command.Unstarted
	return isUnstarted && j.IsRemote() && e.Features.Follows(command.OffersStartNothing)
}

// giveBack returns a job that no remote worker has begun to its place, and its group too.
func (s *State) giveBack(env *Env, j *Job) error {
	turn := j.queue.turnOf(j.group)
	restored := min(*turn, j.turnBefore) // an earlier offer may have gone back first

	err := s.release(env, j, command.Unstarted, 0, "")
	if env.Features.Follows(command.OffersStartNothing) {
		*turn = restored
	}
	return err
}

// meters yields those that limit a reserved job.
func (j *Job) meters(yield func(*rate.Meter, Rate) bool) {
	limits := &j.queue.limits
	if limits.Rate.Count > 0 && !yield(&j.queue.throttle.meter, limits.Rate) {
		return
	}
	if j.hasGroupRate() {
		yield(&j.group.meter, limits.GroupRate)
	}
}

func (j *Job) hasGroupRate() bool { return j.group != nil && j.queue.limits.GroupRate.Count > 0 }
