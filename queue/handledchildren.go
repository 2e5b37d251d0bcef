package queue

import (
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// A retry of many jobs leaves out the children whose failure a parent has handled, or the work would take both ways.
// Nothing tells how a parent has ended that is gone, so its children count as handled too.

// handledFamilies remembers the answer for each family, because it may cost a read of all steps of the parent.
type handledFamilies map[families.ID]bool

// isHandled reports whether a job is a failed child that no job above it wants to run again.
func (rd *Reader) isHandled(tx *storage.Tx, j *Job, known handledFamilies) (is bool, err error) {
	if j.State != IsFailed || !j.IsChild() {
		return false, nil
	}
	is, isKnown := known[j.child.Family]
	if !isKnown {
		is, err = rd.hasGoneOn(tx, j.child.Family, known)
		known[j.child.Family] = is
	}
	return is, err
}

// hasGoneOn reports whether the parent of a family, or a job above it, has gone on without the failed children.
func (rd *Reader) hasGoneOn(tx *storage.Tx, id families.ID, known handledFamilies) (bool, error) {
	f, err := rd.families.In(tx).Find(id)
	q := rd.queues.number(id.Queue)
	if err != nil || f == nil || f.IsDropped() || q == nil {
		return true, err
	}
	parent, err := rd.receiver(tx, q, &command.Command{Job: f.Parent})
	if err != nil || parent.Job == nil || parent.State == IsCompleted {
		return true, err
	}

	if f.Closed && !f.IsOfEarlierJob(parent.ID) {
		if parent.State != IsFailed { // it may be acting on the outcomes, which no retry of a child changes
			return true, nil
		}
		all, err := q.steps(tx, parent.Job).all()
		isItsStep := func(s Step) bool { return s.StepKey == StepKey{ChildrenStep, f.Step} }
		if err != nil || slices.ContainsFunc(parent.handledAmong(all), isItsStep) {
			return true, err
		}
	}
	return rd.isHandled(tx, parent.Job, known)
}

// WithoutHandled returns those of a queue's jobs that a retry of many takes. It overwrites ids.
func (rd *Reader) WithoutHandled(tx *storage.Tx, queue string, ids []command.JobID) ([]command.JobID, error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return nil, rd.Table().Unknown(queue)
	}

	left, known := ids[:0], handledFamilies{}
	for _, id := range ids {
		r, err := q.records.find(tx, id, IsFailed)
		isHandled := false
		if err == nil && r.Job != nil {
			isHandled, err = rd.isHandled(tx, r.Job, known)
		}
		if err != nil {
			return nil, err
		}
		if !isHandled {
			left = append(left, id)
		}
	}
	return left, nil
}
