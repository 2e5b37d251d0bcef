package history

import (
	"math"
	"slices"
	"testing"
	"time"

	"pogod/queue"
)

func TestTrends(t *testing.T) {
	t.Parallel()
	type phase struct{ seconds, in, done int } // jobs a second; a negative in deletes them
	unknown, burst := math.Inf(1), phase{1, 10_000, 0}
	for name, c := range map[string]struct {
		phases []phase
		rate   float64
	}{
		"too short":             {[]phase{burst, {12, 0, 10}}, unknown},
		"a burst":               {[]phase{burst, {25, 0, 10}}, -10},
		"the net rate":          {[]phase{burst, {400, 6, 10}}, -4},
		"a burst on a busy day": {[]phase{{1, 90, 0}, {60, 9, 10}, burst, {30, 0, 10}}, -10},
		"after a pause":         {[]phase{burst, {100, 0, 0}, {30, 0, 10}}, -10},
		"growth":                {[]phase{{100, 15, 10}}, 5},
		"growth in bursts":      {slices.Repeat([]phase{{1, 900, 5}, {59, 0, 5}}, 10), 8.5},
		"a dip before the peak": {[]phase{{1, 2000, 0}, {20, 5, 10}, {100, 100, 10}, {30, 0, 100}}, -100},
		"a second burst":        {[]phase{{1, 5000, 0}, {40, 0, 50}, burst, {30, 0, 50}}, -50},
		"bursts have ended":     {append(slices.Repeat([]phase{{1, 900, 5}, {59, 0, 5}}, 10), phase{50, 0, 5}), -5},
		"workers hang":          {[]phase{burst, {100, 0, 10}, {55, 0, 0}}, 0},
		// The true rate is -0.1. Just before the next six end, the estimate is at its most cautious.
		"slow jobs":  {append([]phase{burst}, slices.Repeat([]phase{{1, 0, 6}, {59, 0, 0}}, 9)...), -0.08},
		"a deletion": {[]phase{burst, {60, 0, 10}, {1, -5000, 10}, {20, 0, 10}}, -10},
		"chance":     {append([]phase{burst}, slices.Repeat([]phase{{1, 49, 50}, {9, 50, 50}}, 9)...), 0},
	} {
		n, ready := newNode(), 0
		for _, p := range c.phases {
			for range p.seconds {
				ready += p.in - p.done
				n.clock.Advance(time.Second)
				n.jobs(p.done, "mail", "")
				n.Sample([]queue.Backlog{{Queue: "mail", Ready: uint64(ready)}})
			}
		}

		trend := n.Trends()("mail", uint64(ready))
		isKnown := trend.Seconds > 0
		if isKnown == (c.rate == unknown) || math.Abs(trend.Change/trend.Seconds-c.rate) > math.Abs(c.rate)/8 {
			t.Errorf("%s: %+v, want %v a second", name, trend, c.rate)
		}
	}
}
