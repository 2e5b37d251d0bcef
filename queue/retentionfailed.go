package queue

import (
	"math"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Which failed jobs a queue keeps: the newest max_failed, for retain_failed. What is due depends only on the state and
// the entry's time.
//
// A retry of a parent goes on with its failed children, and needs their steps. So both limits spare a child until its
// parent has completed or is gone. Newer jobs stay as long as they would without it.

// sparedJobs are the oldest failed jobs of a queue, which a Tick has passed over.
type sparedJobs struct {
	upTo  uint64 // a place; 0: there are none
	count uint64
}

// remove is for one of them that is no failed job any more.
func (s *sparedJobs) remove() {
	s.count--
	if s.count == 0 {
		s.upTo = 0
	}
}

func (rt *retention) isSpared(r Record) bool {
	return r.State == IsFailed && r.Place() <= rt.spared.upTo
}

func (rt *retention) sparesAny() bool { return rt.spared.count > 0 }

// unspared counts the failed jobs that a Tick has yet to look at.
func (rt *retention) unspared() uint64 { return rt.gauges.Failed - rt.spared.count }

// scanUnspared is records.scan for those.
func (rt *retention) scanUnspared(tx *storage.Tx, f func(Record) (more bool)) error {
	return rt.records.scan(tx, IsFailed, buckets.Number(rt.spared.upTo+1), f)
}

// failedDue returns when the next failed jobs must be deleted. 0 means now.
func (rt *retention) failedDue() int64 {
	switch {
	case rt.def.MaxFailed > 0 && rt.unspared() > rt.def.MaxFailed:
		return 0
	case rt.def.RetainFailed > 0 && rt.unspared() > 0:
		return rt.failedAt + rt.def.RetainFailed.Milliseconds()
	}
	return math.MaxInt64
}

// trims reports whether a failed job is beyond max_failed or retain_failed, given how many have failed after it.
func (d *Definition) trims(j *Job, newer uint64, now int64) bool {
	isTooOld := d.RetainFailed > 0 && j.EndedAt+d.RetainFailed.Milliseconds() <= now
	return isTooOld || (d.MaxFailed > 0 && newer >= d.MaxFailed)
}

// failedToDrop returns the failed jobs that must go, oldest first, until a is spent. It spares those that are needed.
// The caller must remove the others.
//
// It stops at the first job that stays. After time was set back, later jobs may have earlier times, and only the order
// of failing is the same for all.
func (rt *retention) failedToDrop(a *allowance, isNeeded func(*Job) (bool, error)) (gone []Record, err error) {
	if rt.failedDue() > a.env.Now {
		return nil, nil
	}

	var beyond []Record
	err = rt.scanUnspared(a.env.Tx, func(r Record) bool {
		rt.failedAt = r.EndedAt
		if !rt.def.trims(r.Job, rt.unspared()-uint64(len(beyond))-1, a.env.Now) || a.Spent() {
			return false
		}
		a.take(r.Job)
		beyond = append(beyond, r)
		return true
	})
	if err != nil {
		return nil, err
	}
	return rt.spare(beyond, isNeeded)
}

// spare passes over the first unspared jobs, and returns those that are not needed. They count as spared until they are
// removed.
func (rt *retention) spare(first []Record, isNeeded func(*Job) (bool, error)) (gone []Record, err error) {
	for _, r := range first {
		stays, err := isNeeded(r.Job)
		if err != nil {
			return nil, err
		}
		if !stays {
			gone = append(gone, r)
		}
		rt.spared = sparedJobs{r.Place(), rt.spared.count + 1}
	}
	return gone, nil
}

// unspare is for a spared job that is no longer needed. It reports whether the caller must remove the job.
func (rt *retention) unspare(env *Env, r Record) (goes bool, err error) {
	if rt.def.trims(r.Job, rt.unspared(), env.Now) {
		return true, nil
	}

	// The limits were raised, or newer jobs have gone. So all jobs are looked at again, perhaps in this Tick.
	rt.spared = sparedJobs{}
	rt.failedAtIsStale = true
	return false, rt.refresh(env.Tx)
}

// refresh reads when the oldest unspared job failed, if that may have changed. Call it at the end of each command.
func (rt *retention) refresh(tx *storage.Tx) error {
	isStale := rt.failedAtIsStale
	rt.failedAtIsStale = false
	if !isStale || rt.def.RetainFailed == 0 || rt.unspared() == 0 {
		return nil
	}
	return rt.scanUnspared(tx, func(oldest Record) bool {
		rt.failedAt = oldest.EndedAt
		return false
	})
}
