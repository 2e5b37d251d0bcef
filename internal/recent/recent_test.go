package recent

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// counting is a cache whose values say which build has made them.
type counting struct {
	Cache[int, int]
	builds int
}

func (c *counting) get(key int, version uint64) int {
	n, _ := c.Get(context.Background(), key, version, func() (int, time.Duration, error) {
		c.builds++
		time.Sleep(time.Millisecond)
		return c.builds, time.Second, nil
	})
	return n
}

func TestAskersShareAValueUntilItIsOld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c counting
		var askers sync.WaitGroup
		for range 50 {
			askers.Go(func() { c.get(0, 1) })
		}
		askers.Wait()

		for _, step := range []struct {
			why     string
			after   time.Duration
			version uint64
			want    int
		}{
			{"it is recent", 999 * time.Millisecond, 1, 1},
			{"it has expired", time.Millisecond, 1, 2},
			{"something has changed", 0, 2, 3},
			{"this asker came before the change", 0, 1, 3},
		} {
			time.Sleep(step.after)
			if got := c.get(0, step.version); got != step.want {
				t.Errorf("%s: the value of build %d, want %d", step.why, got, step.want)
			}
		}
	})
}

func TestOneKeyThatIsUsedOutlivesManyThatAreNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c counting
		for key := range 3 * most {
			if got := c.get(-1, 0); got != 1 {
				t.Fatalf("after %d other keys it was built again", key)
			}
			c.get(key, 0)
		}
		if c.entries.Len() != most {
			t.Errorf("%d keys are held", c.entries.Len())
		}
	})
}

func TestABuildThatHangsAndFailsHoldsNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c counting
		go func() { // ended by its sleep
			_, _ = c.Get(t.Context(), 0, 0, func() (int, time.Duration, error) {
				time.Sleep(time.Minute)
				return -1, time.Hour, errors.New("broken")
			})
		}()
		synctest.Wait()

		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := c.Get(ctx, 0, 0, nil); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("an asker that cannot wait got %v", err)
		}
		if got := c.get(0, 0); got != 1 {
			t.Errorf("after the failure the value is %d", got)
		}
	})
}
