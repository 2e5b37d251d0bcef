package workers

import (
	"context"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
)

// A worker with WorkAhead does not wait for the log between two short jobs. Its credits ask for the jobs that its
// runners will need next. Those are pending in the node, not in a process, so whichever runner comes free takes the
// first. Its scripts need not wait for their acks either. One entry then acks some jobs and reserves as many.

const (
	// shortJob is the longest usual time of a runner's jobs for which any are reserved ahead.
	shortJob = 10 * time.Millisecond
	// aheadFor is how long the jobs that are reserved ahead should last: some commits of a slow disk.
	aheadFor = 25 * time.Millisecond
	// maxAheadWait is how long they may wait for a runner. Then they go back, for other nodes and other workers.
	maxAheadWait = 50 * time.Millisecond

	// A worker asks for no more once it has so many jobs, or bytes of payloads.
	maxAhead      = 256
	maxAheadBytes = 4 << 20

	// maxOwedAcks is how many acks the node may owe. Attempts that begin then must wait for theirs.
	maxOwedAcks = 1024
)

func (rs *Runners) worksAhead(worker string) bool {
	w := rs.worker(worker)
	return w != nil && w.WorkAhead
}

// noteTime notes how long an attempt has occupied the runner. One long job stops the reserving ahead, and some dozen
// short ones bring all of it back. Runners.mu is held.
func (r *runner) noteTime(took time.Duration) { r.usual += (min(took, 10*shortJob) - r.usual) / 8 }

// needs is how many jobs the runner is likely to start within aheadFor, or 0 unless they are short. Runners.mu is held.
func (r *runner) needs(now time.Time) int {
	atWork := r.wantsJob() || r.running != nil && now.Sub(r.running.began) < aheadFor
	if !atWork || r.usual >= shortJob {
		return 0
	}
	return int(aheadFor / max(r.usual, aheadFor/maxAhead))
}

// heldBack reports whether a job that was reserved ahead must go back, because its queue has been paused, held or
// limited since.
func (rs *Runners) heldBack(p *pending) bool {
	state, d := rs.cfg.Reservations, &p.delivery
	gate := state.Gate(d.Queue)
	return (state.Paused(d.Queue) || gate != nil && (!p.gated || gate.Closed())) && rs.worksAhead(d.Worker)
}

// noteReturningLocked notes that a job of a worker is going back. Until all are in their places again, a worker that
// works ahead gives back its later ones too, and asks for none. They would overtake those. mu is held.
func (rs *Runners) noteReturningLocked(worker string) {
	if rs.worksAhead(worker) && !slices.Contains(rs.returning, worker) {
		rs.returning = append(rs.returning, worker)
	}
}

// mayOweLocked reports whether the script of an attempt that begins need not wait for its ack. mu is held.
func (rs *Runners) mayOweLocked(a *attempt) bool {
	return rs.worksAhead(a.runner.worker) && rs.owedAcks < maxOwedAcks && rs.cfg.Reservations.Gate(a.delivery.Queue) == nil
}

// AckAsync is a runner's ack of its attempt, which has no answer. The node owes it until it is committed.
func (rs *Runners) AckAsync(c *link.Conn, lease uint64) {
	rs.mu.Lock()
	a := rs.attempts[lease]
	if a == nil || a.runner.conn != c || !a.ahead || a.acked { // the node has ended the attempt, and released its job
		rs.mu.Unlock()
		return
	}
	a.acked = true
	rs.owedAcks++
	when := command.AtOnce // its entry brings the next job
	if len(rs.pending[a.runner.worker].jobs) > 0 {
		when = command.Soon
	}
	rs.mu.Unlock()

	rs.cfg.Attempts.AckAsync(&a.delivery, when, func(err error) {
		if err != nil {
			rs.jobLog(&a.delivery).Warn("a job was done, but its ack was not taken: it may run again", "error", err)
		}
		rs.mu.Lock()
		defer rs.mu.Unlock()
		rs.owedAcks--
		rs.noteIdleLocked()
	})
}

// lastLookWithin bounds giveBackLast.
const lastLookWithin = time.Second

// giveBackLast gives back the jobs that were on their way when the node began to drain. The end of the session would
// count an attempt for each.
func (rs *Runners) giveBackLast() {
	rs.mu.Lock()
	needed := rs.draining && rs.view.fresh && rs.view.newest > 0
	rs.mu.Unlock()
	if !needed {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), lastLookWithin)
	defer cancel()
	rs.reconcile(nil) // the leader hears that nothing is free
	if rs.cfg.Attempts.CatchUp(ctx) == nil {
		rs.reconcile(nil)
	}
}
