package disk

import (
	"slices"
	"sync"
	"time"
)

// StallsAfter is how long a leader may wait for one write. The others then have the time for an election before their
// sessions are overdue.
const StallsAfter = 2 * time.Second

// slowPending is the age from which one write alone makes a disk count as slow.
const slowPending = 10 * time.Second

// Latency says how quick a node's disk is now.
type Latency struct {
	Sync        time.Duration // see SyncTime
	Pending     time.Duration // see Pending.Age
	LastLong    time.Duration // see Pending.LastLong
	LargeAppend time.Duration // see LargeAppends.Longest
	SlowMedian  time.Duration // SyncStats.Median while the disk counts as slow, otherwise 0

	// Other nodes are not told these:
	Allowance  time.Duration // see LargeAppends.Allowance
	InARow     time.Duration // see Pending.InARow; of the log
	WroteLarge bool          // one of those two was a large append
}

// Worst returns how long the next write may have to wait.
func (l Latency) Worst() time.Duration { return max(l.Sync, l.Pending) }

// Slow returns the time of a sync if the disk counts as slow, otherwise 0. The worst disks end too few syncs for a
// median.
func (l Latency) Slow() time.Duration {
	if l.Sync >= StallsAfter || l.Pending >= slowPending {
		return l.Worst()
	}
	return l.SlowMedian
}

// SyncTime is the median of the last three syncs. It follows a change much sooner than SyncStats does, and still
// ignores a single stall. It does not expire, because a node without a leader syncs nothing.
type SyncTime struct {
	mu   sync.Mutex // guards last
	last [3]time.Duration
}

// Add notes a sync.
func (s *SyncTime) Add(took time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last == [3]time.Duration{} { // after a start, an election may follow the first sync
		s.last[2] = took
	}
	s.last = [3]time.Duration{s.last[1], s.last[2], took}
}

// Get returns 0 before the first sync.
func (s *SyncTime) Get() time.Duration {
	s.mu.Lock()
	last := s.last
	s.mu.Unlock()
	slices.Sort(last[:])
	return last[1]
}
