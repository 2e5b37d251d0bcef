package queue

import "pogod/internal/command"

// Which job is next, when a queue has groups or a rate.

// suitability says whether a reservation wants a job, given whether that may run.
type suitability func(j *Job, mayRun bool) bool

// take removes the next ready jobs, until n of them may run or a limit is reached. It stops before a job that does not
// suit, and delays those that are withheld.
func (q *queueState) take(env *Env, n uint64, suits suitability) (taken []Record, usable uint64, err error) {
	q.changed()
	n = min(n, q.limiter.rateAllows(env.Now))
	switch {
	case n == 0:
	case q.groups.Count() > 0:
		taken, usable, err = q.takeInTurns(env, q.limiter.mayReserve(n), suits)
	default:
		taken, usable, err = q.takeReady(env, n, suits)
	}

	q.limiter.chargeReserved(usable, env.Now)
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
			r.turnBefore = q.groups.BeginTurn(env.ofPart(), r.group)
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
	worst := byte(ranks - 1)
	if g != nil {
		worst = g.Rank()
	}

	var loose Record
	if q.gauges.Ready > q.groups.Ready() {
		loose, err = q.records.firstLoose(tx, worst)
	}
	if err != nil || g == nil || loose.Job != nil && q.groups.Yields(a.env.ofPart(), g, loose.rank()) {
		return loose, err
	}

	key, err := q.groups.Choose(tx, g)
	if err != nil {
		return Record{}, err
	}
	return q.records.at(tx, IsReady, key)
}

// isInOrder reports whether a job has an ordered group.
func (q *queueState) isInOrder(j *Job) bool { return j.Group() != "" && q.limiter.inForce().ordered() }
