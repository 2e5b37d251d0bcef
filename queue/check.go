package queue

import (
	"errors"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
	"pogod/queue/internal/groups"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/keys"
	"pogod/queue/internal/names"
	"pogod/storage"
)

// Check compares gauges and indexes with the jobs that the transaction holds, for tests and after
// faults. It reads everything.
func (s *State) Check(tx *storage.Tx) error {
	relatives := s.families.In(tx).NewCensus(func(queue uint64) bool { return s.queues.number(queue) != nil })
	tags := s.handles.NewCensus()
	for _, q := range s.queues.all {
		c := &census{queue: q, tx: tx, entries: map[indexEntry]string{}, groups: q.groups.NewCensus(tx)}
		c.families, c.handles, c.keys = relatives, tags, q.keys.NewCensus(tx)
		for j := range s.leases.all() {
			if q.has(j) {
				if err := c.count(Record{Job: j}); err != nil {
					return err
				}
			}
		}
		if err := errors.Join(c.countRecords(), c.groups.Compare(), q.names.Check(tx, &c.names), c.keys.Compare(), c.compare()); err != nil {
			return fmt.Errorf("queue %s: %w", q.name, err)
		}
	}
	return errors.Join(relatives.Compare(), tags.Compare(tx, &s.queues), Outboxes{Tx: tx}.Check())
}

// census is the gauges and indexes that a queue should have, computed from its jobs.
type census struct {
	queue   *queueState
	tx      *storage.Tx
	gauges  Gauges
	entries map[indexEntry]string // with their values
	groups  *groups.Census
	names   names.Census
	keys    *keys.Census
	spared  uint64

	families *families.Census // of all queues
	handles  *handles.Census  // likewise
}

type indexEntry struct {
	in  buckets.Name
	key string
}

func (c *census) expect(in buckets.Name, key, value []byte) {
	c.entries[indexEntry{in, string(key)}] = string(value)
}

