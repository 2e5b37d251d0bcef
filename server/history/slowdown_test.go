package history

import (
	"slices"
	"testing"
	"time"

	"pogod/queue"
)

func TestSlowdowns(t *testing.T) {
	t.Parallel()
	times := func(n int, millis ...int64) []int64 { return slices.Repeat(millis, n) }
	for name, c := range map[string]struct {
		before, after []int64
		slower        bool
	}{
		"twice as long":   {times(10, 100), times(10, 200), true},
		"from no time":    {times(10, 0), times(10, 50), true},
		"few before":      {times(9, 100), times(99, 900), false},
		"few after":       {times(99, 100), times(9, 900), false},
		"a little":        {times(99, 100), times(99, 140), false},
		"milliseconds":    {times(99, 1), times(99, 5), false},
		"outliers":        {times(99, 100), times(9, 100, 100, 60_000), false},
		"a mix by chance": {times(4, 10, 10, 900), times(4, 10, 900, 900), false},
		"another mix":     {times(99, 10, 10, 900), times(99, 10, 900, 900), true},
		"faster":          {times(99, 900), times(99, 100), false},
	} {
		for _, gap := range []time.Duration{10 * time.Second, 2 * time.Hour, 48 * time.Hour} {
			n := newNode()
			run := func(all []int64) {
				for _, millis := range all {
					n.entry(func() { n.Ended(queue.Observed{Queue: "mail", Name: "Send"}, queue.Acked, millis) })
				}
				n.Collect()
			}
			run(c.before)
			n.clock.Advance(gap)
			n.Mark(Reload)
			n.clock.Advance(gap)
			run(c.after)

			if got := n.table(ofName, Hour, 1).Slower; (len(got) == 1) != c.slower {
				t.Errorf("%s, %s from the reload: %+v", name, gap, got)
			}
		}
	}
}
