package queue

import (
	"cmp"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// Stock is what one queue holds, as a restore reports it.
type Stock struct {
	Name   string
	Gauges Gauges
	Paused bool // without an end

	PausedNames []string

	WithSteps uint64 // unfinished jobs that have kept a step, a sleep or a signal
	Awaiting  uint64 // those of them that wait for a signal
	TimedOut  uint64 // those of these whose wait has passed by now
	Overdue   uint64 // parents whose wait for their children has passed by now
	First     []*Job // the first of those with steps, without their payloads
}

// TakeStock describes the queues that are declared or hold a job, and those of runs, sorted by name. It reads all
// unfinished jobs of a queue that has steps, so it is for a data file that no node uses. now is in unix milliseconds.
func TakeStock(s *State, tx *storage.Tx, now int64, mostListed int) (all []Stock, err error) {
	for _, q := range s.queues.all {
		if !q.declared && q.gauges.jobs() == 0 {
			continue
		}

		stock := Stock{Name: q.name, Gauges: q.gauges, Paused: q.limiter.isPausedForGood()}
		stock.PausedNames = q.pauses.Names()
		err := eachWithSteps(s, tx, q, func(j *Job) {
			stock.WithSteps++
			if j.Awaits.Kind == SignalStep {
				stock.Awaiting++
			}
			if j.waitEndsBy(SignalStep, now) {
				stock.TimedOut++
			}
			if j.waitEndsBy(ChildrenStep, now) {
				stock.Overdue++
			}
			if len(stock.First) < mostListed {
				listed := &Job{ID: j.ID, Kept: j.Kept, Awaits: j.Awaits, options: j.options}
				stock.First = append(stock.First, listed)
			}
		})
		if err != nil {
			return nil, err
		}
		all = append(all, stock)
	}

	slices.SortFunc(all, func(a, b Stock) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}

func (j *Job) waitEndsBy(kind StepKind, at int64) bool { return j.Awaits.Kind == kind && j.DueAt <= at }

// ExtendWaits lets no wait time out before a time, in unix milliseconds. It is for a data file that no node uses. A pause
// alone would not keep a wait from timing out, which refuses its signal, or cancels its children.
func ExtendWaits(s *State, tx *storage.Tx, until int64) error {
	for _, q := range s.queues.all {
		var waiting []command.JobID
		err := eachWithSteps(s, tx, q, func(j *Job) {
			if j.waitEndsBy(SignalStep, until) || j.waitEndsBy(ChildrenStep, until) {
				waiting = append(waiting, j.ID)
			}
		})
		if err != nil {
			return err
		}

		for _, id := range waiting {
			if err := q.extendWait(tx, id, until); err != nil {
				return err
			}
		}
	}
	return nil
}

func (q *queueState) extendWait(tx *storage.Tx, id command.JobID, until int64) error {
	r, err := q.records.find(tx, id, IsDelayed)
	if r.Job == nil {
		return err
	}
	steps := q.steps(tx, r.Job)
	wait, err := steps.find(r.Awaits)
	if wait == nil {
		return err
	}

	longer := *wait
	longer.Lasts += time.Duration(until-r.DueAt) * time.Millisecond
	if err := cmp.Or(steps.put(wait, &longer), q.remove(tx, r)); err != nil {
		return err
	}
	return q.insert(tx, r.Job, IsDelayed, uint64(until))
}

// eachWithSteps calls f for the unfinished jobs of a queue that have kept anything.
func eachWithSteps(s *State, tx *storage.Tx, q *queueState, f func(*Job)) error {
	if hasAny, err := hasAnySteps(tx, &q.buckets); !hasAny {
		return err
	}

	running := s.ReservedJobs(func(j *Job) bool { return q.has(j) && j.Kept.Count > 0 })
	slices.SortFunc(running, func(a, b *Job) int { return cmp.Compare(a.ID.Seq, b.ID.Seq) })
	for _, j := range running {
		f(j)
	}

	visit := func(r Record) (more bool) {
		if r.Kept.Count > 0 {
			f(r.Job)
		}
		return true
	}
	return cmp.Or(q.records.scan(tx, IsReady, nil, visit), q.records.scan(tx, IsDelayed, nil, visit))
}
