package node

import "testing"

func TestOnlyASmallBusyHeapGetsMoreRoom(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		allocatedMiB, liveMiB uint64
		want                  int
	}{{0, 0, 100}, {20, 8, 100}, {64, 8, 200}, {4000, 8, 400}, {4000, 0, 800}, {4000, 500, 100}} {
		if got := growthPercent(c.allocatedMiB<<20, c.liveMiB<<20); got != c.want {
			t.Errorf("%+v: %d", c, got)
		}
	}
}
