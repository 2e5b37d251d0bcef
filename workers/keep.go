package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/attempts"
)

// A worker's script that collects jobs, to handle them together, keeps each when it asks for the next. A kept job is
// held like one of pogo_queue_reserve, but until the script ends. It shares the blame for that end, because any of the
// collected jobs may be the cause.

// keptJobs has the jobs that the script of a loop keeps.
type keptJobs struct {
	heldJobs
	loop    *loop
	keeps   uint64 // the lease of the last job that the script has asked to keep
	watched bool
	late    []*attempts.Attempt // have timed out while the script worked, perhaps on them
}

// Keep is a runner's call during an attempt. The answer is 1 if its next call will not release the job, or else 0.
func (rs *Runners) Keep(c *link.Conn, lease uint64) error {
	code := int32(0)

	rs.mu.Lock()
	if l := rs.loops[c]; l != nil && l.runs(lease) && rs.attempts.State(l.running).IsOpen() && l.kept.hasRoom() {
		l.kept.keeps = lease
		code = 1
	}
	rs.mu.Unlock()

	return c.Answer(code, nil)
}

func (k *keptJobs) hasRoom() bool {
	return !k.holding.reaches(maxHeldByConnection) && !k.rs.held.holding.reaches(maxHeldByNode)
}

// collect frees the loop of a job that its script keeps, unless that attempt is being ended.
func (k *keptJobs) collect() {
	a := k.loop.running
	isKept := k.loop.runs(k.keeps) && k.hold(a)
	if isKept {
		a.Owner = k
		handler := k.loop.vacate(a, command.Unsettled)
		k.rs.mu.afterwards(func() { handler.untieWithin(settleTimeout, k.rs.cfg.Untie) })
	}
	k.forgetSettled()

	if late := k.late; len(late) > 0 {
		k.late = nil
		k.rs.mu.afterwards(func() {
			ctx, cancel := settleContext()
			defer cancel()
			k.rs.finishAll(ctx, late, command.TimedOut, "")
		})
	}
}

func (k *keptJobs) settles(a *attempts.Attempt, _ bool, _ time.Time) bool {
	k.count(a, holding{})
	return false
}

func (k *keptJobs) setting() setting {
	return setting{conn: k.loop.conn, pid: k.loop.conn.Peer.PID, reserved: true}
}

// end releases the kept jobs, when the script has ended. It takes Runners.mu.
func (k *keptJobs) end(cause command.Cause, reason string) {
	ctx, cancel := settleContext()
	defer cancel()
	k.release(ctx, cause, reason)
	k.rs.signal()
}

// takeBack ends an attempt that no process will end: a tentative one that was not accepted, or a held job that has
// timed out or lost its lease. If a worker's script has kept that job, the script is watched from now on. A script
// that works may be handling the job, so one that has timed out stays until the script's next call, or its end.
func (rs *Runners) takeBack(a *attempts.Attempt, cause command.Cause) {
	rs.mu.Lock()
	k, isKept := a.Owner.(*keptJobs)
	stays := isKept && cause == command.TimedOut && !k.loop.request.waits
	if stays {
		k.late = append(k.late, a)
	}
	if isKept && !k.watched {
		grace := rs.roster.killGrace()
		first, later := grace, max(grace, a.Delivery.Timeout)
		if cause != command.TimedOut {
			first = later
		}
		k.watch(first, later)
	}
	rs.mu.Unlock()

	if stays {
		rs.attempts.KeepLease(a)
	} else {
		rs.finish(a, cause, "")
	}
}

// watch watches a script that still has a job that it must not have. If it hangs while it handles its
// collected jobs, it runs no attempt that could be interrupted. So it is killed if it neither runs one nor calls
// between two looks. The watch ends when the script rests.
func (k *keptJobs) watch(next, later time.Duration) {
	rs, l := k.rs, k.loop
	isOnItsOwn := func() bool { return !l.request.waits && l.running == nil }
	last, wasOnItsOwn := l.request, isOnItsOwn()
	k.watched = true

	rs.cfg.Clock.AfterFunc(next, func() {
		rs.mu.Lock()
		defer rs.mu.Unlock()

		k.watched = false
		switch {
		case l.isGone():
		case l.request.waits && l.request.wait > 0: // it rests
		case l.request == last && wasOnItsOwn && isOnItsOwn():
			rs.mu.afterwards(func() { rs.cfg.Processes.Kill(l.conn.Peer.PID, "a batch was stuck") })
		default:
			k.watch(later, later)
		}
	})
}
