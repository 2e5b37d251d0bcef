package groups

import (
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Stats holds the statistics of a group.
type Stats struct {
	Name      string
	Ready     uint64
	Reserved  uint64
	HeldUntil int64 // cluster time; 0: it is not held
	Obstacle  Obstacle
}

// Lister reads the groups of one queue in a read transaction. It shares no memory with the Set.
type Lister struct {
	buckets buckets.Set
	limits  Limits
	moved   int64
}

// Lister returns one with the present limits.
func (s *Set) Lister() Lister { return Lister{s.buckets.Copy(), s.limits, s.timeline.Moved()} }

// Each calls f for the groups that have jobs or a hold at a cluster time, until f fails.
func (l *Lister) Each(tx *storage.Tx, now int64, f func(Stats) error) error {
	steady := now - l.moved
	return l.buckets.Walk(tx, recordsBucket, nil, func(k, v []byte) (bool, error) {
		g, err := decodeGroup(k, v)
		if err != nil || (g.empty() && g.heldUntil <= steady) {
			return true, err
		}

		st := Stats{Name: g.name, Ready: g.ready, Reserved: g.reserved, Obstacle: g.obstacle(&l.limits, steady)}
		if g.heldUntil > steady {
			st.HeldUntil = g.heldUntil + l.moved
		}
		return true, f(st)
	})
}
