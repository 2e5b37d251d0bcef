package queue

import (
	"errors"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// familyCensus is what the jobs of all queues say about families. Check compares it with the stored ones.
type familyCensus struct {
	queues   *queueSet
	families families
	owned    map[familyID]bool // a step has it
	alive    map[childID]bool  // its job waits or runs
}

func newFamilyCensus(queues *queueSet, tx *storage.Tx) *familyCensus {
	return &familyCensus{queues, queues.families(tx), map[familyID]bool{}, map[childID]bool{}}
}

func (id familyID) inconsistent(format string, args ...any) error {
	return fmt.Errorf("%w: family %d %s", ErrInconsistent, id.number, fmt.Sprintf(format, args...))
}

// countStep expects the family of a ChildrenStep, and that something will wake a parent that waits for it.
func (fc *familyCensus) countStep(ss steps, step *Step) error {
	if step.Kind != ChildrenStep {
		return nil
	}
	f, err := ss.familyOf(step)
	if err != nil {
		return err
	}

	j := ss.job
	if fc.owned[f.id] || f.dropped || f.Step != step.Name || (step.Ended() && !f.Closed) {
		return f.id.inconsistent("does not fit step %q of job %s", step.Name, j.ID)
	}
	fc.owned[f.id] = true
	if f.resultBytes > MaxChildResults || (!step.Ended() && step.familyBytes < MaxChildResults) {
		return f.id.inconsistent("may get more results than job %s counts", j.ID)
	}

	willWake := f.stageFor(j) == StageOpen && (f.Open() > 0 || f.hasChore)
	if j.Awaits == step.StepKey && !willWake {
		return f.id.inconsistent("would never wake job %s", j.ID)
	}
	return nil
}

// countChild expects that a job which waits or runs is open in its family, unless that has let it go.
func (fc *familyCensus) countChild(q *queueState, j *Job) error {
	if j.recalled && (!j.Stopping || j.Kept.Count == 0) {
		return j.child.family.inconsistent("has recalled job %s, which does not stop or has no step", j.ID)
	}
	if !j.IsChild() || j.State.Ended() {
		return nil
	}
	c, err := fc.families.findChild(j.child)
	if err != nil || c == nil {
		return err
	}
	f, err := fc.families.get(j.child.family)
	if err != nil {
		return err
	}

	fc.alive[c.id] = true
	switch {
	case c.Job != j.ID || c.Queue != q.name || c.State != ChildOpen || c.awaitsRetry:
		return f.id.inconsistent("does not wait for its job %s", j.ID)
	case f.recalls(c) && c.id.place < f.swept && (!j.Stopping || f.cancelled && j.recalled):
		return f.id.inconsistent("would never cancel job %s", j.ID)
	}
	return nil
}

// compare must come after all jobs.
func (fc *familyCensus) compare() error {
	var count, children, chores uint64
	err := fc.families.tx.Each(familiesBucket, func(key, _ []byte) error {
		f, err := fc.families.get(familyAt(key))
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
		return fmt.Errorf("%w: it holds %d families with %d chores, and says %+v", ErrInconsistent, count, chores, *says)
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
func (fc *familyCensus) compareOwner(f *Family) error {
	if fc.owned[f.id] || f.dropped {
		return nil
	}
	if fc.queues.number(f.id.queue) == nil { // those of a removed queue go one by one
		first, err := fc.families.first(familiesBucket, buckets.Number(f.id.queue))
		if err != nil || first.dropped {
			return err
		}
	}
	return f.id.inconsistent("belongs to no job")
}

func (fc *familyCensus) compareChore(f *Family) error {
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

func (fc *familyCensus) compareChildren(f *Family) error {
	counted := Family{bytes: recordBytes}
	for place := f.erased(); place < f.Total; place++ {
		c, err := fc.families.getChild(f, place)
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
func (fc *familyCensus) compareSize(bucket []byte, want uint64) error {
	var records uint64
	err := fc.families.tx.Each(bucket, func(_, _ []byte) error {
		records++
		return nil
	})
	if err == nil && records != want {
		return fmt.Errorf("%w: %s has %d records, of which families know %d", ErrInconsistent, bucket, records, want)
	}
	return err
}
