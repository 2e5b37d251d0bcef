package queue

import (
	"errors"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
	"pogod/queue/internal/groups"
	"pogod/queue/internal/keys"
	"pogod/queue/internal/laravel"
	"pogod/queue/internal/pauses"
	"pogod/storage"
)

// Check compares gauges and indexes with the jobs that the transaction holds, for tests and after
// faults. It reads everything.
func (rd *Reader) Check(tx *storage.Tx) error {
	relatives := rd.families.In(tx).NewCensus(func(queue uint64) bool { return rd.queues.number(queue) != nil })
	tags := rd.handles.NewCensus()
	for _, q := range rd.queues.all {
		c := &census{queue: q, tx: tx, families: relatives, groups: q.groups.NewCensus(tx), keys: q.keys.NewCensus(tx)}
		for j := range rd.leases.all() {
			if q.has(j) {
				if err := c.count(Record{Job: j}); err != nil {
					return err
				}
			}
		}
		if err := errors.Join(q.records.check(tx, tags, c.count), c.compare()); err != nil {
			return fmt.Errorf("queue %s: %w", q.name, err)
		}
	}
	return errors.Join(relatives.Compare(), tags.Compare(tx, &rd.queues), Outboxes{Tx: tx}.Check())
}

// census shows each job of a queue to each part, which computes anew what it should have.
type census struct {
	queue *queueState
	tx    *storage.Tx

	gauges        Gauges
	steps, trails buckets.Expected
	retention     retentionCensus
	groups        *groups.Census
	keys          *keys.Census
	families      *families.Census // of all queues
	laravel       laravel.Census
	pauses        pauses.Census
}

func (c *census) count(r Record) error {
	q := c.queue
	*c.gauges.of(r.State)++
	q.retention.count(&c.retention, r)
	err := errors.Join(q.steps(c.tx, r.Job).expect(&c.steps, c.families), c.countChild(r))
	if r.trailWeight > 0 {
		c.gauges.Trails++
		err = errors.Join(err, q.trails(c.tx).expect(&c.trails, r.Job))
	}

	switch {
	case r.State == IsFailed:
		j, isLaravels := r.asLaravel()
		return errors.Join(err, c.laravel.Count(c.tx, &q.laravel, j, isLaravels), c.keys.CountFailed(r.asFailed(r.key)))
	case r.keyTrace != keys.Trace{}:
		return fmt.Errorf("%w: job %s has not failed, but its key says so", ErrInconsistent, r.ID)
	case r.State == IsCompleted:
		return err
	}
	c.gauges.Bytes += r.bytes()
	if slot, ok := r.pauseSlot(); ok {
		c.pauses[slot]++
	}
	if r.Predecessor.Seq != 0 {
		c.keys.CountSuccessor(r.ID, r.isAside())
	}
	return errors.Join(err, c.countInGroup(r), c.keys.Count(r.ID, r.Options()))
}

func (c *census) countChild(r Record) error {
	switch {
	case r.recalled && (!r.Stopping || r.Kept.Count == 0):
		return fmt.Errorf("%w: job %s is recalled, but does not stop or has no step", ErrInconsistent, r.ID)
	case c.queue.retention.isSpared(r):
		return c.countSpared(r.Job)
	case r.IsChild() && !r.State.Ended():
		return c.families.CountChild(r.asRelative(), c.queue.name, r.Stopping, r.recalled)
	}
	return nil
}

// countSpared expects a family, whose end will let the job go.
func (c *census) countSpared(j *Job) error {
	f, _, err := c.queue.families.In(c.tx).ChildOf(j.asRelative())
	if err == nil && f == nil {
		return fmt.Errorf("%w: job %s is spared, and is no child", ErrInconsistent, j.ID)
	}
	return err
}

// countInGroup is for a job that waits or runs.
func (c *census) countInGroup(r Record) error {
	if m, ok := r.asMember(r.key); ok {
		return c.groups.Count(m)
	}
	if r.State == IsReserved && r.Group() != "" {
		return c.groups.CountReserved(r.Group())
	}
	return nil
}

// compare must come after all jobs.
func (c *census) compare() error {
	q := c.queue
	c.gauges.IdempotencyKeys = q.gauges.IdempotencyKeys // package keys checks it
	if c.gauges != q.gauges {
		return fmt.Errorf("%w: it holds %+v and says %+v", ErrInconsistent, c.gauges, q.gauges)
	}
	return errors.Join(c.groups.Compare(), c.keys.Compare(), q.retention.check(c.tx, &c.retention),
		compareSteps(c.tx, &q.buckets, &c.steps), q.trails(c.tx).compare(&c.trails),
		c.laravel.Compare(c.tx, &q.laravel), c.pauses.Compare(&q.pauses))
}
