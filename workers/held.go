package workers

import (
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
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

// countHeld counts an attempt of a reserver against the limits. mu is held.
func (rs *Runners) countHeld(a *attempt) {
	a.counted = true
	a.runner.reserver.holding.add(1, len(a.delivery.Payload))
	rs.holding.add(1, len(a.delivery.Payload))
}

// uncountHeld undoes countHeld, once. It is called as soon as the script begins to settle the job, because its next
// call may come before reconcile has seen the result. mu is held.
func (rs *Runners) uncountHeld(a *attempt) {
	if a.counted {
		a.counted = false
		a.runner.reserver.holding.add(-1, -len(a.delivery.Payload))
		rs.holding.add(-1, -len(a.delivery.Payload))
	}
}

// roomLocked is how many jobs a call of res may get, if it is not refused. mu is held.
func (rs *Runners) roomLocked(res *reserver) int {
	if rs.holding.reaches(maxHeldByNode) {
		return 1
	}
	return min(maxHeldByConnection.jobs-res.holding.jobs, maxHeldByNode.jobs-rs.holding.jobs)
}

// refusal is why a call of pogo_queue_reserve gets no job, and who hears of it.
type refusal struct {
	why       string
	warn, log bool // the script; the node's log
}

// refusalLocked returns nil if res may hold another job. mu is held.
func (rs *Runners) refusalLocked(res *reserver) *refusal {
	var who string
	var held, limit holding
	switch {
	case res.holding.reaches(maxHeldByConnection):
		who, held, limit = "this script holds", res.holding, maxHeldByConnection
	case res.holding.jobs > 0 && rs.holding.reaches(maxHeldByNode):
		who, held, limit = "the scripts of this node hold", rs.holding, maxHeldByNode
	default:
		return nil
	}

	now := rs.cfg.Clock.Mono()
	return &refusal{
		why: fmt.Sprintf("%s %d unsettled jobs with %d MiB, and the limit is %d jobs or %d MiB: "+
			"ack, release or fail some to get more", who, held.jobs, held.bytes>>20, limit.jobs, limit.bytes>>20),
		warn: timeToWarn(&res.quietUntil, now), log: timeToWarn(&rs.quietUntil, now),
	}
}

// timeToWarn reports whether the quiet time is over, and then begins the next.
func timeToWarn(quietUntil *time.Duration, now time.Duration) bool {
	if now < *quietUntil {
		return false
	}
	*quietUntil = now + warnEvery
	return true
}

// refuse answers a call that is over a limit.
func (rs *Runners) refuse(c *link.Conn, queues []string, r *refusal) error {
	if r.log {
		rs.cfg.Log.Warn("pogo_queue_reserve is refused", "reason", r.why, "pid", c.Peer.PID, "queues", queues)
	}
	var warning []byte
	if r.warn {
		warning = []byte(r.why)
	}
	return c.Answer(int32(command.Failure), warning)
}
