package families

import (
	"errors"

	"pogod/queue/internal/buckets"
)

// A chore visits the children of a family one by one, with NextChild and Visited, and ends with FinishChore.

// AddChore stores a family, and lets Ticks visit it.
func (fs Store) AddChore(f *Family) error {
	if !f.hasChore {
		f.hasChore = true
		fs.set.chores++
		fs.set.isUnstored = true
	}
	return errors.Join(choresBucket.Put(fs.tx, f.id.key(), nil), fs.put(f))
}

// Sweep is AddChore for a family whose children all need a visit.
func (fs Store) Sweep(f *Family) error {
	f.swept = 0
	return fs.AddChore(f)
}

// NextChore returns the first family that has one. There must be such a family.
func (fs Store) NextChore() (*Family, error) {
	f, err := fs.first(choresBucket, nil)
	if err != nil || f == nil {
		return nil, errors.Join(err, buckets.ErrInconsistent)
	}
	return f, nil
}

// NextChild returns the child to visit, or nil. It stores the family first, because the child's end changes that.
func (fs Store) NextChild(f *Family) (*Child, error) {
	if f.swept >= f.Total {
		return nil, nil
	}
	c, err := fs.Child(f, f.swept)
	if err != nil {
		return nil, err
	}
	f.swept++
	return c, fs.put(f)
}

// NotRetried fails a child that awaits its retry.
func (fs Store) NotRetried(f *Family, c *Child, reason string) error {
	f.change(c, ChildFailed, "", reason)
	return fs.putChanged(f, c)
}

// Visited deletes the child of a dropped family.
func (fs Store) Visited(f *Family, c *Child) error {
	if !f.dropped {
		return nil
	}
	return childrenBucket.Delete(fs.tx, c.id.key())
}

// FinishChore deletes a dropped family, and stores any other.
func (fs Store) FinishChore(f *Family) error {
	f.hasChore = false
	f.cancelled = false // a child that is retried from now on may run
	f.restarted = false
	fs.set.chores--
	fs.set.isUnstored = true
	fs.tx.Scattered(1)
	if err := choresBucket.Delete(fs.tx, f.id.key()); err != nil {
		return err
	}
	if !f.dropped {
		return fs.put(f)
	}

	fs.set.count--
	return familiesBucket.Delete(fs.tx, f.id.key())
}

// MayCancel reports whether a chore may be on its way to cancel a job. Above the job's own family, it errs towards yes.
func (fs Store) MayCancel(j Job) (bool, error) {
	f, c, err := fs.ChildOf(j)
	if err != nil || f == nil {
		return false, err
	}

	isCancelled := f.cancelled || f.Recalls(c)
	for !isCancelled && !f.dropped && f.above.Exists() {
		if f, err = fs.Find(f.above); err != nil || f == nil {
			return false, err
		}
		isCancelled = f.cancelled || f.hasChore && f.Closed && f.Open() > 0
	}
	return isCancelled, nil
}
