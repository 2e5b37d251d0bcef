package queue

import (
	"time"

	"pogod/storage"
)

// Stats holds the statistics of a queue.
type Stats struct {
	Name            string
	Declared        bool // it accepts pushes
	Paused          bool // nothing is reserved from it
	Gauges          Gauges
	Counters        Counters
	MaxPayloadBytes uint64
	OldestPending   time.Time // earliest push time among the first jobs of each priority; zero: none is ready

	Limits     Limits // in force
	Configured Limits // without the override
	Groups     uint64 // that have jobs, a hold, or a rate that has not recovered
	WaitsFor   Wait   // set by the reads of Client

	PausedUntil, HeldUntil, OverrideUntil int64 // unix milliseconds; 0: there is no such end
}

// Stats returns the statistics of one queue, or zeros for an unknown queue. tx is the transaction
// that the state was last applied to, or a view.
func (s *State) Stats(tx *storage.Tx, name string) (Stats, error) {
	if q := s.queues.byName[name]; q != nil {
		return q.stats(tx)
	}
	return Stats{Name: name}, nil
}

// StatsOf lists those of these queues that are declared or hold a job, without the queues of runs.
func (s *State) StatsOf(tx *storage.Tx, names []string) ([]Stats, error) {
	all := make([]Stats, 0, len(names))
	for _, name := range names {
		q := s.queues.byName[name]
		if q == nil || (!q.declared && q.jobs() == 0) || holdsRuns(name) {
			continue
		}
		st, err := q.stats(tx)
		if err != nil {
			return nil, err
		}
		all = append(all, st)
	}
	return all, nil
}

func (q *queueState) stats(tx *storage.Tx) (Stats, error) {
	st := Stats{Name: q.name, Gauges: q.gauges, Counters: q.counters}
	q.describe(&st)

	// Check the first job of each priority, so that a starved low priority shows up.
	err := q.firstOfEachLane(tx, func(r record) {
		if pushed := time.UnixMilli(r.ID.Millis); st.OldestPending.IsZero() || pushed.Before(st.OldestPending) {
			st.OldestPending = pushed
		}
	})
	return st, err
}

// describe sets the statistics that can change while no job moves, but for WaitsFor.
func (q *queueState) describe(st *Stats) {
	st.Declared = q.declared
	st.Paused = q.paused
	st.MaxPayloadBytes = q.def.MaxPayloadBytes
	st.Limits = q.limits
	st.Configured = q.def.Limits
	st.Groups = q.groups.count

	b, at := &q.throttle, q.set.clusterTime
	st.PausedUntil = at(b.pausedUntil)
	st.HeldUntil = at(b.heldUntil)
	st.OverrideUntil = at(b.overrideUntil)
}

// DefinitionsHash returns the hash that the last Define carried.
func (s *State) DefinitionsHash() string { return s.defHash }

// NextDue returns when a Tick is wanted next, in unix milliseconds of cluster time:
// a lower bound, 0 for at once, math.MaxInt64 for never.
func (s *State) NextDue() int64 {
	if s.orphans || len(s.deadLetters) > 0 {
		return 0
	}
	return min(s.firstDeadline, s.queues.next())
}

func (j *Job) delivery() Delivery {
	return Delivery{
		Queue: j.queue.name, Job: j.ID, Lease: j.Lease, Worker: j.Worker, Payload: j.Payload, Name: j.Name(),
		Group: j.Group(), Attempts: j.Attempts, ReservedAt: j.ReservedAt, Timeout: j.timeout(),
		Crashes: j.Crashes, MaxCrashes: j.maxCrashes(), Stopping: j.Stopping, Unfinished: j.unfinished(),
		Last: j.maxAttempts() > 0 && j.Spent() >= j.maxAttempts(), Retried: j.FirstID() != j.ID,
		Backoff: time.Duration(j.backoff()) * time.Millisecond,
	}
}
