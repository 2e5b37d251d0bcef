package harness

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"testing"
)

// fastUse is how much the load has used the fast way.
type fastUse struct {
	asyncAcks        int
	reservedAhead    int // deliveries for which the record proves it
	batches, batched int // answers with more than one job, and their jobs
}

func (u fastUse) isComplete() bool { return min(u.asyncAcks, u.reservedAhead, u.batches) > 0 }

// noteLease counts a delivery as reserved ahead if its lease existed while its node had yet to start more jobs than
// it has consumers. Leases rise, so one exists once the load has seen a higher one.
func (h *History) noteLease(e Event) {
	h.highest = max(h.highest, e.Lease)
	if e.Queue != queueAhead || e.Node == noNode {
		return
	}

	before := append(h.highestAt[e.Node], h.highest)
	if len(before) > 2*fastConsumers {
		if e.Lease < before[0] {
			h.use.reservedAhead++
		}
		before = before[1:]
	}
	h.highestAt[e.Node] = before
}

// hold notes what a connection holds: this delivery, and the others of the same answer.
func (h *History) hold(c *connSeen, a *attempt) {
	if a.Queue != queueBatched || len(c.held) > 0 && c.held[0].Asked != a.Asked {
		c.held = nil
	}
	switch c.held = append(c.held, a); {
	case len(c.held) == 2:
		h.use.batches++
		h.use.batched += 2
	case len(c.held) > 2:
		h.use.batched++
	}
}

// noteOwed bounds how long the node may owe an async ack: as long as a call may take, and only until it accepts a
// later call of the same connection.
func (h *History) noteOwed(c *connSeen, call *settleCall) {
	switch call.code {
	case codeOwed:
		h.use.asyncAcks++
		call.owedUntil = call.endAt + PushTimeout.Microseconds()
		c.owed = append(c.owed, call)
	case 1:
		c.endOwing(call.endAt)
	}
}

// noteHeard takes a delivery as proof that its node has heard the acks before it. A single node has them on record
// then, and acks them after a kill. It trusts no record after a power cut.
func (h *History) noteHeard(c *connSeen, at int64) {
	if h.nodes == 0 && !h.dying {
		c.endOwing(at)
	}
}

// endOwing notes that no fault after that time may lose the connection's async acks so far.
func (c *connSeen) endOwing(at int64) {
	for _, owed := range c.owed {
		owed.owedUntil = min(owed.owedUntil, at)
	}
	c.owed = nil
}

// endOwed judges an async ack. It counts as accepted, unless the job came again and its node had a cause to lose it.
func (h *History) endOwed(a *attempt, c *settleCall, next *attempt) ending {
	if next != nil {
		if cause := h.lostLeases(a.Node, span{a.Asked, min(c.owedUntil, next.At)}, next.At); cause != "" {
			return ending{reason: true, cause: "async ack lost: " + cause}
		}
	}
	return ending{verb: "ack"}
}

// lostLeases returns why the leases that a node had within s may have been gone at a later time, or "". A graceful
// stop is no cause.
func (h *History) lostLeases(node int, s span, goneAt int64) string {
	killed := func(cut Event) bool {
		return cut.Node == node && s.from <= cut.At && cut.At <= s.to &&
			!h.under(node, span{cut.At, cut.At}, FaultLeave)
	}
	unheard := func(silent span) bool {
		return silent.from <= s.to && Micros(s.from-silent.to) <= startedLate &&
			Micros(min(silent.to, goneAt)-silent.from) >= sessionSilence
	}

	switch {
	case slices.ContainsFunc(h.cuts, killed):
		return "node killed"
	case h.under(node, s, FaultDisk, FaultFull, FaultHang):
		return "node failed"
	case node < len(h.silent) && slices.ContainsFunc(h.silent[node], unheard):
		return "session ended"
	}
	return ""
}

