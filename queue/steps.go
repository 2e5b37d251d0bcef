package queue

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// steps are those of one job, in a transaction. Each is a record of its own, so the last costs no more than the first.
// They are stored under the number of the first job of a chain of retries, so a retry moves none of them.
//
// The methods that change steps keep Job.Kept correct. Their caller stores the job. The type owns this bucket:
//
//	steps  seq of the first job (8), kind (1), name  Step
type steps struct {
	buckets    *buckets.Set
	queueBytes *uint64 // the gauge
	familySet  *families.Set
	tx         *storage.Tx
	job        *Job
}

var stepRecords = buckets.Declare("steps")

func (ss steps) prefix() []byte { return buckets.Number(ss.job.FirstID().Seq) }

func (ss steps) key(k StepKey) []byte { return append(append(ss.prefix(), byte(k.Kind)), k.Name...) }

// find returns a step, or nil.
func (ss steps) find(k StepKey) (*Step, error) {
	if ss.job.Kept.Count == 0 {
		return nil, nil
	}
	v, err := ss.buckets.Get(ss.tx, stepRecords, ss.key(k))
	if v == nil {
		return nil, err
	}
	return decodeStep(k, v)
}

// all returns the steps in the order in which they began.
func (ss steps) all() (all []Step, err error) {
	if ss.job.Kept.Count == 0 {
		return nil, nil
	}

	prefix := ss.prefix()
	err = ss.buckets.Walk(ss.tx, stepRecords, prefix, func(k, v []byte) (bool, error) {
		k, ours := bytes.CutPrefix(k, prefix)
		if !ours {
			return false, nil
		}
		step, err := decodeStep(StepKey{StepKind(k[0]), string(k[1:])}, v)
		if err == nil {
			all = append(all, *step)
		}
		return true, err
	})

	slices.SortFunc(all, func(a, b Step) int { return cmp.Compare(a.order, b.order) })
	return all, err
}

// haveRoomFor reports whether a step may be added, or replace old.
func (ss steps) haveRoomFor(old, step *Step) bool { return ss.job.Kept.with(old, step).withinLimits() }

// put adds a step, or replaces old with it. A full queue does not refuse it: the job was accepted, and must go on to
// make room.
func (ss steps) put(old, step *Step) error {
	j := ss.job
	before := j.Kept
	j.Kept = before.with(old, step)
	if !j.State.Ended() {
		*ss.queueBytes += j.Kept.Bytes - before.Bytes
	}

	ss.tx.Scattered(1 + before.beside()/storage.PageSize)
	return ss.buckets.Put(ss.tx, stepRecords, ss.key(step.StepKey), step.encode())
}

// endAwaited ends the sleep or the wait of a delayed job, if it has one. A wait has timed out then.
func (ss steps) endAwaited(now int64) error {
	if ss.job.Awaits == (StepKey{}) {
		return nil
	}
	old, err := ss.find(ss.job.Awaits)
	if old == nil {
		return cmp.Or(err, fmt.Errorf("%w: job %s has lost the step that it awaits", ErrInconsistent, ss.job.ID))
	}
	if old.Ended() { // by its signal
		return nil
	}

	ended := *old
	ended.EndedAt = now
	if ended.Kind == ChildrenStep {
		if err := ss.closeFamily(&ended); err != nil {
			return err
		}
	}
	return ss.put(old, &ended)
}

// dropAll deletes the steps of a job that does not count against its queue's bytes.
func (ss steps) dropAll() error {
	count := int(ss.job.Kept.Count)
	if count == 0 {
		return nil
	}
	if err := ss.eachFamily(families.Store.Drop); err != nil {
		return err
	}

	prefix, keys := ss.prefix(), make([][]byte, 0, count)
	err := ss.buckets.Walk(ss.tx, stepRecords, prefix, func(k, _ []byte) (bool, error) {
		if !bytes.HasPrefix(k, prefix) {
			return false, nil
		}
		keys = append(keys, k)
		return len(keys) < count, nil // to find the next key, a cursor would walk over all emptied pages
	})
	if err != nil {
		return err
	}

	ss.tx.Scattered(ss.job.Kept.weight() / storage.PageSize)
	ss.job.Kept = StepTotals{}
	for _, key := range slices.Backward(keys) { // backwards, because bbolt moves everything after a deleted key
		if err := ss.buckets.Delete(ss.tx, stepRecords, key); err != nil {
			return err
		}
	}
	return nil
}

// dropAllButSignals is dropAll for a job that starts again. Nobody would send its signals a second time.
func (ss steps) dropAllButSignals(features *command.Features) error {
	end := families.Store.Cancel
	if features.Follows(command.RestartDropsFailedChildren) {
		end = families.Store.Restart
	}
	if err := errors.Join(ss.eachFamily(end), ss.eachFamily(families.Store.Drop)); err != nil {
		return err
	}
	return ss.dropEach(func(s *Step) bool { return !s.isSignal() })
}

// dropEach deletes some steps of a job that does not count against its queue's bytes. None may have a family left.
func (ss steps) dropEach(isUnwanted func(*Step) bool) error {
	all, err := ss.all()
	all = slices.DeleteFunc(all, func(s Step) bool { return !isUnwanted(&s) })
	if err != nil || len(all) == 0 {
		return err
	}

	ss.tx.Scattered(ss.job.Kept.weight() / storage.PageSize)
	for i := range all {
		ss.job.Kept = ss.job.Kept.without(&all[i])
		if err := ss.buckets.Delete(ss.tx, stepRecords, ss.key(all[i].StepKey)); err != nil {
			return err
		}
	}
	return nil
}

// hasAnySteps reports whether a job of the queue with these buckets has a step.
func hasAnySteps(tx *storage.Tx, b *buckets.Set) (bool, error) {
	first, err := b.First(tx, stepRecords, nil, nil)
	return first != nil, err
}

// expect adds the steps to those that the queue should have, and counts their families. It fails unless they fit the
// job, which may await only a step that has not ended.
func (ss steps) expect(expected *buckets.Expected, relatives *families.Census) error {
	all, err := ss.all()
	if err != nil {
		return err
	}

	j := ss.job
	var totals StepTotals
	awaitsWell := j.Awaits == StepKey{}
	for _, step := range all {
		totals = totals.with(nil, &step)
		awaitsWell = awaitsWell || (step.StepKey == j.Awaits && !step.Ended() && j.State == IsDelayed)
		expected.Add(stepRecords, ss.key(step.StepKey), step.encode())
		if err := ss.countFamily(relatives, &step); err != nil {
			return err
		}
	}
	if totals != j.Kept || !awaitsWell {
		return fmt.Errorf("%w: job %s has the steps %+v, says %+v, and awaits %+v",
			ErrInconsistent, j.ID, totals, j.Kept, j.Awaits)
	}
	return nil
}

// compareSteps fails unless a queue has only the expected steps.
func compareSteps(tx *storage.Tx, b *buckets.Set, expected *buckets.Expected) error {
	return expected.Compare(tx, b, stepRecords)
}
