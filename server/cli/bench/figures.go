package bench

import (
	"cmp"
	"math"
	"slices"
	"sync"
	"time"

	"pogod/server/api"
)

// Times says how long the steps of a measurement took. The quantiles are at most 1% too high.
type Times struct {
	Count     uint64  `json:"count"`
	MedianMS  float64 `json:"median_ms"`
	P99MS     float64 `json:"p99_ms"`
	LongestMS float64 `json:"longest_ms"`
}

// growth is the ratio of neighbouring buckets. Bucket i ends at growth^i nanoseconds.
const growth = 1.01

// histogram counts durations of up to two hours, in constant memory.
type histogram struct {
	mu      sync.Mutex // guards the rest
	buckets [3000]uint64
	count   uint64
	longest time.Duration
}

func (h *histogram) add(d time.Duration) {
	i := int(math.Ceil(math.Log(float64(max(d, 1))) / math.Log(growth)))

	h.mu.Lock()
	defer h.mu.Unlock()
	h.buckets[min(i, len(h.buckets)-1)]++
	h.count++
	h.longest = max(h.longest, d)
}

func (h *histogram) summary() Times {
	h.mu.Lock()
	defer h.mu.Unlock()

	quantile := func(q float64) float64 {
		i := 0
		for seen := h.buckets[0]; float64(seen) < q*float64(h.count); seen += h.buckets[i] {
			i++
		}
		return math.Round(min(math.Pow(growth, float64(i)), float64(h.longest))) / float64(time.Millisecond)
	}
	return Times{h.count, quantile(0.5), quantile(0.99), quantile(1)}
}

// Member is what a member has used during a measurement. Shares are from 0 to 1.
type Member struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Self     bool   `json:"self"` // the callers are on this node
	Leader   bool   `json:"leader"`
	Voter    bool   `json:"voter"`
	Measured bool   `json:"measured"` // false: it is down or too old, and the figures of its machine are 0

	RoundTripMS float64 `json:"round_trip_ms"` // from the callers' node
	SyncMS      float64 `json:"sync_ms"`       // of the log, on average
	Syncing     float64 `json:"syncing"`       // share of the time
	Cores       int     `json:"cores"`
	Busy        float64 `json:"busy"`       // share of those cores, for any process
	NodeCores   float64 `json:"node_cores"` // how many of them the node has used
	Throttled   float64 `json:"throttled"`  // share of the periods in which its cgroup's quota ran out
}

// roundTrips has the shortest round trip to each member, by id. A longer one has also waited for a processor.
type roundTrips map[string]float64

func (t roundTrips) note(nodes []api.NodeView) {
	for _, n := range nodes {
		if n.RoundTripMS > 0 {
			t[n.ID] = min(n.RoundTripMS, cmp.Or(t[n.ID], n.RoundTripMS))
		}
	}
}

// tally adds up what the members have used in the rounds of a measurement.
type tally struct {
	last []api.NodeView
	sums map[string]api.Usage // by id
}

func (t *tally) add(before, after []api.NodeView) {
	if t.last = after; t.sums == nil {
		t.sums = map[string]api.Usage{}
	}

	for _, n := range after {
		i := slices.IndexFunc(before, func(b api.NodeView) bool { return b.ID == n.ID })
		if i < 0 || !sameProcess(before[i].Report, n.Report) {
			continue
		}

		sum, from, to := t.sums[n.ID], before[i].Report.Usage, n.Report.Usage
		sum.Cores = to.Cores
		sum.Seconds += to.Seconds - from.Seconds
		sum.Syncs += to.Syncs - from.Syncs
		sum.SyncSeconds += to.SyncSeconds - from.SyncSeconds
		sum.NodeSeconds += to.NodeSeconds - from.NodeSeconds
		sum.BusySeconds += to.BusySeconds - from.BusySeconds
		sum.Periods += to.Periods - from.Periods
		sum.Throttled += to.Throttled - from.Throttled
		t.sums[n.ID] = sum
	}
}

func sameProcess(a, b *api.Report) bool {
	return a != nil && b != nil && a.Usage != nil && b.Usage != nil && a.StartedAt.Equal(b.StartedAt)
}

func (t *tally) members(trips roundTrips) (all []Member) {
	for _, n := range t.last {
		u, measured := t.sums[n.ID]
		all = append(all, Member{
			ID: n.ID, Name: n.Name, Self: n.Self, Leader: n.Leader, Voter: n.Voter, Measured: measured,
			RoundTripMS: trips[n.ID],
			SyncMS:      1000 * ratio(u.SyncSeconds, float64(u.Syncs)),
			Syncing:     min(ratio(u.SyncSeconds, u.Seconds), 1),
			Cores:       u.Cores,
			Busy:        min(ratio(u.BusySeconds, u.Seconds*float64(u.Cores)), 1),
			NodeCores:   ratio(u.NodeSeconds, u.Seconds),
			Throttled:   min(ratio(float64(u.Throttled), float64(u.Periods)), 1),
		})
	}
	return all
}

func ratio(part, whole float64) float64 {
	if whole <= 0 {
		return 0
	}
	return part / whole
}
