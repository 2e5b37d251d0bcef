// Package clocks estimates the median of the voters' clocks, and how far each clock is from it.
//
// To measure a clock, this node sends a request, and the peer answers with its wall time. The peer
// read that time between the request and the answer, which this node times on its monotonic clock.
// This gives certain bounds for how far the peer's wall clock is ahead of this node's *monotonic*
// clock. A step of this node's own wall clock does not affect them.
//
// The median is published as two bounds, which are read without a lock. They are the two middle
// values of the other voters' sorted clocks. If this node's clock is between them, it is the
// median; otherwise the nearer bound is. The bounds are the outer ends of the measurements, so
// clocks that agree within the measured precision count as equal. The median is then this node's
// own clock, which is smooth and not affected by a slow network.
package clocks

import (
	"maps"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
)

const (
	// fresh is how long a measurement counts, with decreasing precision. A clock is measured twice
	// a second while the connection is up. A node that was cut off for a while, and leads when it
	// is back, still knows the clocks.
	fresh = time.Minute

	// samples is how many samples of each clock are kept. The most precise one counts.
	samples = 8

	// drift: two clocks are assumed to drift apart by at most one part in this many.
	drift = 5000

	// agreeWithin is how far from the median a clock may be, and still confirm it.
	agreeWithin = time.Second
)

// Config of Clocks.
type Config struct {
	Clock  clock.Clock
	Node   string          // this node's id
	Voters func() []string // ids of the current voters; called from many goroutines, must not block
}

// Clocks tracks the offsets of the nodes' clocks. It is safe for concurrent use.
type Clocks struct {
	cfg    Config
	bounds atomic.Pointer[bounds]

	mu    sync.Mutex // guards nodes
	nodes map[string]*node
}

// bounds of the median: microseconds of unix time at Mono 0.
type bounds struct {
	low, high int64
	known     bool          // a majority's clocks are fresh
	until     time.Duration // Mono at which the bounds must be computed again

	others   []sample // the fresh clocks of the other voters
	votes    bool     // this node is a voter
	majority int
}

// node is what is known of a node's clock.
type node struct {
	samples []sample // of other nodes, oldest first
}

// sample is one measurement.
type sample struct {
	offset int64         // unix time minus this node's Mono, microseconds
	err    int64         // possible error either way, microseconds
	at     time.Duration // Mono
}

const (
	never  = time.Duration(math.MaxInt64)
	beyond = math.MaxInt64 / 4 // microseconds: further than any clock
)

// New makes the clocks of a node that has measured none yet.
func New(cfg Config) *Clocks {
	c := &Clocks{cfg: cfg, nodes: map[string]*node{cfg.Node: {}}}
	c.bounds.Store(&bounds{until: math.MinInt64})
	return c
}

// Median returns the median of the voters' clocks in unix milliseconds; of two middle clocks it
// takes the earlier. known is true only if the clocks of a majority, including this node, were
// measured recently, and agreed only if a majority's clocks show the median. now and mono are this
// node's clocks, read together. It takes a lock only when measurements have expired.
func (c *Clocks) Median(now time.Time, mono time.Duration) (millis int64, known, agreed bool) {
	b := c.bounds.Load()
	if mono >= b.until {
		c.mu.Lock()
		b = c.renew(mono)
		c.mu.Unlock()
	}
	median := b.median(now, mono)
	return median / 1000, b.known, b.confirm(median, now, mono)
}

// confirm reports whether the clocks of a majority show the median.
func (b *bounds) confirm(median int64, now time.Time, mono time.Duration) bool {
	near := func(clock, err int64) bool { return max(clock-median, median-clock) <= err+agreeWithin.Microseconds() }
	n := 0
	if b.votes && near(now.UnixMicro(), 0) {
		n++
	}
	for _, s := range b.others {
		if near(s.offset+mono.Microseconds(), s.err) {
			n++
		}
	}
	return n >= b.majority
}

// median in microseconds.
func (b *bounds) median(now time.Time, mono time.Duration) int64 {
	at := mono.Microseconds()
	return min(max(now.UnixMicro(), b.low+at), b.high+at)
}

// Measured records a measurement: the wall clock of node id showed wall at some moment between sent
// and received, which are readings of this node's Mono.
func (c *Clocks) Measured(id string, wall time.Time, sent, received time.Duration) {
	if received < sent || id == c.cfg.Node {
		return // not a usable measurement
	}
	half := (received - sent) / 2
	s := sample{offset: wall.UnixMicro() - (sent + half).Microseconds(), err: half.Microseconds() + 1, at: received}

	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.nodes, func(_ string, o *node) bool { // members come and go
		return len(o.samples) > 0 && received-o.samples[len(o.samples)-1].at >= fresh
	})
	n := c.nodes[id]
	if n == nil {
		n = &node{}
		c.nodes[id] = n
	}
	n.add(s)
	c.renew(received)
}

