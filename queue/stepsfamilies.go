package queue

import (
	"bytes"
	"cmp"

	"pogod/internal/command"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// The families of a job's steps.

func (ss steps) families() families.Store { return ss.familySet.In(ss.tx) }

// familyOf returns the family of a ChildrenStep.
func (ss steps) familyOf(step *Step) (*Family, error) {
	return ss.families().Get(ss.familyID(step))
}

// eachFamily calls change for the families of the job.
func (ss steps) eachFamily(change func(families.Store, *Family) error) error {
	if ss.job.Kept.FamilyBytes == 0 {
		return nil
	}

	prefix := ss.key(StepKey{Kind: ChildrenStep})
	return ss.buckets.Walk(ss.tx, stepRecords, prefix, func(k, v []byte) (bool, error) {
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
func (ss steps) cancelChildren() error { return ss.eachFamily(families.Store.Cancel) }

// closeFamily is for a ChildrenStep that ends. The caller stores the step.
func (ss steps) closeFamily(step *Step) error {
	f, err := ss.familyOf(step)
	if err != nil {
		return err
	}
	step.familyBytes = uint64(f.Bytes())
	return ss.families().EndWait(f)
}

func (ss steps) familyID(step *Step) families.ID {
	return families.ID{Queue: uint64(ss.buckets.Queue()), Number: step.family}
}

// familyNamed returns the family of the ChildrenStep with a name, or nil.
func (ss steps) familyNamed(name string) (*Family, error) {
	step, err := ss.find(StepKey{ChildrenStep, name})
	if step == nil {
		return nil, err
	}
	return ss.familyOf(step)
}

// checkPushed fails with ErrNoChildren unless the job may wait for the children of a step.
func (ss steps) checkPushed(name string) error {
	f, err := ss.familyNamed(name)
	if err != nil || f == nil || f.IsOfEarlierJob(ss.job.ID) {
		return cmp.Or(err, ErrNoChildren)
	}
	return nil
}

// costOfTakingOver is for a retried parent. It rewrites the children of a step, and may look up the job of each.
func (ss steps) costOfTakingOver(name string) (int, error) {
	f, err := ss.familyNamed(name)
	if f == nil {
		return 0, err
	}
	return f.Bytes() + int(f.Total)*storage.PageSize, err
}

// releaseSpared has a chore look for the spared children of a job that is now kept as completed.
func (ss steps) releaseSpared(env *Env) error {
	if !env.Features.Follows(command.NeededChildrenSpared) {
		return nil
	}
	return ss.eachFamily(func(fs families.Store, f *Family) error {
		if f.Completed == f.Total {
			return nil
		}
		return fs.Sweep(f)
	})
}

func (ss steps) countFamily(c *families.Census, step *Step) error {
	if step.Kind != ChildrenStep {
		return nil
	}
	return c.CountStep(families.Step{
		Job: ss.job.ID, Name: step.Name, Family: ss.familyID(step), Bytes: step.familyBytes,
		HasEnded: step.Ended(), IsAwaited: ss.job.Awaits == step.StepKey,
	})
}

// stageOf says what the job has to do about one of its families.
func (ss steps) stageOf(f *Family) Stage {
	switch {
	case f.IsOfEarlierJob(ss.job.ID):
		return StageRetried
	case f.Closed:
		return StageEnded
	}
	return StageOpen
}
