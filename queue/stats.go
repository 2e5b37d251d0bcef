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
	WaitingSince    time.Time // since when the job that has waited longest has been ready; zero likewise

	KeepsCompleted bool

	VisibilityTimeout time.Duration

	CompletedSince int64 // unix milliseconds; no job that completed later was dropped. 0: none ever was

	Limits     Limits // in force
	Configured Limits // without the override
	Groups     uint64 // that have jobs, a hold, or a rate that has not recovered
	WaitsFor   Wait   // set by AddWaits and Refresh

	NamePauses []NamePause

	PausedUntil, HeldUntil, OverrideUntil int64 // unix milliseconds; 0: there is no such end
}

// Stats returns the statistics of one queue, or zeros for an unknown queue. tx is the transaction
// that the state was last applied to, or a read transaction.
func (rd *Reader) Stats(tx *storage.Tx, name string) (Stats, error) {
	if q := rd.queues.byName[name]; q != nil {
		return q.stats(tx)
	}
	return Stats{Name: name}, nil
}

// StatsOf lists those of these queues that are declared or hold a job, without the queues of runs.
func (rd *Reader) StatsOf(tx *storage.Tx, names []string) ([]Stats, error) {
	all := make([]Stats, 0, len(names))
	for _, name := range names {
		q := rd.listed(name)
		if q == nil {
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

// listed returns a queue if the list of all queues has it, and otherwise nil.
func (rd *Reader) listed(name string) *queueState {
	q := rd.queues.byName[name]
	if q == nil || (!q.declared && q.gauges.jobs() == 0) || HoldsRuns(name) {
		return nil
	}
	return q
}

// Counters returns the counters of a queue, or zeros for an unknown queue.
func (rd *Reader) Counters(name string) Counters {
	if q := rd.queues.byName[name]; q != nil {
		return q.counters
	}
	return Counters{}
}

// CachedStats holds the statistics of a queue for somebody who reads them again and again.
type CachedStats struct {
	Stats
	of *queueState // only compared: a queue that was removed or restored has a new one
}

// Refresh brings c up to date, and reports whether StatsOf would list the queue. It reads the data file only if a job
// has moved: whenever one enters or leaves a state, a gauge or a counter changes.
func (rd *Reader) Refresh(tx *storage.Tx, c *CachedStats, name string, now int64) (listed bool, err error) {
	q := rd.listed(name)
	if q == nil {
		return false, nil
	}

	if c.of != q || c.Gauges != q.gauges || c.Counters != q.counters {
		st, err := q.stats(tx)
		if err != nil {
			return false, err
		}
		*c = CachedStats{st, q}
	}
	q.describe(&c.Stats)
	c.WaitsFor = q.limiter.waitsFor(now)
	return true, nil
}

func (q *queueState) stats(tx *storage.Tx) (Stats, error) {
	st := Stats{Name: q.name, Gauges: q.gauges, Counters: q.counters}
	q.describe(&st)

	// Check the first job of each priority, so that a starved low priority shows up.
	err := q.records.frontOfEachLane(tx, q.groups.Ready() > 0, func(r Record, ahead int) {
		if ahead == 0 {
			st.OldestPending = earliest(st.OldestPending, r.ID.Millis)
		}
		st.WaitingSince = earliest(st.WaitingSince, r.ReadySince())
	})
	if err != nil {
		return st, err
	}

	st.CompletedSince, err = q.retention.completedSince(tx, &q.counters)
	return st, err
}

// earliest returns the earlier of two times, or the second if the first is zero.
func earliest(known time.Time, millis int64) time.Time {
	if at := time.UnixMilli(millis); known.IsZero() || at.Before(known) {
		return at
	}
	return known
}

// describe sets the statistics that can change while no job moves, but for WaitsFor.
func (q *queueState) describe(st *Stats) {
	st.Declared = q.declared
	st.MaxPayloadBytes = q.def.MaxPayloadBytes
	st.KeepsCompleted = q.def.MaxCompleted > 0
	st.VisibilityTimeout = q.def.VisibilityTimeout
	st.Groups = q.groups.Count()
	st.NamePauses = q.pauses.Stats()
	q.limiter.describe(st)
}

// AddWaits sets WaitsFor in statistics that were just read.
func (rd *Reader) AddWaits(all []Stats, now int64) {
	for i := range all {
		if q := rd.queues.byName[all[i].Name]; q != nil {
			all[i].WaitsFor = q.limiter.waitsFor(now)
		}
	}
}
