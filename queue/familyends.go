package queue

import (
	"bytes"
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
)

// What the end of a child or of a parent does to a family. It changes no other job: familychores.go does that later.

// childOf returns the child that a job is, and its family. Both are nil if nobody waits for that job any more.
func (fs families) childOf(j *Job) (*Family, *Child, error) {
	if !j.IsChild() {
		return nil, nil, nil
	}
	c, err := fs.findChild(j.child)
	if err != nil || c == nil || c.Job != j.ID || c.State == ChildCompleted {
		return nil, nil, err
	}
	f, err := fs.get(j.child.family)
	return f, c, err
}

// refuseResult takes away the result of an acked job if its family has no room for that. The job must then fail.
func (fs families) refuseResult(j *Job) (refused bool, err error) {
	if len(j.Result) == 0 {
		return false, nil
	}
	f, _, err := fs.childOf(j)
	if err != nil || f == nil || uint64(len(j.Result)) <= f.roomForResults() {
		return false, err
	}
	j.Result = nil
	return true, nil
}

// endChild counts a job that will not run again, if it is a child.
func (fs families) endChild(j *Job, as ChildState) error {
	f, c, err := fs.childOf(j)
	switch {
	case err != nil || f == nil:
		return err
	case as == ChildFailed:
		f.change(c, as, "", j.Reason)
	default:
		f.change(c, as, string(j.Result), "")
	}
	return fs.putChanged(f, c)
}

// replaceChild lets a child go on as the job that a retry has made.
func (fs families) replaceChild(f *Family, c *Child, by command.JobID) error {
	c.Job = by
	f.change(c, ChildOpen, "", "")
	return fs.putChanged(f, c)
}

func (fs families) putChanged(f *Family, c *Child) error {
	if f.Open() == 0 && !f.Closed {
		fs.set.complete = append(fs.set.complete, f.id)
	}
	fs.tx.Scattered(1)
	return errors.Join(fs.putChild(c), fs.put(f))
}

// close fixes the outcomes, and has the open children recalled.
func (fs families) close(f *Family) error {
	if f.Closed {
		return nil
	}
	f.Closed = true
	f.succeeded = f.Completed == f.Total
	if f.Open() > 0 {
		return fs.sweep(f)
	}
	return fs.put(f)
}

// recall is for the family of a recalled child. Without open children, it waits for that child's retry as it is.
func (fs families) recall(f *Family) error {
	if f.Open() == 0 {
		return nil
	}
	return fs.close(f)
}

// cancel has all open descendants deleted, even if the family was closed before.
func (fs families) cancel(f *Family) error {
	if f.Completed == f.Total {
		return nil
	}
	f.Closed = true
	f.cancelled = true
	return fs.sweep(f)
}

// restart is cancel for a job that will push its children anew. A failed one that stayed could be retried, and run twice.
func (fs families) restart(f *Family) error {
	f.Closed = true
	f.cancelled = true
	f.restarted = true
	return fs.sweep(f)
}

// drop has a family deleted. Children that it has not cancelled or recalled go on as ordinary jobs.
func (fs families) drop(f *Family) error {
	if f.dropped {
		return nil
	}
	f.dropped = true
	return fs.sweep(f)
}

// dropOfQueue drops the first family of a queue that was removed. The end of its chore drops the next.
func (fs families) dropOfQueue(queue uint64) error {
	if fs.set.count == 0 {
		return nil
	}
	f, err := fs.first(familiesBucket, buckets.Number(queue))
	if err != nil || f == nil {
		return err
	}
	return fs.drop(f)
}

func (ss steps) families() families { return ss.queue.set.families(ss.tx) }

// familyOf returns the family of a ChildrenStep.
func (ss steps) familyOf(step *Step) (*Family, error) {
	return ss.families().get(familyID{uint64(ss.queue.id), step.family})
}

// eachFamily calls change for the families of the job.
func (ss steps) eachFamily(change func(families, *Family) error) error {
	if ss.job.Kept.FamilyBytes == 0 {
		return nil
	}

	prefix := ss.key(StepKey{Kind: ChildrenStep})
	return ss.queue.buckets.Walk(ss.tx, stepRecords, prefix, func(k, v []byte) (bool, error) {
		if !bytes.HasPrefix(k, prefix) {
			return false, nil
		}
		step, err := decodeStep(StepKey{}, v)
		if err != nil {
			return false, err
		}
		f, err := ss.familyOf(step)
		if err != nil {
			return false, err
		}
		return true, change(ss.families(), f)
	})
}

// cancelChildren is for a job that somebody cancels.
func (ss steps) cancelChildren() error { return ss.eachFamily(families.cancel) }

// closeFamily is for a ChildrenStep that ends. The caller stores the step.
func (ss steps) closeFamily(step *Step) error {
	f, err := ss.familyOf(step)
	if err != nil {
		return err
	}
	f.TimedOut = f.Open() > 0
	step.familyBytes = f.bytes
	return ss.families().close(f)
}
