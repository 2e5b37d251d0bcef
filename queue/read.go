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
		if q == nil || !q.declared && q.jobs() == 0 || holdsRuns(name) {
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
	st := Stats{
		Name: q.name, Declared: q.declared, Paused: q.paused, Gauges: q.gauges, Counters: q.counters,
		MaxPayloadBytes: q.def.MaxPayloadBytes,
	}

	// Check the first job of each priority, so that a starved low priority shows up.
	for from := []byte{0}; from != nil; {
		var next []byte
		err := q.scan(tx, IsReady, from, func(r record) bool {
			if pushed := time.UnixMilli(r.ID.Millis); st.OldestPending.IsZero() || pushed.Before(st.OldestPending) {
				st.OldestPending = pushed
			}
			next = []byte{r.key[0] + 1}
			return false
		})
		if err != nil {
			return st, err
		}
		from = next
	}
	return st, nil
}

// DefinitionsHash returns the hash that the last Define carried.
func (s *State) DefinitionsHash() string { return s.defHash }

// NextDue returns when a Tick is wanted next, in unix milliseconds of cluster time:
// a lower bound, 0 for at once, math.MaxInt64 for never.
func (s *State) NextDue() int64 {
	if s.orphans {
		return 0
	}
	return min(s.firstDeadline, s.queues.next())
}

func (j *Job) delivery() Delivery {
	return Delivery{
		Queue: j.queue.name, Job: j.ID, Lease: j.Lease, Worker: j.Worker, Payload: j.Payload, Name: j.Name(),
		Attempts: j.Attempts, ReservedAt: j.ReservedAt, Timeout: j.timeout(),
		Crashes: j.Crashes, MaxCrashes: j.maxCrashes(), Stopping: j.Stopping,
		Last: j.maxAttempts() > 0 && j.Spent() >= j.maxAttempts(), Retried: j.FirstID() != j.ID,
	}
}