func (c *census) countRecords() error {
	for _, state := range recordStates {
		err := c.queue.buckets.Walk(c.tx, bucketsOf[state].jobs, nil, func(k, v []byte) (bool, error) {
			r, err := readRecord(state, k, v)
			if err != nil {
				return false, err
			}
			return true, c.count(r)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (c *census) count(r Record) error {
	*c.gauges.of(r.State)++
	if err := errors.Join(c.countTrail(r.Job), c.countSteps(r.Job), c.countChild(r.Job)); err != nil {
		return err
	}
	if r.State != IsReserved {
		if r.placeKept() {
			c.expect(bucketsOf[r.State].places, buckets.Number(r.ID.Seq), buckets.Number(r.Place()))
		}
		for _, tag := range r.Options().Tags {
			tagEntry := append(tagPrefix(tag, r.State), r.key...)
			c.expect(tagIndex, tagEntry, nil)
			c.handles.Count(c.queue.id, tagEntry)
		}
	}
	if c.queue.isTallied(r) {
		c.names.Count(r.asNamed())
	}
	if c.queue.spared.has(r) {
		if err := c.countSpared(r.Job); err != nil {
			return err
		}
	}
	if r.State == IsFailed {
		return c.keys.CountFailed(r.asFailed())
	}
	if r.State.Ended() {
		return nil
	}

	if err := c.countInGroup(r); err != nil {
		return err
	}
	c.gauges.Bytes += r.bytes()
	if key := r.expiryKey(); key != nil {
		c.expect(expiryIndex, key, buckets.Number(uint64(r.ID.Millis)))
	}
	return c.keys.Count(r.ID, r.Options())
}

func (c *census) countChild(j *Job) error {
	if j.recalled && (!j.Stopping || j.Kept.Count == 0) {
		return fmt.Errorf("%w: job %s is recalled, but does not stop or has no step", ErrInconsistent, j.ID)
	}
	if !j.IsChild() || j.State.Ended() {
		return nil
	}
	return c.families.CountChild(j.asRelative(), c.queue.name, j.Stopping, j.recalled)
}

func (c *census) countFamily(ss steps, step *Step) error {
	if step.Kind != ChildrenStep {
		return nil
	}
	return c.families.CountStep(families.Step{
		Job: ss.job.ID, Name: step.Name, Family: ss.familyID(step), Bytes: step.familyBytes,
		HasEnded: step.Ended(), IsAwaited: ss.job.Awaits == step.StepKey,
	})
}

// countInGroup is for a job that waits or runs.
func (c *census) countInGroup(r Record) error {
	if m, ok := r.asMember(); ok {
		return c.groups.Count(m)
	}
	if r.State == IsReserved && r.Group() != "" {
		return c.groups.CountReserved(r.Group())
	}
	return nil
}

// countSpared expects a family, whose end will let the job go.
func (c *census) countSpared(j *Job) error {
	c.spared++
	f, _, err := c.queue.families.In(c.tx).ChildOf(j.asRelative())
	if err == nil && f == nil {
		return fmt.Errorf("%w: job %s is spared, and is no child", ErrInconsistent, j.ID)
	}
	return err
}

// countTrail expects the trail of a job, if it has one, and the ids that lead to it.
func (c *census) countTrail(j *Job) error {
	if j.trailWeight == 0 {
		return nil
	}
	t, err := c.queue.trails(c.tx).of(j)
	if err != nil {
		return err
	}
	if t.First != j.First || t.Newest != j.ID || t.weight() != j.trailWeight {
		return fmt.Errorf("%w: job %s has a trail that does not fit it, of job %s", ErrInconsistent, j.ID, t.Newest)
	}

	c.gauges.Trails++
	c.expect(trailRecords, buckets.Number(t.First.Seq), t.encode())
	for _, e := range t.Earlier {
		if e.ID != t.First {
			c.expect(earlierIDs, buckets.Number(e.ID.Seq), buckets.Number(t.First.Seq))
		}
	}
	return nil
}

// countSteps expects the steps of a job, and that it awaits only one that has not ended.
func (c *census) countSteps(j *Job) error {
	steps := c.queue.steps(c.tx, j)
	all, err := steps.all()
	if err != nil {
		return err
	}

	var totals StepTotals
	awaitsWell := j.Awaits == StepKey{}
	for _, step := range all {
		totals = totals.with(nil, &step)
		awaitsWell = awaitsWell || (step.StepKey == j.Awaits && !step.Ended() && j.State == IsDelayed)
		c.expect(stepRecords, steps.key(step.StepKey), step.encode())
		if err := c.countFamily(steps, &step); err != nil {
			return err
		}
	}
	if totals != j.Kept || !awaitsWell {
		return fmt.Errorf("%w: job %s has the steps %+v, says %+v, and awaits %+v",
			ErrInconsistent, j.ID, totals, j.Kept, j.Awaits)
	}
	return nil
}

func (c *census) compare() error {
	c.gauges.IdempotencyKeys = c.queue.gauges.IdempotencyKeys // package keys checks it
	if c.gauges != c.queue.gauges {
		return fmt.Errorf("%w: it holds %+v and says %+v", ErrInconsistent, c.gauges, c.queue.gauges)
	}
	if says := c.queue.spared; says.count != c.spared || (says.count == 0) != (says.upTo == 0) {
		return fmt.Errorf("%w: it spares %d jobs and says %+v", ErrInconsistent, c.spared, says)
	}

	for _, in := range []buckets.Name{
		waitingPlaces, failedPlaces, completedPlaces, tagIndex, expiryIndex,
		trailRecords, earlierIDs, stepRecords,
	} {
		err := c.queue.buckets.Walk(c.tx, in, nil, func(k, v []byte) (bool, error) {
			entry := indexEntry{in, string(k)}
			if want, ok := c.entries[entry]; !ok || want != string(v) {
				return false, fmt.Errorf("%w: %s has %x = %x for no job", ErrInconsistent, in, k, v)
			}
			delete(c.entries, entry)
			return true, nil
		})
		if err != nil {
			return err
		}
	}

	if len(c.entries) > 0 {
		return fmt.Errorf("%w: its indexes lack %d entries", ErrInconsistent, len(c.entries))
	}
	return nil
}
