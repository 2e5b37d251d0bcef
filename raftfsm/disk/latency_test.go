package disk

import (
	"testing"
	"time"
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

func TestALongWriteIsRememberedBeyondAShorterOne(t *testing.T) {
	t.Parallel()
	var d Pending
	for _, c := range []struct{ seconds, bytes, want int }{{300, 400 * leastRate, 0}, {300, 0, 300}, {100, 0, 300}} {
		_ = d.Do(func() error {
			d.since.Add(-int64(c.seconds) * int64(time.Second))
			d.Allow(c.bytes)
			return nil
		})
		if got := d.LastLong().Truncate(10 * time.Second); got != time.Duration(c.want)*time.Second {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
