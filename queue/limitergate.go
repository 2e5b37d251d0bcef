package queue

import (
	"math"

	"pogod/queue/internal/rate"
)

// Gate tells the leader how many jobs the limits of a queue let go, and when the next. So it proposes no Reserve in
// vain, and waiting needs no Tick. A Gate never changes. Only Reserve itself decides.
type Gate struct {
	supply   uint64 // ready jobs that their groups let go
	behind   uint64 // the others, if the end of a job can free one
	wakeAt   int64  // the steady time from which there is one more, at least; 0: never
	closed   bool   // the queue is paused or held
	reserved uint64

	concurrency uint64
	rate        Rate
	meter       rate.Meter
	moved       int64 // see Timeline.Moved
}

// gated reports whether anything but a pause may keep a ready job waiting.
func (l *limiter) gated() bool {
	return l.limits.Concurrency|l.limits.Rate.Count != 0 || l.heldUntil != 0 || l.groups.MayHoldBack()
}

func (l *limiter) gate() Gate {
	behind, wakeAt := l.groups.HeldBack()
	g := Gate{
		supply: l.gauges.Ready - behind, wakeAt: wakeAt, reserved: l.gauges.Reserved,
		closed:      l.isStopped() || (l.serial && l.gauges.Reserved > 0),
		concurrency: l.limits.Concurrency, rate: l.limits.Rate, meter: l.meter, moved: l.timeline.Moved(),
	}
	if l.limits.GroupConcurrency > 0 {
		g.behind = behind
	}
	return g
}

func (g *Gate) supplyAt(steady int64) uint64 {
	if g.wakeAt != 0 && g.wakeAt <= steady {
		return g.supply + 1
	}
	return g.supply
}

// Ready returns how many jobs may be reserved at a cluster time, at least. If some attempts are ending first, it
// guesses that each of them frees a job of its group.
func (g *Gate) Ready(now int64, ending uint64) uint64 {
	if g.closed {
		return 0
	}
	now -= g.moved
	ending = min(ending, g.reserved)
	return min(
		g.supplyAt(now)+min(ending, g.behind), rate.Room(g.concurrency, g.reserved-ending), g.meter.Allows(g.rate, now))
}

// Next returns the first cluster time at which Ready is above 0, or math.MaxInt64 if that needs a command.
func (g *Gate) Next() int64 {
	if g.closed || rate.Room(g.concurrency, g.reserved) == 0 || (g.supply == 0 && g.wakeAt == 0) {
		return math.MaxInt64
	}
	next, _ := g.meter.Times(g.rate)
	if g.supply == 0 {
		next = max(next, g.wakeAt)
	}
	return next + g.moved
}

// HasJobs reports whether jobs wait for a process, or for a limit that may let them go at any moment.
func (g *Gate) HasJobs() bool { return !g.closed && (g.supply+g.behind > 0 || g.wakeAt != 0) }

// Closed reports whether the queue is paused or held.
func (g *Gate) Closed() bool { return g.closed }

// published returns what the Table says of the queue: how many jobs may be reserved, and the Gate or nil.
func (l *limiter) published() (ready uint64, gate *Gate) {
	if !l.gated() {
		return l.mayReserve(l.gauges.Ready), nil
	}
	gate = new(l.gate())
	return l.mayReserve(gate.supplyAt(math.MaxInt64)), gate
}
