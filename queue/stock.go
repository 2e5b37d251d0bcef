package queue

import (
	"cmp"
	"slices"

	"pogod/storage"
)

// Stock is what one queue holds, as a restore reports it.
type Stock struct {
	Name   string
	Gauges Gauges
	Paused bool // without an end

	WithSteps uint64 // unfinished jobs that have kept a step, a sleep or a signal
	Awaiting  uint64 // those of them that wait for a signal
	First     []*Job // the first of those with steps, without their payloads
}

// TakeStock describes the queues that are declared or hold a job, and those of runs, sorted by name. It reads all
// unfinished jobs of a queue that has steps, so it is for a data file that no node uses.
func TakeStock(s *State, tx *storage.Tx, mostListed int) (all []Stock, err error) {
	for _, q := range s.queues.all {
		if !q.declared && q.jobs() == 0 {
			continue
		}

		stock := Stock{Name: q.name, Gauges: q.gauges, Paused: q.paused && q.throttle.pausedUntil == 0}
		err := eachWithSteps(s, tx, q, func(j *Job) {
			stock.WithSteps++
			if j.Awaits.Kind == SignalStep {
				stock.Awaiting++
			}
			if len(stock.First) < mostListed {
				stock.First = append(stock.First, &Job{ID: j.ID, Kept: j.Kept, Awaits: j.Awaits, options: j.options})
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

// eachWithSteps calls f for the unfinished jobs of a queue that have kept anything.
func eachWithSteps(s *State, tx *storage.Tx, q *queueState, f func(*Job)) error {
	if anyStep, err := q.first(tx, stepRecords, nil, nil); anyStep == nil {
		return err
	}

	running := s.ReservedJobs(func(j *Job) bool { return j.queue == q && j.Kept.Count > 0 })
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
	return cmp.Or(q.scan(tx, IsReady, nil, visit), q.scan(tx, IsDelayed, nil, visit))
}
