package queue

import (
	"cmp"
	"encoding/binary"
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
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
	case q.groups.count > 0:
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

// wokenAtOnce is how many sleeping groups one Reserve puts back in line, the longest due first.
const wokenAtOnce = 256

func (q *queueState) takeInTurns(env *Env, n uint64, suits suitability) (taken []Record, usable uint64, err error) {
	if err := q.fileDue(env.allow(wokenAtOnce), asleep, &q.groups.wakeAt); err != nil {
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
			q.beginTurn(r.Job, q.timeline.Steady(env.Now))
		}
		if err := q.set.fileGroups(env); err != nil { // the next job is chosen by the new lines
			return nil, 0, err
		}
	}
	return taken, usable, nil
}

// nextInTurn finds the job that goes next. The record has no Job if none may.
func (q *queueState) nextInTurn(a *allowance) (Record, error) {
	tx := a.env.Tx
	g, err := q.firstInTurn(a)
	if err != nil || a.Spent() {
		return Record{}, err
	}

	last := byte(ranks - 1)
	if g.number != 0 {
		last = g.line[1]
	}
	loose, err := q.firstLoose(tx, last)
	switch {
	case err != nil || g.number == 0:
		return loose, err
	case loose.Job != nil && (loose.rank() < last || q.groups.looseTurn < g.turn):
		return loose, nil
	}

	key, err := q.nextOf(tx, g)
	if err != nil {
		return Record{}, err
	}
	v, err := q.buckets.Get(tx, readyJobs, key)
	if v == nil {
		return Record{}, cmp.Or(err, q.buckets.Lacks("the next job of a group"))
	}
	q.groups.keep(g)
	g.touch() // or it would stay in memory if its job is not taken
	return readRecord(IsReady, key, v)
}

// firstInTurn returns the group that is first in line, or one with the number 0. A group that was filed by former
// limits must first pass the present ones.
func (q *queueState) firstInTurn(a *allowance) (*group, error) {
	for ; !a.Spent(); a.Moved++ {
		k, err := q.firstIn(a.env.Tx, inTurn)
		if k == nil {
			return &group{}, err
		}
		g, err := q.groupAt(a.env.Tx, k)
		if err != nil || q.groups.unswept == 0 {
			return g, err
		}
		if err := q.file(a.env, g); err != nil || g.line == string(k) {
			return g, err
		}
	}
	return &group{}, nil
}

// firstLoose finds the first ready job without a group, up to a rank.
func (q *queueState) firstLoose(tx *storage.Tx, last byte) (first Record, err error) {
	if q.gauges.Ready == q.groups.ready {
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

// nextOf returns the key of a group's next ready job: the first of its best priority, or in an ordered group the
// earliest of all priorities.
func (q *queueState) nextOf(tx *storage.Tx, g *group) (next []byte, err error) {
	prefix := buckets.Number(g.number)
	for from := prefix; ; {
		k, err := q.buckets.First(tx, groupJobs, prefix, from)
		if err != nil || (k == nil && next == nil) {
			return nil, errors.Join(err, q.buckets.Lacks("the jobs of a group"))
		}
		if k != nil && (next == nil || binary.BigEndian.Uint64(k[9:]) < binary.BigEndian.Uint64(next[1:])) {
			next = k[8:]
		}
		if k == nil || !q.limits.ordered() || g.ready == 1 {
			return next, nil
		}
		from = g.jobKey([]byte{k[8] + 1})
	}
}

// beginTurn sends the group of a job that is being reserved to the back of the line.
func (q *queueState) beginTurn(j *Job, now int64) {
	j.turnBefore = *q.turnOf(j.group)
	q.sendToBack(j.group)
	if g := j.group; g != nil {
		g.reserved++
		g.meter.Reserve(q.limits.GroupRate, now)
	}
}

// endTurn does so again when the attempt ends. So the process that it frees goes to a group that has come meanwhile.
func (q *queueState) endTurn(j *Job) {
	q.sendToBack(j.group)
	if g := j.group; g != nil {
		g.reserved--
		g.touch()
	}
}

// turnOf points to the turn of a group, or with nil to that of the jobs without one.
func (q *queueState) turnOf(g *group) *uint64 {
	if g == nil {
		return &q.groups.looseTurn
	}
	return &g.turn
}

// sendToBack gives g the last turn. nil stands for the jobs without a group, which share one turn.
func (q *queueState) sendToBack(g *group) {
	if g != nil {
		g.turn = q.groups.nextTurn()
	} else if q.groups.count > 0 {
		q.groups.looseTurn = q.groups.nextTurn()
	}
}
