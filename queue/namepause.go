package queue

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/queue/internal/pauses"
)

// How the jobs of a paused name are set aside, and how they return to their places.

// MaxNamePauses is how many names of a queue may be paused.
const MaxNamePauses = pauses.Most

// ErrTooManyPauses is returned for one more. Code 0.
var ErrTooManyPauses = fmt.Errorf("at most %d names of a queue may be paused: resume one, or pause the queue",
	MaxNamePauses)

// NamePause holds the statistics of such a pause.
type NamePause = pauses.Stats

// pauseName applies a Pause or a Resume that has a name, and moves the first jobs. Full means ErrTooManyPauses.
func (q *queueState) pauseName(env *Env, c *command.Command) (command.Result, error) {
	switch wasPaused := q.pauses.Has(c.Text); {
	case len(c.Text) > command.MaxName || c.Key != "":
		return failure(command.Failure)
	case c.Op == command.Resume:
		q.pauses.End(c.Text)
	case !q.pauses.Begin(c.Text, q.limiter.after(env, c)):
		return failure(command.Full)
	case !wasPaused:
		q.pauses.Sweep = pauses.Sweep{From: string(lanePrefixes[0]), UpTo: *env.Counter}
	}
	return command.Result{Code: command.Accepted}, q.followPauses(env.allow(command.MaxRecords))
}

// yieldsToPause reports whether a job is set aside as soon as it is ready. In an ordered group, that would also hold up
// the jobs before it. So there it stays until it is next.
func (q *queueState) yieldsToPause(j *Job) bool { return q.pauses.Has(j.Name()) && !q.isInOrder(j) }

// enterPause lets a job keep its place among the ready ones, and returns that among the delayed ones.
func (q *queueState) enterPause(j *Job, place uint64) uint64 {
	j.keptPlace, j.Awaits = place, StepKey{}
	return placeInPause(q.pauses.Slot(j.Name()), j.rank())
}

// followPauses moves the jobs of the pauses that have ended or begun, until a is spent.
func (q *queueState) followPauses(a *allowance) error {
	for slot, ok := q.pauses.NextToReturn(); ok && !a.Spent(); slot, ok = q.pauses.NextToReturn() {
		if err := q.returnFromPause(a, slot); err != nil {
			return err
		}
	}
	return q.sweepPaused(a)
}

func (q *queueState) returnFromPause(a *allowance, slot uint64) error {
	tx := a.env.Tx
	var found []Record
	err := q.records.scan(tx, IsDelayed, recordKey(IsDelayed, 0, placeInPause(slot, 0), 0), func(r Record) bool {
		if r.Place() >= placeInPause(slot+1, 0) || a.Spent() {
			return false
		}
		a.take(r.Job)
		found = append(found, r)
		return true
	})
	if err != nil || len(found) == 0 {
		return errors.Join(err, q.buckets.Lacks("the jobs of a pause"))
	}

	err = q.removeAll(tx, found)
	for _, r := range found {
		err = errors.Join(err, q.insert(tx, r.Job, IsReady, r.keptPlace))
	}
	return err
}

// sweepPaused sets aside the jobs that were ready before their pause. So does a reservation that meets one.
func (q *queueState) sweepPaused(a *allowance) (err error) {
	tx, sweep := a.env.Tx, &q.pauses.Sweep
	var found []Record
	for sweep.From != "" && !a.Spent() && err == nil {
		from := []byte(sweep.From)
		sweep.From = ""
		err = q.records.scan(tx, IsReady, from, func(r Record) bool {
			switch {
			case r.Place() > sweep.UpTo:
				sweep.From = string(laneAfter(r, true))
			case a.Spent():
				sweep.From = string(r.key)
			default:
				a.take(r.Job)
				if q.yieldsToPause(r.Job) {
					found = append(found, r)
				}
			}
			return sweep.From == ""
		})
	}
	if sweep.From == "" {
		*sweep = pauses.Sweep{}
	}

	err = errors.Join(err, q.removeAll(tx, found))
	for _, r := range found {
		err = errors.Join(err, q.insert(tx, r.Job, IsReady, r.Place()))
	}
	return err
}
