package rate

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// Whichever jobs are given back, a rate that knew only of the others would have let each of those go.
func TestRefundsNeverExceedARate(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		count := rapid.SampledFrom([]uint64{1, 3, 50, 1000}).Draw(t, "count")
		r := Rate{Count: count, Per: time.Second, Burst: rapid.Uint64Range(0, min(count, 3)).Draw(t, "burst")}

		var p pace
		var went []int64
		now := int64(1_000_000)
		for range 60 {
			now += rapid.SampledFrom([]int64{0, 0, 1, 20, 330, 1000, 5000}).Draw(t, "pause")
			if len(went) > 0 && rapid.Bool().Draw(t, "gives back") {
				i := len(went) - rapid.IntRange(1, min(len(went), 3)).Draw(t, "which")
				p = r.refund(p, went[i])
				went = slices.Delete(went, i, i+1)
			} else if r.allows(p, now) > 0 {
				p, went = r.spend(p, now), append(went, now)
			}
		}

		p = 0
		for _, at := range went {
			if r.allows(p, at) == 0 {
				t.Fatalf("%s has let jobs go at %d", r, went)
			}
			p = r.spend(p, at)
		}
	})
}
