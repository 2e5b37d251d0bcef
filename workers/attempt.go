package workers

import (
	"context"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/hosts"
)

// runner runs one attempt at a time. Usually it is a connection that has called Next, from a PHP
// host or from the command line.
type runner struct {
	conn       *link.Conn
	worker     string
	waiting    bool          // in Next or Wait
	limit      *waitLimit    // of its last call; nil: that was Next
	running    *attempt      // nil between attempts
	jobs       int           // attempts that it began
	quick      bool          // its last handler came back to Next right after it had settled
	almostFree bool          // it is quick and its handler is settling, so it counts as free
	usual      time.Duration // moving average of the time that its attempts take
	calls      int           // of Next and Wait
	frame      uint64        // of the last of them, see link.Conn.Frames
	calledOff  bool          // its script no longer waits for that one (calloff.go)
	kept       *reserver     // holds the jobs that its script keeps (keep.go); nil until the first
	watched    bool          // it may hang in a batch
	// Set if this runner stands for a call of pogo_queue_reserve, or for a delivery that a script holds.
	reserver *reserver

	// Set only for a Program, which has no connection.
	execute    func(*attempt) // runs the program, and ends the attempt
	stop       func()
	programPID atomic.Int64 // 0 until it has started
}

// attempt is one handler that was started.
type attempt struct {
	delivery    queue.Delivery
	runner      *runner
	began       time.Time
	ahead       bool          // its script need not wait for its ack; never changes
	acked       bool          // it has sent such an ack
	timer       clock.Timer   // interrupts it at the job's time-out
	stuck       clock.Timer   // after an interrupt: kills its process if it has not ended
	settled     time.Time     // when its handler began to settle it; zero: not yet
	interrupted *interruption // nil until the node decides to interrupt it
	offered     bool          // its script has not accepted it, so it has certainly not begun (wait.go)
	withdraw    clock.Timer   // takes an offer back
	withdrawn   bool          // the offer can no longer be accepted
	keep        bool          // its script has asked to keep the job (keep.go)
	counted     bool          // against the limits of held jobs (held.go)
	handling    handling      // unused if it was taken with pogo_queue_reserve: the reserver has one for all
}

// interruption says why the node interrupts an attempt.
type interruption struct {
	cause  command.Cause
	reason string
}

// lostBy returns the cause and reason for an attempt whose process has exited. If the node stopped the
// process, the attempt does not count against the job.
func lostBy(e hosts.Exit) (command.Cause, string) {
	reason := "PHP ended by " + e.How
	if e.Planned {
		return command.Interrupted, reason
	}
	return command.Crashed, reason
}

// begin makes r run d. mu is held.
func (rs *Runners) begin(r *runner, d queue.Delivery) *attempt {
	a := &attempt{delivery: d, runner: r, began: rs.cfg.Clock.Now()}
	a.ahead = rs.mayOweLocked(a)
	r.waiting, r.running = false, a
	r.jobs++
	rs.offerLocked(a)
	rs.attempts[d.Lease] = a
	rs.handled[d.Lease] = false
	if r.reserver != nil {
		r.reserver.took(a)
		rs.countHeld(a)
	}
	rs.cfg.Attempts.Begin(&a.delivery, func() { rs.settling(a) })
	return a
}

// later runs f in a goroutine, so that reconcile does not wait for it. f ends with its write (the runner
// reads, or its connection closes) or by settleTimeout.
func (rs *Runners) later(f func()) { rs.wg.Go(f) }

// setFree notes that a runner, still in Next, is free again.
func (rs *Runners) setFree(r *runner) {
	rs.mu.Lock()
	_, connected := rs.runners[r.conn]
	leave := connected && (r.calledOff || rs.leavesLocked(r))
	r.waiting = connected && !leave
	next := rs.startPendingLocked(r)
	if r.waiting {
		rs.limitLocked(r)
	}
	rs.mu.Unlock()

	if next != nil {
		rs.deliver(next)
		return
	}
	if leave {
		_ = r.conn.Answer(0, nil) // a runner that is gone needs no answer
	}
	rs.signal()
}

// settleTimeout bounds one try to propose the end of an attempt, together with freeing its locks. If that fails, the
// node owes it (owed.go).
const settleTimeout = 10 * time.Second

// finish ends an attempt. It frees the runner, and releases the job unless the handler settled it.
// Only the first call for an attempt has an effect.
func (rs *Runners) finish(a *attempt, cause command.Cause, reason string) (released bool) {
	defer rs.signal()
	return rs.finishQuietly(a, cause, reason)
}

// finishQuietly is finish for a caller that wakes reconcile itself, if that is needed.
func (rs *Runners) finishQuietly(a *attempt, cause command.Cause, reason string) (released bool) {
	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	return rs.finishWithin(ctx, a, cause, reason)
}

// finishWithin is finishQuietly for a caller that has spent some of settleTimeout already.
func (rs *Runners) finishWithin(ctx context.Context, a *attempt, cause command.Cause, reason string) (released bool) {
	rs.mu.Lock()
	if a.runner.running != a {
		rs.mu.Unlock()
		return false
	}

	now := rs.cfg.Clock.Now()
	a.runner.running, a.runner.almostFree = nil, false
	a.runner.quick = !a.settled.IsZero() && now.Sub(a.settled) < quickReturn
	rs.dropAttempt(a)
	rs.remember(a)
	if a.runner.reserver != nil {
		delete(a.runner.reserver.held, a.delivery.Lease)
	}

	if a.offered || cause == command.Unstarted {
		cause, reason = command.Unstarted, ""
		a.runner.jobs--
	} else if a.interrupted != nil {
		cause, reason = a.interrupted.cause, a.interrupted.reason
	}
	if cause != command.Unstarted {
		a.runner.noteTime(now.Sub(a.began))
	}
	ended := a.handling.take()
	rs.mu.Unlock()

	rs.untie(ctx, ended) // first, so that the job's next attempt finds its locks free
	released, err := rs.cfg.Attempts.End(ctx, &a.delivery, cause, reason)
	switch {
	case err != nil:
		rs.owe(&debt{delivery: &a.delivery, cause: cause, reason: reason}, err)
	case released:
		rs.logRelease(&a.delivery, cause, reason)
	}
	return released
}

// dropAttempt forgets an attempt, and tells Drain when it was the last. mu is held.
func (rs *Runners) dropAttempt(a *attempt) {
	delete(rs.attempts, a.delivery.Lease)
	for _, timer := range []clock.Timer{a.timer, a.stuck, a.withdraw} {
		if timer != nil {
			timer.Stop()
		}
	}
	rs.uncountHeld(a)
	rs.noteIdleLocked()
}

// giveBack releases a delivery that found no runner in time.
func (rs *Runners) giveBack(d queue.Delivery) {
	rs.later(func() {
		ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
		defer cancel()
		if err := rs.cfg.Attempts.GiveBack(ctx, &d); err != nil {
			rs.owe(&debt{delivery: &d, cause: command.Unstarted}, err)
		}
	})
}
