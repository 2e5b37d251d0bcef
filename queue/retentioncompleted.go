package queue

import (
	"math"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/names"
	"pogod/storage"
)

// Which completed jobs a queue keeps. They go by age, and at either cap nextToDrop chooses one. A definition from
// before feature level 7 may lack MaxCompletedBytes, and then beyondCount chooses.

const (
	// shareOfName divides the cap of bytes. Up to that much, a name loses no job for its size.
	shareOfName = 8
	// freshFor is how long after a job's end its page may be yet to read the result.
	freshFor = 10 * time.Minute
	// formerlyFreshFor is that time before the rule FreshResultsGoLast.
	formerlyFreshFor = 5 * time.Minute
)

func (d *Definition) keepsByAge() bool { return d.MaxCompleted > 0 && d.MaxCompletedBytes > 0 }

// keeps reports whether a job that has just completed is stored as such.
func (rt *retention) keeps(env *Env, j *Job) bool {
	neverFits := rt.def.keepsByAge() && j.completedBytes() > rt.def.MaxCompletedBytes // it would push out all others
	return rt.keepsCompleted(env, j) && (!neverFits || !env.affordsErasing(j))
}

// keepsCompleted is keeps without regard to the size of the job.
func (rt *retention) keepsCompleted(env *Env, j *Job) bool {
	return rt.def.MaxCompleted > 0 || !env.affordsErasing(j)
}

// completedDue returns when a Tick has something to do. 0 means now.
func (rt *retention) completedDue() int64 {
	if rt.keepsTooMuch() || rt.talliesLag() {
		return 0
	}
	return rt.agesAt(rt.names.OldestAt)
}

func (rt *retention) keepsTooMuch() bool {
	return rt.gauges.Completed > rt.def.MaxCompleted ||
		(rt.def.keepsByAge() && rt.names.Bytes() > rt.def.MaxCompletedBytes)
}

// agesAt returns when a job that completed at a time is too old. That is rounded up, so that one Tick serves the jobs
// of a minute in all queues.
func (rt *retention) agesAt(endedAt int64) int64 {
	retain := rt.def.RetainCompleted
	if retain == 0 || !rt.def.keepsByAge() || rt.names.Jobs() == 0 {
		return math.MaxInt64
	}

	step := time.Minute.Milliseconds()
	if retain < time.Minute {
		step = time.Second.Milliseconds()
	}
	return (endedAt + retain.Milliseconds() + step - 1) / step * step
}

// nextToDrop returns the job that goes first at a cap. Without max_completed_bytes, it must be the first of
// beyondCount. The queue must have a completed job.
func (rt *retention) nextToDrop(env *Env) (Record, error) {
	if !rt.def.keepsByAge() || rt.talliesLag() {
		return rt.records.first(env.Tx, IsCompleted, nil)
	}
	r, err := rt.oldestOfLargestName(env.Tx)
	if err != nil || !rt.isFreshResult(env, r) {
		return r, err
	}
	if env.Features.Follows(command.FreshResultsGoLast) {
		return rt.records.first(env.Tx, IsCompleted, nil)
	}

	// It stays, unless its name is a flood that would push out all others, or the oldest job is as fresh.
	t, err := rt.names.Of(env.Tx, r.Name())
	if err != nil || t.Jobs > rt.def.MaxCompleted/2 || t.Bytes > rt.def.MaxCompletedBytes/2 {
		return r, err
	}
	oldest, err := rt.records.first(env.Tx, IsCompleted, nil)
	if err != nil || rt.isFreshResult(env, oldest) {
		return r, err
	}
	return oldest, nil
}

// isFreshResult reports whether somebody may be about to ask for a completed job. A parent has its child's result.
func (rt *retention) isFreshResult(env *Env, r Record) bool {
	mayBeAskedFor := slices.ContainsFunc(r.Options().Tags, handles.Is) || (len(r.Result) > 0 && !r.IsChild())
	lasts := formerlyFreshFor
	if env.Features.Follows(command.FreshResultsGoLast) {
		lasts = freshFor
	}

	isFresh := r.EndedAt+rt.timeline.Shift(r.Place())+lasts.Milliseconds() > env.Now
	return mayBeAskedFor && isFresh && env.Features.Follows(command.FreshResultsStay)
}

func (rt *retention) oldestOfLargestName(tx *storage.Tx) (Record, error) {
	oldestBy := func(by names.Measure) (Record, uint64, error) {
		most, key, err := rt.names.Largest(tx, by)
		if err != nil {
			return Record{}, 0, err
		}
		r, err := rt.records.first(tx, IsCompleted, key)
		return r, most, err
	}

	// A few large jobs must not push out all small ones. But one large result must stay until its page has read it.
	if rt.names.Bytes() > rt.def.MaxCompletedBytes {
		r, bytes, err := oldestBy(names.ByBytes)
		if err != nil || bytes > max(rt.def.MaxCompletedBytes/shareOfName, r.completedBytes()) {
			return r, err
		}
	}
	r, _, err := oldestBy(names.ByJobs)
	return r, err
}

// oldestToDrop returns the oldest jobs, as far as they must go and a allows. The caller must remove them.
func (rt *retention) oldestToDrop(a *allowance) ([]Record, error) {
	if rt.def.keepsByAge() {
		return rt.aged(a)
	}
	return rt.beyondCount(a)
}

// beyondCount returns the oldest jobs while there are more than max_completed.
func (rt *retention) beyondCount(a *allowance) (oldest []Record, err error) {
	more := func() bool { return rt.gauges.Completed-uint64(len(oldest)) > rt.def.MaxCompleted && !a.Spent() }
	if !more() {
		return nil, nil
	}

	err = rt.records.scanFirst(a, IsCompleted, func(r Record) bool {
		a.take(r.Job)
		oldest = append(oldest, r)
		return more()
	})
	return oldest, err
}

// aged returns the jobs that are older than retain_completed. It stops at the first job that stays.
func (rt *retention) aged(a *allowance) ([]Record, error) {
	if rt.agesAt(rt.names.OldestAt) > a.env.Now {
		return nil, nil
	}
	return rt.records.firstWhile(a, IsCompleted, func(r Record) bool {
		rt.names.OldestAt = r.EndedAt + rt.timeline.Shift(r.Place())
		return rt.agesAt(rt.names.OldestAt) <= a.env.Now
	})
}

// noteDropped is for a completed job that the queue's settings do not keep.
func (rt *retention) noteDropped(env *Env, j *Job) {
	if env.Features.Follows(command.DropsNoted) {
		rt.droppedUntil = max(rt.droppedUntil, j.EndedAt)
	}
}

// completedSince returns Stats.CompletedSince.
func (rt *retention) completedSince(tx *storage.Tx, c *Counters) (int64, error) {
	if rt.droppedUntil > 0 || rt.gauges.Completed == 0 {
		return rt.droppedUntil, nil
	}

	// Before the rule DropsNoted, only the counters tell of a drop. It was always the oldest job.
	ended := c.Acked
	if rt.gauges.Completed >= rt.def.MaxCompleted {
		ended += c.Deleted // some may have been stopped, and kept
	}
	if ended <= rt.gauges.Completed {
		return 0, nil
	}

	oldest, err := rt.records.first(tx, IsCompleted, nil)
	if err != nil {
		return 0, err
	}
	return oldest.EndedAt, nil
}