// checkNumbers requires a cause for each attempt of a job that no consumer saw.
func (h *History) checkNumbers(j *jobHistory, attempts []*attempt, r *Report) {
	p := h.Pushes[j.n]
	if p == nil {
		return
	}

	number, since := 0, p.At
	for _, a := range attempts {
		if missing := a.Attempts - number - 1; missing > 0 {
			if cause := h.whyUnseen(span{since, a.At}); cause != "" {
				r.unseen[cause] += missing
			} else {
				h.violate(attemptUnseen, "job %s of queue %s: attempts %d after attempts %d, and no node has lost "+
					"its leases from %s to %s", j.id, j.queue, a.Attempts, number, Micros(since), Micros(a.At))
			}
		}
		number, since = a.Attempts, a.Asked
	}
}

// whyUnseen returns why a job that waited within s may have been reserved and never started, or "".
func (h *History) whyUnseen(s span) string {
	// The leader reserves for a dead node until its session ends. That of a wiped node outlasts the fault.
	earlier := span{s.from - (sessionSilence + heardAfter).Microseconds(), s.to}
	for node := range max(h.nodes, 1) {
		if h.under(node, s, FaultKill, FaultFlip) || h.under(node, earlier, FaultWipe) {
			return "node killed"
		}
		if cause := h.lostLeases(node, s, s.to); cause != "" {
			return cause
		}
	}
	return ""
}

// of returns the report that counts the jobs of a queue.
func (r *Report) of(queue string) *Report {
	if !isFast(queue) {
		return r
	}
	if r.Fast == nil {
		r.Fast = &Report{byQueue: r.byQueue, Repeats: map[string]int{}, unseen: map[string]int{}}
	}
	return r.Fast
}

// fastRows are the part of the table about the fast way.
func (r *Report) fastRows() (rows [][2]string) {
	f := r.Fast
	if f == nil {
		return nil
	}
	row := func(name, format string, args ...any) {
		rows = append(rows, [2]string{name, fmt.Sprintf(format, args...)})
	}

	row("more jobs, on the fast way", "%d accepted, %d of unknown outcome", f.accepted, f.Unknown)
	row("  deliveries", "%d", f.deliveries)
	row("  reserved ahead, at least", "%d", r.use.reservedAhead)
	row("  async acks", "%d", r.use.asyncAcks)
	row("  batches", "%d, with %d jobs", r.use.batches, r.use.batched)
	for _, cause := range slices.Sorted(maps.Keys(f.Repeats)) {
		row("  repeats, "+cause, "%d", f.Repeats[cause])
	}
	for _, cause := range slices.Sorted(maps.Keys(f.unseen)) {
		row("  attempts that nobody saw, "+cause, "%d", f.unseen[cause])
	}
	row("  acked", "%d, and %d by a call of unknown outcome", f.acked, f.AckedMaybe)
	row("  failed", "%d", f.failed)
	return rows
}

// AwaitFastWay waits until the record shows each part of the fast way in use. A node reserves ahead only once its jobs
// have been short for a while. On a busy machine they never are under the whole load, so the rest of it waits.
func (l *Loader) AwaitFastWay() {
	l.t.Helper()
	if err := l.Tell("hold"); err != nil {
		l.t.Fatal(err)
	}

	Eventually(l.t, "the load uses the fast way", func() bool {
		Pause(l.t.Context(), fastPause/4) // reading the record competes with the load
		record := ReadFile(l.t, l.record)
		wholeLines := record[:bytes.LastIndexByte(record, '\n')+1]

		h := newHistory(allRules)
		if err := h.read(bytes.NewReader(wholeLines)); err != nil {
			l.t.Fatalf("the record: %v", err)
		}
		return h.use.isComplete()
	})

	if err := l.Tell("resume"); err != nil {
		l.t.Fatal(err)
	}
}

// RequireFastWay fails the test unless each part of the fast way was used.
func (r *Report) RequireFastWay(t *testing.T) {
	t.Helper()
	if !r.use.isComplete() {
		Fatalf(t, "the fast way was not used: %+v", r.use)
	}
}