// add keeps a sample. It drops earlier samples that contradict it: they are from before a step of
// that clock.
func (n *node) add(s sample) {
	n.samples = slices.DeleteFunc(n.samples, func(o sample) bool {
		o = o.grown(s.at)
		return s.offset-o.offset > s.err+o.err || o.offset-s.offset > s.err+o.err
	})
	if len(n.samples) == samples {
		n.samples = slices.Delete(n.samples, 0, 1)
	}
	n.samples = append(n.samples, s)
}

// grown returns the sample with the error that drift has added by then.
func (s sample) grown(mono time.Duration) sample {
	s.err += (mono - s.at).Microseconds() / drift
	return s
}

// best returns the most precise sample; ok is false when none is fresh.
func (n *node) best(mono time.Duration) (best sample, ok bool) {
	if n == nil {
		return best, false
	}
	for _, s := range n.samples {
		if mono-s.at >= fresh {
			continue
		}
		if s = s.grown(mono); !ok || s.err <= best.err {
			best, ok = s, true
		}
	}
	return best, ok
}

// renew computes the current bounds and publishes them. mu is held.
func (c *Clocks) renew(mono time.Duration) *bounds {
	voters := c.cfg.Voters()
	b := &bounds{low: -beyond, high: beyond, until: never, majority: len(voters)/2 + 1}
	var low, high []int64
	own := 0
	for _, id := range voters {
		if id == c.cfg.Node {
			own, b.votes = 1, true
			continue
		}
		n := c.nodes[id]
		s, ok := n.best(mono)
		if !ok {
			b.until = min(b.until, mono+time.Second) // the voters may change without a new measurement
			continue
		}
		b.others = append(b.others, s)
		low, high = append(low, s.offset-s.err), append(high, s.offset+s.err)
		for _, s := range n.samples {
			if mono-s.at < fresh {
				b.until = min(b.until, s.at+fresh) // so that the sample expires on time
			}
		}
	}

	slices.Sort(low)
	slices.Sort(high)
	all := len(low) + own
	b.known = all >= b.majority
	if k := (all - 1) / 2; all > 0 {
		// The k-th of all clocks is this node's own, clamped between the (k-1)-th and the k-th of the others.
		if i := k - own; i >= 0 {
			b.low = low[i]
		}
		if k < len(high) {
			b.high = high[k]
		}
	}
	c.bounds.Store(b)
	return b
}

// Node is the state of one node's clock.
type Node struct {
	ID     string
	Self   bool
	Voter  bool
	Known  bool          // it was measured recently, or is this node's
	Offset time.Duration // from the median; positive means ahead
	Error  time.Duration // of Offset, either way
	Age    time.Duration // since it was measured; 0 for this node
}

// Report is the state of all clocks.
type Report struct {
	Known  bool      // the clocks of a majority are known
	Median time.Time // of the voters; only if known
	Nodes  []Node    // sorted by id: the voters, and others that were measured recently
}

// Report returns the current state of the clocks.
func (c *Clocks) Report() Report {
	c.mu.Lock()
	defer c.mu.Unlock()
	now, mono := c.cfg.Clock.Now(), c.cfg.Clock.Mono()
	b := c.renew(mono)
	median := b.median(now, mono)
	r := Report{Known: b.known}
	if b.known {
		r.Median = time.UnixMicro(median)
	}

	voters := c.cfg.Voters()
	ids := slices.AppendSeq(slices.Clone(voters), maps.Keys(c.nodes))
	slices.Sort(ids)

	for _, id := range slices.Compact(ids) {
		n := Node{ID: id, Self: id == c.cfg.Node, Voter: slices.Contains(voters, id)}
		if n.Self {
			n.Known, n.Offset = true, time.Duration(now.UnixMicro()-median)*time.Microsecond
		} else if s, ok := c.nodes[id].best(mono); ok {
			n.Known = true
			n.Offset = time.Duration(s.offset+mono.Microseconds()-median) * time.Microsecond
			n.Error = time.Duration(s.err) * time.Microsecond
			all := c.nodes[id].samples
			n.Age = mono - all[len(all)-1].at
		}

		if !b.known {
			n.Offset = 0 // there is no median to compare with
		}
		if n.Known || n.Voter {
			r.Nodes = append(r.Nodes, n)
		}
	}
	return r
}
