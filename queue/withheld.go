package queue

import "pogod/internal/command"

// A cancelled child may wait long for its chore, behind those of a million others. It must not begin meanwhile. So a
// reservation delays it, and the chore deletes it wherever it is by then. That needs no certainty: a job that is
// withheld by mistake only begins later, and keeps its place.

// withheldFor is that delay, in milliseconds.
const withheldFor = 1000

// withholds reports whether a chore may be on its way to cancel a job.
func (q *queueState) withholds(env *Env, j *Job) (bool, error) {
	if !q.families.HasChores() || !env.Features.Follows(command.CancelledChildrenWithheld) {
		return false, nil
	}
	return q.families.In(env.Tx).MayCancel(j.asRelative())
}

// withhold stores such a job, or one whose name is paused. It has been removed from the ready ones.
func (q *queueState) withhold(env *Env, r Record) error {
	if q.pauses.Has(r.Name()) {
		return q.insert(env.Tx, r.Job, IsDelayed, q.enterPause(r.Job, r.Place()))
	}
	r.order = r.Place()
	return q.putBack(env, r.Job, withheldFor)
}

// mayRun reports whether a job that is being reserved has not expired, and is not withheld. It notes the latter.
func (q *queueState) mayRun(env *Env, j *Job) (_ bool, err error) {
	if j.hasExpired(q.timeline, env.Now) {
		return false, nil
	}
	j.isWithheld = q.pauses.Has(j.Name())
	if !j.isWithheld {
		j.isWithheld, err = q.withholds(env, j)
	}
	return !j.isWithheld, err
}
