package queue

import (
	"cmp"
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
		Number: q.id, Name: q.name, Gauges: q.gauges, MaxAttempts: q.def.MaxAttempts, LastFailed: q.lastFailed,
		FailedTotal: q.counters.FailedTotal, FailedRemoved: q.counters.Purged + q.counters.Retried,
	}
}

// Summaries lists all queues in the order of their numbers.
func (s *State) Summaries() iter.Seq[Summary] {
	return func(yield func(Summary) bool) {
		for _, q := range s.queues.all {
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
	q := queueState{buckets: buckets.Of(m.Number, m.Name), gauges: m.Gauges} // the state's own may be used only under its lock
	return q.find(tx, id, recordStates...)
}

// ReservedJobs returns copies of the reserved jobs that are wanted, in no order. wanted gets the state's own
// job, and must not keep it. Large payloads are shelved.
func (s *State) ReservedJobs(wanted func(*Job) bool) (jobs []*Job) {
	for j := range s.leases.all() {
		if wanted(j) {
			jobs = append(jobs, j.copyReserved())
		}
	}
	return jobs
}

// ReservedJob returns a copy of a reserved job, or nil. A large payload is shelved.
func (s *State) ReservedJob(id command.JobID) *Job {
	if j := s.leases.find(id); j != nil {
		return j.copyReserved()
	}
	return nil
}

// Job returns a copy of one job, in whichever state. A large payload is shelved: Follow returns that too. It fails with
// ErrUnknownQueue or ErrNoJob.
func (s *State) Job(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, error) {
	j, err := s.borrow(tx, queue, id, now)
	if err != nil {
		return nil, err
	}
	j.shelve()
	return j.Detached(), nil
}

// borrow is Job, but the payload stays where it is.
func (s *State) borrow(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil, s.Table().Unknown(queue)
	}
	r, err := s.lookUp(tx, q, id)
	if r.Job == nil {
		return nil, cmp.Or(err, ErrNoJob)
	}

	j := *r.Job
	j.WaitsFor, err = q.jobWaitsFor(tx, &j, now)
	return &j, err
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
func (s *State) Groups(queue string) (*GroupReader, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil, s.Table().Unknown(queue)
	}
	if q.groups.Count() == 0 {
		return nil, nil
	}
	return &GroupReader{q.groups.Lister()}, nil
}

// Each calls f for the groups that have jobs or a hold at a cluster time, until f fails.
func (r *GroupReader) Each(tx *storage.Tx, now int64, f func(GroupStats) error) error {
	return r.lister.Each(tx, now, func(g groups.Stats) error {
		return f(GroupStats{g.Name, g.Ready, g.Reserved, g.HeldUntil, groupWaits[g.Obstacle]})
	})
}

// WithPayload returns a whole copy of a reserved job. It fails with ErrNotHeld if that has lost its lease since.
func (s *State) WithPayload(tx *storage.Tx, shelved *Job) (*Job, error) {
	j, err := s.leases.held(shelved.ID, shelved.Lease)
	if err != nil {
		return nil, err
	}
	return j.copyWhole(tx)
}

// PayloadOf returns a copy of a delivery's payload. It fails with ErrNotHeld.
func (s *State) PayloadOf(tx *storage.Tx, d *Delivery) (string, error) {
	j, err := s.leases.held(d.Job, d.Lease)
	if err != nil {
		return "", err
	}
	payload, err := j.readPayload(tx)
	return string(payload), err
}

// Reserved appends the deliveries of a session to buf, oldest lease first.
func (s *State) Reserved(buf []Delivery, session uint64) []Delivery {
	return s.leases.ofSession(buf, session)
}
