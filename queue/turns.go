package queue

import (
	"cmp"

	"pogod/internal/command"
	"pogod/queue/internal/groups"
	"pogod/storage"
)

// Which job is next, when a queue has groups or a rate.

// suitability says whether a reservation wants a job, given whether that may run.
type suitability func(j *Job, mayRun bool) bool

// take removes the next ready jobs, until n of them may run or a limit is reached. It stops before a job that does not
// suit, and delays those that are withheld.
func (q *queueState) take(env *Env, n uint64, suits suitability) (taken []Record, usable uint64, err error) {
	q.changed()
	limit, now := q.limits.Rate, q.timeline.Steady(env.Now)
	n = min(n, q.throttle.meter.Allows(limit, now))
	switch {
	case n == 0:
	case q.groups.Count() > 0:
		taken, usable, err = q.takeInTurns(env, q.mayReserve(n), suits)
	default:
		taken, usable, err = q.takeReady(env, n, suits)
	}

	for i := uint64(0); i < usable && limit.Count > 0; i++ {
		q.throttle.meter.Reserve(limit, now)
	}
	return taken, usable, err
}

func anyJob(*Job, bool) bool { return true }

func (q *queueState) takeInTurns(env *Env, n uint64, suits suitability) (taken []Record, usable uint64, err error) {
	if err := q.groups.Wake(env.ofPart(), &env.Budget); err != nil {
		return nil, 0, err
	}

	for a := env.allow(command.MaxRecords); usable < n && !a.Spent(); {
		r, err := q.nextInTurn(a)
		if err != nil || r.Job == nil {
			return taken, usable, err
		}
		mayRun, err := q.mayRun(env, r.Job)
		if err != nil || !suits(r.Job, mayRun) {
			return taken, usable, err
		}
		a.take(r.Job)
		if err := q.remove(env.Tx, r); err != nil {
			return nil, 0, err
		}

		if !r.isWithheld {
			taken = append(taken, r)
		} else if err := q.withhold(env, r); err != nil { // now, so that the next of its group does not pass it
			return nil, 0, err
		}
		if mayRun {
			usable++
			r.turnBefore = q.groups.BeginTurn(r.group, env.Now)
		}
		if err := q.groups.StoreChanged(env.ofPart()); err != nil { // the next job is chosen by the new lines
			return nil, 0, err
		}
	}
	return taken, usable, nil
}

// nextInTurn finds the job that goes next. The record has no Job if none may.
func (q *queueState) nextInTurn(a *allowance) (Record, error) {
	tx := a.env.Tx
	g, err := q.groups.First(a.env.ofPart(), &a.Quota)
	if err != nil || a.Spent() {
		return Record{}, err
	}
	if g == nil {
		return q.firstLoose(tx, ranks-1)
	}
	if loose, err := q.firstLoose(tx, g.Rank()); err != nil || loose.Job != nil && q.groups.Yields(g, loose.rank()) {
		return loose, err
	}

	key, err := q.groups.Choose(tx, g)
	if err != nil {
		return Record{}, err
	}
	v, err := q.buckets.Get(tx, readyJobs, key)
	if v == nil {
		return Record{}, cmp.Or(err, q.buckets.Lacks("the next job of a group"))
	}
	return readRecord(IsReady, key, v)
}

// firstLoose finds the first ready job without a group, up to a rank.
func (q *queueState) firstLoose(tx *storage.Tx, last byte) (first Record, err error) {
	if q.gauges.Ready == q.groups.Ready() {
		return first, nil
	}
	for rank := byte(0); rank <= last && first.Job == nil && err == nil; {
		from := []byte{rank}
		rank = ranks
		err = q.scan(tx, IsReady, from, func(r Record) bool {
			rank = r.key[0] + 1
			if r.Group() == "" && r.key[0] <= last {
				first = r
			}
			return false
		})
	}
	return first, err
}

// asMember returns what package groups knows of a job that is not reserved. ok is false if no group counts it.
func (r Record) asMember() (m groups.Member, ok bool) {
	m.Group = r.Group()
	if r.State == IsReady {
		m.ReadyKey = r.key
	}
	return m, m.Group != "" && (r.State == IsReady || (r.State == IsDelayed && r.keptPlace != 0))
}
