package families

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
)

// Census is what the jobs of all queues say about families.
type Census struct {
	families Store
	hasQueue func(number uint64) bool
	owned    map[ID]bool      // a step has it
	alive    map[ChildID]bool // its job waits or runs
}

// NewCensus returns one that has counted no job.
func (fs Store) NewCensus(hasQueue func(number uint64) bool) *Census {
	return &Census{fs, hasQueue, map[ID]bool{}, map[ChildID]bool{}}
}

// Step is what a Census must know of a step that has a family.
type Step struct {
	Job       command.JobID
	Name      string
	Family    ID
	Bytes     uint64 // that it counts for its family
	HasEnded  bool
	IsAwaited bool
}

// CountStep expects the family of a step, and that something will wake a parent that waits for it.
func (fc *Census) CountStep(step Step) error {
	f, err := fc.families.Get(step.Family)
	if err != nil {
		return err
	}

	if fc.owned[f.id] || f.dropped || f.Step != step.Name || (step.HasEnded && !f.Closed) {
		return f.id.inconsistent("does not fit step %q of job %s", step.Name, step.Job)
	}
	fc.owned[f.id] = true
	if f.resultBytes > MaxResults || (!step.HasEnded && step.Bytes < MaxResults) {
		return f.id.inconsistent("may get more results than job %s counts", step.Job)
	}

	willWake := !f.IsOfEarlierJob(step.Job) && !f.Closed && (f.Open() > 0 || f.hasChore)
	if step.IsAwaited && !willWake {
		return f.id.inconsistent("would never wake job %s", step.Job)
	}
	return nil
}

// CountChild expects that a child which waits or runs is open in its family, unless that has let it go.
func (fc *Census) CountChild(j Job, queue string, isStopping, isRecalled bool) error {
	c, err := fc.families.findChild(j.Child)
	if err != nil || c == nil {
		return err
	}
	f, err := fc.families.Get(j.Child.Family)
	if err != nil {
		return err
	}

	fc.alive[c.id] = true
	switch {
	case c.Job != j.ID || c.Queue != queue || c.State != ChildOpen || c.awaitsRetry:
		return f.id.inconsistent("does not wait for its job %s", j.ID)
	case f.Recalls(c) && c.id.Place < f.swept && (!isStopping || f.cancelled && isRecalled):
		return f.id.inconsistent("would never cancel job %s", j.ID)
	}
	return nil
}

// Compare compares the census with the stored families. Call it after all jobs.
func (fc *Census) Compare() error {
	var count, children, chores uint64
	err := fc.families.tx.Each(familiesBucket, func(key, _ []byte) error {
		f, err := fc.families.Get(familyAt(key))
		if err != nil {
			return err
		}
		count++
		children += f.Total - f.erased()
		if f.hasChore {
			chores++
		}
		return errors.Join(fc.compareOwner(f), fc.compareChore(f), fc.compareChildren(f))
	})
	if err != nil {
		return err
	}

	if says := fc.families.set; says.count != count || says.chores != chores || len(says.complete) > 0 {
		return fmt.Errorf("%w: it holds %d families with %d chores, and says %+v",
			buckets.ErrInconsistent, count, chores, *says)
	}
	return errors.Join(fc.compareSize(childrenBucket, children), fc.compareSize(choresBucket, chores))
}

// erased is how many children, from the first, have lost their records.
func (f *Family) erased() uint64 {
	if f.dropped {
		return f.swept
	}
	return 0
}

// compareOwner expects that a family without a step will be deleted.
func (fc *Census) compareOwner(f *Family) error {
	if fc.owned[f.id] || f.dropped {
		return nil
	}
	if !fc.hasQueue(f.id.Queue) { // those of a removed queue go one by one
		first, err := fc.families.first(familiesBucket, buckets.Number(f.id.Queue))
		if err != nil || first.dropped {
			return err
		}
	}
	return f.id.inconsistent("belongs to no job")
}

func (fc *Census) compareChore(f *Family) error {
	listed, err := fc.families.first(choresBucket, f.id.key())
	if err != nil {
		return err
	}
	needsChore := f.dropped || f.cancelled || f.swept != f.Total
	if f.hasChore != (listed != nil) || (needsChore && !f.hasChore) || (f.cancelled && !f.Closed) {
		return f.id.inconsistent("does not fit the list of chores")
	}
	return nil
}

func (fc *Census) compareChildren(f *Family) error {
	counted := Family{bytes: RecordBytes}
	for place := f.erased(); place < f.Total; place++ {
		c, err := fc.families.Child(f, place)
		if err != nil {
			return err
		}
		willBeRetried := c.awaitsRetry && place >= f.swept
		if c.State == ChildOpen && !fc.alive[c.id] && !willBeRetried {
			return f.id.inconsistent("waits for job %s, which has ended", c.Job)
		}
		counted.count(c, 1)
	}

	sums := func(f *Family) [5]uint64 {
		return [...]uint64{f.Completed, f.Failed, f.Cancelled, f.bytes, f.resultBytes}
	}
	if f.erased() == 0 && sums(&counted) != sums(f) {
		return f.id.inconsistent("has the sums %v and says %v", sums(&counted), sums(f))
	}
	return nil
}

// compareSize finds records that belong to no family.
func (fc *Census) compareSize(bucket buckets.Shared, want uint64) error {
	records, err := bucket.Count(fc.families.tx)
	if err == nil && records != want {
		return fmt.Errorf("%w: %s has %d records, of which families know %d",
			buckets.ErrInconsistent, bucket, records, want)
	}
	return err
}
