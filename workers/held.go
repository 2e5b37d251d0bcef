package workers

import (
	"fmt"
	"log/slog"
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

// count counts the job of a runner against the limits of its reserver and of the node.
func (all *reservers) count(r *runner, job holding) {
	r.counted = job
	r.reserver.holding.add(job.jobs, job.bytes)
	all.holding.add(job.jobs, job.bytes)
}

// uncount undoes count, once. It is called as soon as the script begins to settle the job, because its next
// call may come before reconcile has seen the result.
func (all *reservers) uncount(r *runner) {
	job := r.counted
	if job.jobs == 0 {
		return
	}
	r.counted = holding{}
	r.reserver.holding.add(-job.jobs, -job.bytes)
	all.holding.add(-job.jobs, -job.bytes)
}

// room returns how many jobs a call of res may get, if it is not refused.
func (all *reservers) room(res *reserver) int {
	if all.holding.reaches(maxHeldByNode) {
		return 1
	}
	return min(maxHeldByConnection.jobs-res.holding.jobs, maxHeldByNode.jobs-all.holding.jobs)
}

// mayKeep reports whether a worker's script may keep another job beside those that res holds.
func (all *reservers) mayKeep(res *reserver) bool {
	return !res.holding.reaches(maxHeldByConnection) && !all.holding.reaches(maxHeldByNode)
}

// refusal is why a call of pogo_queue_reserve gets no job, and who hears of it.
type refusal struct {
	why       string
	warn, log bool // the script; the node's log
}

// refusal returns nil if res may hold another job. now is by Clock.Mono.
func (all *reservers) refusal(res *reserver, now time.Duration) *refusal {
	var why string
	switch {
	case res.holding.reaches(maxHeldByConnection):
		why = "this script holds " + res.holding.against(maxHeldByConnection)
	case res.holding.jobs > 0 && all.holding.reaches(maxHeldByNode):
		why = "the scripts of this node hold " + all.holding.against(maxHeldByNode)
	default:
		return nil
	}
	return &refusal{why: why, warn: timeToWarn(&res.quietUntil, now), log: timeToWarn(&all.quietUntil, now)}
}

// against says what is held, and what to do at that limit.
func (h holding) against(limit holding) string {
	return fmt.Sprintf("%d unsettled jobs with %d MiB, and the limit is %d jobs or %d MiB: "+
		"ack, release or fail some to get more", h.jobs, h.bytes>>20, limit.jobs, limit.bytes>>20)
}

// timeToWarn reports whether the quiet time is over, and then begins the next.
func timeToWarn(quietUntil *time.Duration, now time.Duration) bool {
	if now < *quietUntil {
		return false
	}
	*quietUntil = now + warnEvery
	return true
}

// answer answers the call that is refused.
func (r *refusal) answer(c *link.Conn, queues []string, log *slog.Logger) error {
	if r.log {
		log.Warn("pogo_queue_reserve is refused", "reason", r.why, "pid", c.Peer.PID, "queues", queues)
	}
	var warning []byte
	if r.warn {
		warning = []byte(r.why)
	}
	return c.Answer(int32(command.Failure), warning)
}
