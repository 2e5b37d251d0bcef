package queue

import (
	"iter"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/groups"
	"pogod/storage"
)

// What a search takes from the state under its lock, so that it can go on in a read transaction without that lock.

// Summary is a copy of what a search needs to know of a queue.
type Summary struct {
	Number      uint32
	Name        string
	Gauges      Gauges
	MaxAttempts uint64
	LastFailed  uint64 // no failed job has a later place; 0: not known

	FailedTotal   uint64 // jobs that have ever failed
	FailedRemoved uint64 // failed jobs that were deleted or retried on request
}

func (q *queueState) summary() Summary {
	return Summary{
		Number: q.id, Name: q.name, Gauges: q.gauges, MaxAttempts: q.def.MaxAttempts,
		LastFailed:  q.records.lastFailedPlace(),
		FailedTotal: q.counters.FailedTotal, FailedRemoved: q.counters.Purged + q.counters.Retried,
	}
}

// Summaries lists all queues in the order of their numbers.
func (rd *Reader) Summaries() iter.Seq[Summary] {
	return func(yield func(Summary) bool) {
		for _, q := range rd.queues.all {
			if !yield(q.summary()) {
				return
			}
		}
	}
}

// StoredSummary reads a queue as a read transaction has it. It returns nil if that has no such queue.
func StoredSummary(tx *storage.Tx, number uint32) (*Summary, error) {
	v, err := queuesBucket.Get(tx, buckets.QueueKey(number))
	if v == nil {
		return nil, err
	}

	q, err := decodeQueueState(v)
	if err != nil {
		return nil, err
	}
	q.id = number
	return new(q.summary()), nil
}

// Find looks for a job that is not reserved. The record has no Job if the queue has none with that id.
func (m *Summary) Find(tx *storage.Tx, id command.JobID) (Record, error) {
	rs := newRecords(new(buckets.Of(m.Number, m.Name)), &m.Gauges, nil, nil)
	return rs.find(tx, id, recordStates...)
}

// Newest returns the id of the queue's job that has replaced the one with an id, or else that id itself.
func (m *Summary) Newest(tx *storage.Tx, id command.JobID) (command.JobID, error) {
	return trails{new(buckets.Of(m.Number, m.Name)), &m.Gauges.Trails, tx}.newest(id)
}

// GroupStats holds the statistics of a group.
type GroupStats struct {
	Name      string
	Ready     uint64
	Reserved  uint64
	HeldUntil int64 // unix milliseconds; 0: it is not held
	WaitsFor  Wait  // only a reason of the group's own
}

// GroupReader reads the groups of one queue in a read transaction.
type GroupReader struct{ lister groups.Lister }

// Groups returns a reader of a queue's groups, or nil if it has none. It fails with ErrUnknownQueue.
func (rd *Reader) Groups(queue string) (*GroupReader, error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return nil, rd.Table().Unknown(queue)
	}
	if q.groups.Count() == 0 {
		return nil, nil
	}
	return &GroupReader{q.groups.Lister()}, nil
}

// Each calls f for the groups that have jobs or a hold at a cluster time, until f fails.
func (r *GroupReader) Each(tx *storage.Tx, now int64, f func(GroupStats) error) error {
	return r.lister.Each(tx, now, func(g groups.Stats) error {
		return f(GroupStats{g.Name, g.Ready, g.Reserved, g.HeldUntil, waitFor(g.Obstacle)})
	})
}
