package faults_test

import (
	"context"
	"math/rand/v2"
	"time"

	"pogod/cluster_test/harness"
)

// In a gray failure, a node neither works as it should nor stops.

var grayKinds = []strikeKind{
	{harness.FaultThrottle, 1, 20 * time.Second, 3 * time.Minute},
	{harness.FaultStall, 4, time.Second, 15 * time.Second},
	{harness.FaultStarve, 2, 2 * time.Second, 30 * time.Second},
	{harness.FaultLink, 2, 2 * time.Second, 30 * time.Second},
}

// moreThrottles returns the faults that slow down none, one or both of the other voters' disks together with the first.
func moreThrottles(r *rand.Rand, first strike) (more []strike) {
	for i := range r.IntN(voters) {
		s := first
		s.leader = !first.leader && i == 1
		more = append(more, s)
	}
	return more
}

// strikeGray begins such a fault, and returns what ends it.
func (s *siege) strikeGray(ctx context.Context, o *ongoing) (end func()) {
	disk, degree := s.disks[o.node], o.pick/12 // the rest of pick has chosen the node
	switch o.kind {
	case harness.FaultStarve:
		return s.c.Nodes[o.node].Starve(ctx, time.Duration(5+degree%20)*time.Millisecond)
	case harness.FaultLink:
		return s.c.LAN.Throttle(o.node, 8+degree%25)
	case harness.FaultStall:
		disk.Strike(harness.Stall(time.Until(o.until)))
	default:
		disk.Strike(harness.DiskFault{Delay: time.Duration(50+degree%451) * time.Millisecond})
	}
	return disk.Heal
}
