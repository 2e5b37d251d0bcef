package faults_test

import (
	"context"
	"time"

	"pogod/cluster_test/harness"
)

// In a gray failure, a node neither works as it should nor stops.

var grayKinds = []strikeKind{
	{harness.FaultThrottle, 1, 20 * time.Second, 3 * time.Minute},
	{harness.FaultStall, 3, time.Second, 9 * time.Second},
	{harness.FaultHang, 1, 9 * time.Second, 15 * time.Second},
	{harness.FaultStarve, 2, 2 * time.Second, 30 * time.Second},
	{harness.FaultLink, 2, 2 * time.Second, 30 * time.Second},
}

// moreThrottles returns the faults that slow down none, one or both of the other voters' disks together with the first.
func moreThrottles(first strike) (more []strike) {
	for i := range throttledBeside(first) {
		s := first
		s.leader = !first.leader && i == 1
		more = append(more, s)
	}
	return more
}

func throttledBeside(s strike) int { return s.pick / 12 % voters }

// strikeGray begins such a fault, and returns what ends it.
func (s *siege) strikeGray(ctx context.Context, o *ongoing) (end func()) {
	disk, degree := s.disks[o.node], o.pick/12 // the rest of pick has chosen the node
	switch o.kind {
	case harness.FaultStarve:
		return s.c.Nodes[o.node].Starve(ctx, time.Duration(5+degree%20)*time.Millisecond)
	case harness.FaultLink:
		return s.c.LAN.Throttle(o.node, 8+degree%25)
	case harness.FaultStall, harness.FaultHang:
		disk.Strike(harness.Stall(time.Until(o.until)))
	default:
		delay := time.Duration(50+degree%451) * time.Millisecond
		if throttledBeside(o.strike) == 0 { // one disk may be slower than a cluster can work with
			delay *= 3
		}
		disk.Strike(harness.DiskFault{Delay: delay})
	}
	return disk.Heal
}
