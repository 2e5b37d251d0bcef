package harness

import (
	"fmt"
	"slices"
	"time"
)

// checkStarts finds a time of AcceptedWithin in which two nodes were a healthy majority, and no job started although
// one was ready. It reports only the first.
func (h *History) checkStarts() {
	starts, waits := h.startsAndWaits()
	healthy := h.majorities()
	for i := 1; i < len(starts); i++ {
		if Micros(starts[i]-starts[i-1]) < AcceptedWithin {
			continue
		}
		for _, w := range waits {
			for _, s := range healthy {
				from, to := max(starts[i-1], w.from, s.from), min(starts[i], w.to, s.to)
				if Micros(to-from) >= AcceptedWithin {
					h.violate(idle, "a job was ready, and none started from %s to %s", Micros(from), Micros(to))
					return
				}
			}
		}
	}
}

// startsAndWaits returns when jobs of QueueNow were delivered, in order, and when each waited for its first delivery.
func (h *History) startsAndWaits() (starts []int64, waits []span) {
	starts = []int64{0}
	for _, j := range h.jobs {
		if j.queue != QueueNow || len(j.deliveries) == 0 {
			continue
		}
		first := h.At
		for _, a := range j.deliveries {
			starts = append(starts, a.At)
			first = min(first, a.At)
		}
		if p := h.Pushes[j.n]; p != nil && p.Code == 1 {
			waits = append(waits, span{p.EndAt, first})
		}
	}
	slices.Sort(starts)
	return starts, waits
}

// majorities returns the times in which the same two voters were healthy, and heard each other.
func (h *History) majorities() (all []span) {
	for a := range h.nodes - h.workers {
		for b := range a {
			all = append(all, h.healthy(a, b)...)
		}
	}
	return all
}

// checkBesideGray finds pushes that failed on a healthy node, although all that had been wrong for AcceptedWithin was
// one slow node. It reports only one for each slow node.
func (h *History) checkBesideGray() {
	for slow := range h.nodes {
		isOther := func(e Event) bool { return !IsGray(e.fault) || e.Where != fmt.Sprint(slow) }
		alone := during(h.Faults, h.At, func(active []Event) bool {
			return len(active) > 0 && !slices.ContainsFunc(active, isOther)
		})

		for _, p := range h.Pushes {
			isLate := func(s span) bool { return Micros(p.EndAt-s.from) >= AcceptedWithin && p.EndAt <= s.to }
			if p.hasFailed() && p.Node != slow && slices.ContainsFunc(alone, isLate) {
				h.violate(heldUp, "push %d failed on node %d at %s, and only node %d was slow",
					p.N, p.Node, Micros(p.EndAt).Round(time.Millisecond), slow)
				break
			}
		}
	}
}

func (p *PushSeen) hasFailed() bool { return p.Code == 5 || p.Code == codeWithdrawn }
