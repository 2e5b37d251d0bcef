package history

import (
	"cmp"
	"math"
	"slices"
)

// What it takes to call a job slower.
const (
	leastAttempts = 10   // before the reload, and as many after it
	leastFactor   = 1.5  // between the medians; the buckets alone cannot cause it
	leastSeconds  = 0.01 // between the medians

	// The true median of n times lies within medianDoubt/√n of the middle rank, in 99 of 100 cases.
	medianDoubt = 1.3
)

// Slowdown is a name or a queue whose attempts have run clearly longer since this node's last reload or start.
type Slowdown struct {
	Name   string  `json:"name"`
	Queue  string  `json:"queue"`  // empty for a name
	Before float64 `json:"before"` // the median of the seconds that an attempt ran before
	After  float64 `json:"after"`  // and since
}

// slowdowns returns those of the series that have become slower, the worst first.
func (h *History) slowdowns(among []*series) (all []Slowdown) {
	earlier, later := h.stepsAround(h.LastReload().Unix())
	for _, s := range among {
		before, after := earlier.runsOf(s), later.runsOf(s)
		if before != nil && after != nil && isSlower(before, after) {
			all = append(all, Slowdown{s.Name, s.Queue, *before.quantile(0.5), *after.quantile(0.5)})
		}
	}
	slices.SortStableFunc(all, func(a, b Slowdown) int { return cmp.Compare(a.Before/a.After, b.Before/b.After) })
	return all
}

// period has the steps of each range that lie in some time.
type period [len(ranges)][]*step

// stepsAround leaves out the steps that contain the second, because they mix both sides.
func (h *History) stepsAround(second int64) (earlier, later period) {
	for r := range ranges {
		mixed := second / ranges[r].step
		for _, s := range h.view(Range(r)).steps {
			switch {
			case s == nil:
			case s.number < mixed:
				earlier[r] = append(earlier[r], s)
			case s.number > mixed:
				later[r] = append(later[r], s)
			}
		}
	}
	return earlier, later
}

// runsOf returns the run times in the shortest range that has enough of them, or nil.
func (p *period) runsOf(of *series) *histogram {
	for _, steps := range p {
		var f figures
		for _, s := range steps {
			f.mergePacked(s.find(of.id))
		}
		if f.run.n >= leastAttempts {
			return &f.run
		}
	}
	return nil
}

// isSlower reports whether the median has risen by much, and by more than chance explains.
func isSlower(before, after *histogram) bool {
	was, is := *before.quantile(0.5), *after.quantile(0.5)
	doubt := func(h *histogram) float64 { return medianDoubt / math.Sqrt(float64(h.n)) }
	wasAtMost, isAtLeast := *before.quantile(0.5 + doubt(before)), *after.quantile(0.5 - doubt(after))
	return is >= was*leastFactor && is-was >= leastSeconds && isAtLeast > wasAtMost
}
