package harness

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// The bounds of liveness. They are wide: a majority may first need an election and the data file, on a busy machine.
const (
	AcceptedWithin = 20 * time.Second // two healthy nodes that hear each other accept a push, and start a job
	FreeWithin     = 15 * time.Second // a whole cluster ends a reservation: no handler takes more than 8 s
	owedWithin     = 5 * time.Second  // of that time, at least so much is after the end of its attempt
)

// checkAccepts finds pushes that failed on one of two nodes, although these had been a healthy majority
// for AcceptedWithin, in which no node accepted a push. Each such time is one violation.
func (h *History) checkAccepts() {
	accepted, stalls := h.acceptedAt(), map[int]string{}
	for a := range h.nodes - h.workers {
		for b := range a {
			healthy := h.healthy(a, b)
			for _, p := range h.Pushes {
				if !p.hasFailed() || p.Node != a && p.Node != b {
					continue
				}
				from := p.EndAt - AcceptedWithin.Microseconds()
				next, _ := slices.BinarySearch(accepted, from)
				if (next == len(accepted) || accepted[next] > p.EndAt) &&
					slices.ContainsFunc(healthy, func(s span) bool { return s.from <= from && p.EndAt <= s.to }) {
					stalls[next] = fmt.Sprintf("nodes %d and %d could talk, and no push was accepted from %s to %s",
						b, a, Micros(from).Round(time.Millisecond), Micros(p.EndAt).Round(time.Millisecond))
				}
			}
		}
	}
	for _, i := range slices.Sorted(maps.Keys(stalls)) {
		h.violate(stalled, "%s", stalls[i])
	}
}

// healthy returns when two nodes could serve.
func (h *History) healthy(a, b int) []span {
	faults := append([]Event{{What: evHeal}}, h.Faults...) // all is well at the beginning
	return during(faults, h.At, func(active []Event) bool { return canServe(active, a, b) })
}

// canServe reports whether two of three nodes are healthy and hear each other while these faults last.
func canServe(active []Event, a, b int) bool {
	return !slices.ContainsFunc(active, func(e Event) bool {
		switch e.fault {
		case FaultLoss, FaultStream, FaultOutage, FaultReload, FaultClock, FaultClone, FaultNamesake, FaultDiffer,
			FaultExit, FaultTransfer:
			return false // what they stop has its own fault
		case FaultReads, FaultDisk, FaultFull: // the third node may lead
			return true
		}
		ways := parseWays(e.Where)
		return e.Where == fmt.Sprint(a) || e.Where == fmt.Sprint(b) ||
			slices.Contains(ways, Way{a, b}) || slices.Contains(ways, Way{b, a})
	})
}

// checkReserved judges the reservations that have outlasted FreeWithin: a handler of the load must have been
// at work on each, not long before.
func (h *History) checkReserved() {
	for _, e := range h.reserved {
		running := false
		if j := h.jobs[e.Job]; j != nil {
			for _, a := range j.deliveries {
				running = running || a.explains(e)
			}
		}
		if !running {
			h.violate(stranded, "job %s of queue %s was still reserved for attempt %d at %s, and nothing ran it",
				e.Job, e.Queue, e.Attempts, Micros(e.At).Round(time.Millisecond))
		}
	}
}

// explains reports whether a handler had the attempt at about the time of a reservation. An offer spends no attempt,
// so a much later delivery may have the same number.
func (a *attempt) explains(reserved Event) bool {
	last := max(a.At, a.abandonedAt)
	for _, c := range a.calls {
		last = max(last, c.At, c.endAt)
	}
	return a.Attempts == reserved.Attempts &&
		Micros(a.At-reserved.At) < owedWithin && Micros(reserved.At-last) < owedWithin
}
