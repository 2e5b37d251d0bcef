package workers

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers/attempts"
)

// Every node keeps every reserved job in memory. Workers hold one each, but a script may call pogo_queue_reserve
// again and again. So the jobs that scripts hold without settling have limits.
//
// A call is refused once a limit is reached: the size of its job is not known before. A connection that holds
// nothing is never refused. So any payload can be delivered, and scripts that settle their jobs go on working.

// holding counts jobs that were taken with pogo_queue_reserve, and the bytes of their payloads.
type holding struct{ jobs, bytes int }

// The limits.
var (
	maxHeldByConnection = holding{5_000, 32 << 20}
	maxHeldByNode       = holding{20_000, 256 << 20}
)

// warnEvery is how often a script, and the node's log, hear of refused calls.
const warnEvery = time.Minute

func (h holding) reaches(limit holding) bool { return h.jobs >= limit.jobs || h.bytes >= limit.bytes }

func (h *holding) add(jobs, bytes int) { h.jobs, h.bytes = h.jobs+jobs, h.bytes+bytes }

// account is what a script holds, or all scripts of the node.
type account struct {
	holding    holding
	quietUntil time.Duration // no refusal is reported before, by Clock.Mono
}

// heldJobs has the jobs that a script holds while it does other things. Runners.mu guards it.
type heldJobs struct {
	account
	rs   *Runners
	held map[*attempts.Attempt]holding // with what each counts against the limits

	// Deliveries that were settled. client.Client remembers them until the next request, so a repeated
	// ack, release, postpone or fail gets the same answer as the first.
	settled []*queue.Delivery
}

func newHeldJobs(rs *Runners) heldJobs {
	return heldJobs{rs: rs, held: map[*attempts.Attempt]holding{}}
}

// hold adds an attempt. It reports false if that is being ended.
func (h *heldJobs) hold(a *attempts.Attempt) bool {
	isOpen := h.rs.attempts.Hold(a)
	if isOpen {
		h.held[a] = holding{}
		h.count(a, holding{1, a.Delivery.PayloadSize()})
	}
	return isOpen
}

// count sets what a held job counts against the limits. That is nothing as soon as the script begins to settle it,
// because its next request may come before reconcile has seen the result.
func (h *heldJobs) count(a *attempts.Attempt, as holding) {
	if was, isHeld := h.held[a]; isHeld {
		h.held[a] = as
		h.holding.add(as.jobs-was.jobs, as.bytes-was.bytes)
		h.rs.held.holding.add(as.jobs-was.jobs, as.bytes-was.bytes)
	}
}

func (h *heldJobs) vacate(a *attempts.Attempt, _ command.Cause) handling {
	h.count(a, holding{})
	delete(h.held, a)
	return handling{}
}

// dropSettled ends a held attempt whose job was settled. The owner of such an attempt embeds heldJobs.
func dropSettled(a *attempts.Attempt) { a.Owner.(interface{ drop(*attempts.Attempt) }).drop(a) }

func (h *heldJobs) drop(a *attempts.Attempt) {
	h.vacate(a, command.Unsettled)
	h.settled = append(h.settled, &a.Delivery)
}

// forgetSettled lets the queue's client forget the deliveries that were settled.
func (h *heldJobs) forgetSettled() {
	settled := h.settled
	if len(settled) == 0 {
		return
	}

	h.settled = nil
	h.rs.mu.afterwards(func() {
		ctx, cancel := settleContext()
		defer cancel()
		for _, d := range settled {
			_, _ = h.rs.cfg.Attempts.End(ctx, d, command.Interrupted, "") // there is nothing left to release
		}
	})
}

// release ends all attempts of a script that gets no more. It takes Runners.mu.
func (h *heldJobs) release(ctx context.Context, cause command.Cause, reason string) {
	h.rs.mu.Lock()
	held := slices.Collect(maps.Keys(h.held))
	h.rs.mu.Unlock()

	h.rs.finishAll(ctx, held, cause, reason)

	h.rs.mu.Lock()
	defer h.rs.mu.Unlock()
	h.forgetSettled() // reconcile may have added some meanwhile
}

// onlyJob returns the one job that the script has, or nil if it has none or several.
func (h *heldJobs) onlyJob() *queue.Delivery {
	if len(h.held)+len(h.settled) != 1 {
		return nil
	}
	for a := range h.held {
		return &a.Delivery
	}
	return h.settled[0]
}

// room returns how many jobs a request may get, if it is not refused.
func (h *heldJobs) room() int {
	node := h.rs.held.holding
	if node.reaches(maxHeldByNode) {
		return 1
	}
	return min(maxHeldByConnection.jobs-h.holding.jobs, maxHeldByNode.jobs-node.jobs)
}

// refusal returns why the script may not reserve another job, or "".
func (h *heldJobs) refusal() string {
	switch node := h.rs.held.holding; {
	case h.holding.reaches(maxHeldByConnection):
		return "this script holds " + h.holding.against(maxHeldByConnection)
	case h.holding.jobs > 0 && node.reaches(maxHeldByNode):
		return "the scripts of this node hold " + node.against(maxHeldByNode)
	}
	return ""
}

// against says what is held, and what to do at that limit.
func (h holding) against(limit holding) string {
	return fmt.Sprintf("%d unsettled jobs with %d MiB, and the limit is %d jobs or %d MiB: "+
		"ack, release or fail some to get more", h.jobs, h.bytes>>20, limit.jobs, limit.bytes>>20)
}

// timeToWarn reports whether the quiet time is over, and then begins the next.
func (a *account) timeToWarn(now time.Duration) bool {
	if now < a.quietUntil {
		return false
	}
	a.quietUntil = now + warnEvery
	return true
}

// refuse answers a request that is refused.
func (r *reserver) refuse(why string) {
	rs, now := r.rs, r.rs.cfg.Clock.Mono()
	if rs.held.timeToWarn(now) {
		details := []any{"reason", why, "pid", r.request.conn.Peer.PID, "queues", r.order.queues}
		rs.mu.afterwards(func() { rs.cfg.Log.Warn("pogo_queue_reserve is refused", details...) })
	}

	var warning []byte
	if r.timeToWarn(now) {
		warning = []byte(why)
	}
	r.request.answer(int32(command.Failure), warning)
}
