package disk

import (
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
)

// A disk is slow when the median of its last syncs reaches SlowSync. It is fast again when the
// median is below half of that, or when there was no sync within recently.
const (
	SlowSync = 100 * time.Millisecond
	recently = 30 * time.Second
	kept     = 16 // how many of the last syncs are kept
	judged   = 5  // how many are needed to call the disk slow
)

// Bounds of the histogram's buckets.
var Bounds = [...]time.Duration{
	500 * time.Microsecond, time.Millisecond, 2 * time.Millisecond, 5 * time.Millisecond, 10 * time.Millisecond,
	20 * time.Millisecond, 50 * time.Millisecond, 100 * time.Millisecond, 200 * time.Millisecond,
	500 * time.Millisecond, time.Second, 2 * time.Second, 5 * time.Second,
}

// Syncs tracks how long the syncs of a file take. Pushes wait for the syncs of the log.
type Syncs struct {
	Latest SyncTime

	clock clock.Clock

	mu    sync.Mutex // guards the rest; not held across a sync
	total SyncStats  // only Count, Sum, Buckets and Slow are set
	last  []timed    // at most kept, the oldest first
}

// timed is one sync.
type timed struct{ end, took time.Duration }

// NewSyncs returns empty statistics.
func NewSyncs(c clock.Clock) *Syncs { return &Syncs{clock: c} }

// Time calls a sync, and counts it if it succeeds.
func (s *Syncs) Time(sync func() error) error {
	begin := s.clock.Mono()
	if err := sync(); err != nil {
		return err
	}
	end := s.clock.Mono()
	took := end - begin
	s.Latest.Add(took)

	s.mu.Lock()
	defer s.mu.Unlock()
	s.total.Count++
	s.total.Sum += took
	for i, b := range Bounds {
		if took <= b {
			s.total.Buckets[i]++
		}
	}

	if len(s.last) == kept {
		s.last = slices.Delete(s.last, 0, 1)
	}
	s.last = append(s.last, timed{end, took})
	return nil
}

// SyncStats holds the statistics of syncs.
type SyncStats struct {
	Count   uint64              // since the start of the process
	Sum     time.Duration       // their total duration
	Buckets [len(Bounds)]uint64 // how many took no longer than each of Bounds
	Recent  int                 // how many of the last 16 were in the last 30 s
	Median  time.Duration       // of the recent syncs; 0 if there were none
	Longest time.Duration       // of the recent syncs
	Slow    bool                // the median reached SlowSync, and is not yet below half of it
}

// Stats returns the current statistics.
func (s *Syncs) Stats() SyncStats {
	now := s.clock.Mono()
	s.mu.Lock()
	defer s.mu.Unlock()

	t := s.total
	var took []time.Duration
	for _, x := range s.last {
		if now-x.end <= recently {
			took = append(took, x.took)
		}
	}
	slices.Sort(took)
	if t.Recent = len(took); t.Recent > 0 {
		t.Median, t.Longest = took[t.Recent/2], took[t.Recent-1]
	}

	limit := SlowSync
	if t.Slow {
		limit /= 2
	}
	t.Slow = t.Median >= limit && (t.Slow || t.Recent >= judged)
	s.total.Slow = t.Slow
	return t
}
