package memory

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

func TestSoftLimitStaysAboveWhatIsNeeded(t *testing.T) {
	for _, mib := range [][3]int64{{256, 8, 32}, {512, 80, 112}, {512, 400, 496}, {16384, 10, 1024}} {
		if got := softLimit(mib[0]<<20, mib[1]<<20, 1<<40) >> 20; got != mib[2] {
			t.Error(mib, got)
		}
	}
}

func TestGarbageGetsLessRoomWhenMemoryIsShort(t *testing.T) {
	for most, want := range map[int64]int64{200: 148, 140: 140, 100: 128} {
		if got := softLimit(256<<20, 120<<20, most<<20) >> 20; got != want {
			t.Error(most, got)
		}
	}
}
