package faults_test

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// strike is a planned fault.
type strike struct {
	at, lasts time.Duration
	kind      string
	leader    bool // it strikes the node that leads then, if there is one; else another
	pick      int  // which of those that may be struck; of a partition, what else is open
	again     bool // of a kill: once more, while it starts
	elected   bool // not before another node leads than the last fault has struck
}

// strikeKind says how often a kind of fault comes, and how long it lasts.
type strikeKind struct {
	kind        string
	share       int
	least, most time.Duration
}

var strikeKinds = []strikeKind{
	{harness.FaultKill, 6, 0, 8 * time.Second},
	{harness.FaultPause, 6, 200 * time.Millisecond, 12 * time.Second},
	{harness.FaultAlone, 3, time.Second, 12 * time.Second},
	{harness.FaultBridge, 2, time.Second, 12 * time.Second},
	{harness.FaultOneWay, 3, time.Second, 12 * time.Second},
}

// draw plans a fault of this kind. Most are short.
func (k strikeKind) draw(r *rand.Rand, at time.Duration) strike {
	long := r.Float64()
	return strike{
		at:     at,
		lasts:  k.least + time.Duration(float64(k.most-k.least)*long*long),
		kind:   k.kind,
		leader: r.IntN(2) == 0 || k.kind == harness.FaultStop,
		pick:   r.IntN(1 << 30),
		again:  r.IntN(5) == 0,
	}
}

// newStrikes draws faults of these kinds for so long. Mostly there is one at a time; now and then the next
// begins while one lasts, and with both there may be no quorum.
func newStrikes(r *rand.Rand, total time.Duration, kinds []strikeKind) (plan []strike) {
	shares := 0
	for _, k := range kinds {
		shares += k.share
	}
	at := time.Second
	for at < total && shares > 0 {
		left := r.IntN(shares)
		k := kinds[slices.IndexFunc(kinds, func(k strikeKind) bool { left -= k.share; return left < 0 })]
		p := k.draw(r, at)
		p.lasts = min(p.lasts, total-at)
		plan = append(plan, p)
		if n := r.IntN(3); k.kind == harness.FaultStop && n > 0 {
			plan = append(plan[:len(plan)-1], succession(r, plan[len(plan)-1], n+1, total)...)
		}
		if k.kind == harness.FaultThrottle {
			plan = append(plan, moreThrottles(p)...)
		}
		if slices.Contains(kinds, transferKind) {
			plan = append(plan, transferBeside(p)...)
		}
		next := p.lasts
		if r.IntN(6) == 0 || beside(k.kind) && r.IntN(3) > 0 {
			next = time.Duration(r.Float64() * float64(p.lasts))
		} else {
			next += 300*time.Millisecond + time.Duration(r.IntN(3000))*time.Millisecond
		}
		at += next
	}
	slices.SortStableFunc(plan, func(a, b strike) int { return cmp.Compare(a.at, b.at) })
	return plan
}

// succession makes so many stops of one: of the node that leads, for long enough that another
// one is elected, then of that one, and so on.
func succession(r *rand.Rand, first strike, n int, total time.Duration) (stops []strike) {
	for i := range n {
		s := first
		s.elected, s.pick = i > 0, r.IntN(1<<30)
		s.lasts = 100*time.Millisecond + time.Duration(r.IntN(1900))*time.Millisecond
		if i == 0 {
			s.lasts = max(s.lasts, 1500*time.Millisecond)
		}
		s.lasts = min(s.lasts, total-s.at)
		stops = append(stops, s)
	}
	return stops
}

// beside reports whether a fault is one that others are to meet: it takes nothing away.
func beside(kind string) bool {
	return slices.Contains([]string{
		harness.FaultSlow, harness.FaultThrottle, harness.FaultReads, harness.FaultLoss,
	}, kind)
}

// TestStrikes shows that a seed fixes the plan, that no fault outlasts it, and that all
// kinds come.
func TestStrikes(t *testing.T) {
	t.Parallel()
	const total = 10 * time.Minute
	draw := func(seed uint64) []strike { return newStrikes(rand.New(rand.NewPCG(seed, 1)), total, strikeKinds) }
	plan := draw(1)
	if !slices.Equal(plan, draw(1)) || slices.Equal(plan, draw(2)) {
		t.Error("the seed does not fix the plan")
	}
	count, both := map[string]int{}, 0
	for i, s := range plan {
		count[s.kind]++
		if s.at+s.lasts > total {
			t.Errorf("%+v outlasts the plan", s)
		}
		if i > 0 && plan[i-1].at+plan[i-1].lasts > s.at {
			both++
		}
	}
	if len(plan) < 60 || len(count) != 5 || both == 0 || both > len(plan)/3 {
		t.Errorf("%d faults, %d of them two at once: %v", len(plan), both, count)
	}
}
