package queue

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// A retry of a parent goes on with its failed children, and needs their steps. So max_failed and retain_failed spare a
// child until its parent has completed or is gone. Newer jobs stay as long as they would without it.

// sparedJobs are the oldest failed jobs of a queue, which trim has passed over.
type sparedJobs struct {
	upTo  uint64 // a place; 0: there are none
	count uint64
}

func (s *sparedJobs) has(r Record) bool { return r.State == IsFailed && r.Place() <= s.upTo }

// remove is for one of them that is no failed job any more.
func (s *sparedJobs) remove() {
	s.count--
	if s.count == 0 {
		s.upTo = 0
	}
}

// unspared counts the failed jobs that trim has yet to look at.
func (q *queueState) unspared() uint64 { return q.gauges.Failed - q.spared.count }

// scanUnspared is scan for those.
func (q *queueState) scanUnspared(tx *storage.Tx, f func(Record) (more bool)) error {
	return q.scan(tx, IsFailed, buckets.Number(q.spared.upTo+1), f)
}

// removeUnneeded takes the first unspared jobs. It spares those that a parent needs, and returns the others.
func (q *queueState) removeUnneeded(env *Env, first []Record) (gone []Record, err error) {
	spared := q.spared
	for _, r := range first {
		isNeeded, err := q.set.isNeeded(env.Tx, q.families.In(env.Tx), r.Job)
		switch {
		case err != nil:
			return nil, err
		case isNeeded && env.Features.Follows(command.NeededChildrenSpared):
			spared.count++
		default:
			gone = append(gone, r)
		}
		spared.upTo = r.Place()
	}
	if spared.count == 0 {
		return gone, q.removeFirst(env.Tx, gone)
	}

	err = q.removeAll(env.Tx, gone)
	q.spared = spared
	return gone, err
}

// isNeeded reports whether a failed job has a parent that waits for it, or may be retried with it.
func (r *queueSet) isNeeded(tx *storage.Tx, fs families.Store, j *Job) (bool, error) {
	f, _, err := fs.ChildOf(j.asRelative())
	if err != nil || f == nil || f.IsDropped() {
		return false, err
	}
	q := r.number(f.ID().Queue)
	if q == nil {
		return false, nil
	}

	completedAt, err := q.buckets.Get(tx, completedPlaces, buckets.Number(f.Parent.Seq))
	return completedAt == nil, err
}

// releaseSpared has a chore look for the spared children of a job that is now kept as completed.
func (q *queueState) releaseSpared(env *Env, j *Job) error {
	if !env.Features.Follows(command.NeededChildrenSpared) {
		return nil
	}
	return q.steps(env.Tx, j).eachFamily(func(fs families.Store, f *Family) error {
		if f.Completed == f.Total {
			return nil
		}
		return fs.Sweep(f)
	})
}

// stopSparing applies the limits to a child, if it was spared and is no longer needed.
func (cs chores) stopSparing(c *Child) error {
	env, q := cs.env, cs.state.queues.byName[c.Queue]
	if q == nil || q.spared.count == 0 || !c.EndedBadly() {
		return nil
	}
	r, err := q.find(env.Tx, c.Job, IsFailed)
	if r.Job == nil || !q.spared.has(r) {
		return err
	}
	if isNeeded, err := q.set.isNeeded(env.Tx, q.families.In(env.Tx), r.Job); err != nil || isNeeded {
		return err
	}

	env.allow(1).take(r.Job)
	if q.def.trims(r.Job, q.unspared(), env.Now) {
		q.counters.Trimmed++
		return errors.Join(q.remove(env.Tx, r), q.erase(env.Tx, r.Job))
	}

	// The limits were raised, or newer jobs have gone. So trim looks at all jobs again.
	q.spared = sparedJobs{}
	q.failedAtIsStale = true
	q.changed()
	return q.loadFailedAt(env.Tx) // now, because this Tick may trim
}
