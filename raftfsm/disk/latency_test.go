package disk

import (
	"testing"
	"time"

	"pogod/internal/clock"
)

func TestSyncTimeFollowsTwoSyncsAndIgnoresOne(t *testing.T) {
	t.Parallel()
	var s SyncTime
	for i, c := range []struct{ took, want time.Duration }{
		{3, 3}, {3, 3}, {8000, 3}, {3, 3}, {3, 3}, {500, 3}, {500, 500}, {3, 500}, {3, 3},
	} {
		s.Add(c.took)
		if got := s.Get(); got != c.want {
			t.Errorf("after sync %d: %d, want %d", i, got, c.want)
		}
	}
}

func TestTheAgeIsThatOfThePresentWrite(t *testing.T) {
	t.Parallel()
	now := clock.NewFake(time.UnixMilli(1))
	d := Pending{clock: now}
	for _, c := range []struct{ after, took, inARow, lastLong time.Duration }{
		{time.Hour, longWrite / 2, 0, 0},
		{0, longWrite, 0, 0},
		{0, time.Millisecond, 0, longWrite},
		{inARowWithin / 2, 3 * longWrite, 4 * longWrite, longWrite},
		{2 * inARowWithin, longWrite, 0, 3 * longWrite},
		{recently, longWrite, 0, 0},
	} {
		now.Advance(c.after)
		_ = d.Do(func() error {
			now.Advance(c.took)
			if d.Age() != c.took || d.InARow() != c.inARow || d.LastLong() != c.lastLong {
				t.Errorf("%+v: %s, %s, %s", c, d.Age(), d.InARow(), d.LastLong())
			}
			return nil
		})
		if d.Age() != 0 || d.InARow() != 0 {
			t.Error("an idle disk has a write")
		}
	}
}

func TestTheWorstDisksAreSlowWithoutAMedian(t *testing.T) {
	t.Parallel()
	for l, want := range map[Latency]time.Duration{
		{Sync: time.Millisecond, Pending: 3 * time.Second}: 0,
		{Sync: time.Millisecond, Pending: time.Minute}:     time.Minute,
		{Sync: 6 * time.Second}:                            6 * time.Second,
		{Sync: time.Second, SlowMedian: SlowSync}:          SlowSync,
	} {
		if l.Slow() != want {
			t.Errorf("%+v: %s", l, l.Slow())
		}
	}
}

func TestAQuickLargeAppendIsNoPartOfARow(t *testing.T) {
	t.Parallel()
	now := clock.NewFake(time.UnixMilli(1))
	l := LargeAppends{Clock: now}
	_ = l.Time(largeFrom, func() error {
		now.Advance(time.Millisecond)
		return nil
	})
	if l.RanWithin(StallsAfter) {
		t.Error("it would excuse the slow writes after it")
	}
}

func TestALongLargeAppendIsRemembered(t *testing.T) {
	t.Parallel()
	now := clock.NewFake(time.UnixMilli(1))
	l := LargeAppends{Clock: now}
	for _, c := range []struct {
		bytes      int
		took, want time.Duration
	}{
		{100, 8 * time.Second, 0},
		{largeFrom, 4 * time.Second, 4 * time.Second},
		{largeFrom, time.Second, 4 * time.Second},
		{100, rememberedFor, 0},
	} {
		_ = l.Time(c.bytes, func() error {
			if (l.Allowance() == time.Second) != (c.bytes == largeFrom) {
				t.Errorf("%+v is mistaken", c)
			}
			now.Advance(c.took)
			return nil
		})
		if got := l.Longest(); got != c.want || l.Allowance() != 0 || l.RanWithin(0) != (c.bytes == largeFrom) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
