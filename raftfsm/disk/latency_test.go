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
	var d Pending
	for range 2 {
		began := time.Now()
		_ = d.Do(func() error {
			time.Sleep(5 * time.Millisecond)
			if age := d.Age(); age < 5*time.Millisecond || age > time.Since(began) {
				t.Error(age)
			}
			return nil
		})
		if d.Age() != 0 {
			t.Error("an idle disk has a write")
		}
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
		if got := l.Longest(); got != c.want || l.Allowance() != 0 {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
