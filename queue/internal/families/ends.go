package families

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
)

// What the end of a child or of a parent does to a family.

// Job is what families know of one.
type Job struct {
	ID    command.JobID
	Child ChildID
}

// ChildOf returns the child that a job is, and its family. Both are nil if nobody waits for that job any more.
func (fs Store) ChildOf(j Job) (*Family, *Child, error) {
	if !j.Child.Family.Exists() {
		return nil, nil, nil
	}
	c, err := fs.findChild(j.Child)
	if err != nil || c == nil || c.Job != j.ID || c.State == ChildCompleted {
		return nil, nil, err
	}
	f, err := fs.Get(j.Child.Family)
	return f, c, err
}

// RefusesResult reports whether a job is a child whose family has no room for a result of that size.
func (fs Store) RefusesResult(j Job, size int) (bool, error) {
	if size == 0 {
		return false, nil
	}
	f, _, err := fs.ChildOf(j)
	return err == nil && f != nil && uint64(size) > f.RoomForResults(), err
}

// EndChild counts a job that will not run again, if it is a child. A failed one keeps its reason, others their result.
func (fs Store) EndChild(j Job, as ChildState, result []byte, reason string) error {
	f, c, err := fs.ChildOf(j)
	switch {
	case err != nil || f == nil:
		return err
	case as == ChildFailed:
		f.change(c, as, "", reason)
	default:
		f.change(c, as, string(result), "")
	}
	return fs.putChanged(f, c)
}

// ReplaceChild lets a child go on as the job that a retry has made.
func (fs Store) ReplaceChild(f *Family, c *Child, by command.JobID) error {
	c.Job = by
	f.change(c, ChildOpen, "", "")
	return fs.putChanged(f, c)
}

func (fs Store) putChanged(f *Family, c *Child) error {
	if f.Open() == 0 && !f.Closed {
		fs.set.complete = append(fs.set.complete, f.id)
	}
	fs.tx.Scattered(1)
	return errors.Join(fs.putChild(c), fs.put(f))
}

// EndWait is for a parent that waits no longer.
func (fs Store) EndWait(f *Family) error {
	f.TimedOut = f.Open() > 0
	return fs.close(f)
}

// close fixes the outcomes, and has the open children recalled.
func (fs Store) close(f *Family) error {
	if f.Closed {
		return nil
	}
	f.Closed = true
	f.succeeded = f.Completed == f.Total
	if f.Open() > 0 {
		return fs.Sweep(f)
	}
	return fs.put(f)
}

// Recall is for the family of a recalled child. Without open children, it waits for that child's retry as it is.
func (fs Store) Recall(f *Family) error {
	if f.Open() == 0 {
		return nil
	}
	return fs.close(f)
}

// Cancel has all open descendants deleted, even if the family was closed before.
func (fs Store) Cancel(f *Family) error {
	if f.Completed == f.Total {
		return nil
	}
	f.Closed = true
	f.cancelled = true
	return fs.Sweep(f)
}

// Restart is Cancel for a job that will push its children anew. A failed one that stayed could be retried, and run
// twice.
func (fs Store) Restart(f *Family) error {
	f.Closed = true
	f.cancelled = true
	f.restarted = true
	return fs.Sweep(f)
}

// Drop has a family deleted. Children that it has not cancelled or recalled go on as ordinary jobs.
func (fs Store) Drop(f *Family) error {
	if f.dropped {
		return nil
	}
	f.dropped = true
	return fs.Sweep(f)
}

// DropOfQueue drops the first family of a queue that was removed. The end of its chore drops the next.
func (fs Store) DropOfQueue(queue uint64) error {
	if fs.set.count == 0 {
		return nil
	}
	f, err := fs.first(familiesBucket, buckets.Number(queue))
	if err != nil || f == nil {
		return err
	}
	return fs.Drop(f)
}
