package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers/hosts"
)

// timeOutIn starts the timer of an attempt. It fires after wait, when the attempt has run for limit in total.
func (rs *Runners) timeOutIn(a *attempt, wait, limit time.Duration) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if a.runner.running == a {
		a.timer = rs.cfg.Clock.AfterFunc(wait, func() { rs.timeOut(a, limit) })
	}
}

// timeOut interrupts an attempt that has run for limit, unless a touch has given it more time.
func (rs *Runners) timeOut(a *attempt, limit time.Duration) {
	held, _ := rs.cfg.Reservations.Reserved(nil, rs.cfg.Session.Session())
	for i := range held {
		if d := &held[i]; d.Lease == a.delivery.Lease && d.Timeout > limit {
			rs.timeOutIn(a, d.Timeout-limit, d.Timeout)
			return
		}
	}

	reason := queue.TimeoutReason(limit)
	rs.mu.Lock()
	if a.runner.running != a || a.interrupted != nil {
		rs.mu.Unlock()
		return
	}
	a.interrupted = &interruption{command.TimedOut, reason}
	kept := a.runner.reserver != nil
	rs.mu.Unlock()

	if kept {
		rs.jobLog(&a.delivery).Warn("a job that its script has kept " + reason)
		rs.takeBack(a)
		return
	}
	rs.jobLog(&a.delivery).Warn("an attempt " + reason + " and is interrupted")
	rs.interrupt(a)
}

const reasonStopped = "it was deleted while it ran"

// markDeleted marks the attempt of a deleted job as interrupted. It returns true, once, if the caller must interrupt
// it. An attempt of pogo_queue_reserve cannot be interrupted, and one that is being settled ends anyway. mu is held.
func (rs *Runners) markDeleted(lease uint64) bool {
	a := rs.attempts[lease]
	if a == nil || a.interrupted != nil || a.runner.reserver != nil || rs.cfg.Attempts.Settling(lease) {
		return false
	}
	a.interrupted = &interruption{command.Interrupted, reasonStopped}
	return true
}

// interrupt stops an attempt; a.interrupted says why. If it does not end in time, it is inside an operation
// that PHP cannot interrupt, and its process is killed. That process runs nothing else.
func (rs *Runners) interrupt(a *attempt) {
	if a.runner.stop != nil {
		a.runner.stop()
		return
	}

	if pid := a.runner.conn.Peer.PID; a.interrupted.cause == command.TimedOut {
		rs.cfg.Processes.TimeOut(pid, a.delivery.Lease)
	} else {
		rs.cfg.Processes.Interrupt(pid, a.delivery.Lease)
	}

	rs.mu.Lock()
	defer rs.mu.Unlock()
	if a.runner.running != a {
		return
	}
	a.stuck = rs.cfg.Clock.AfterFunc(max(rs.set.Load().killGrace, hosts.MinGrace), func() { rs.kill(a) })
}

// kill kills the process of a stuck attempt, if it is a host. Other processes do not belong to the node.
func (rs *Runners) kill(a *attempt) {
	rs.mu.Lock()
	runs := a.runner.running == a
	rs.mu.Unlock()
	if runs && rs.cfg.Processes.Kill(a.runner.conn.Peer.PID, "a job was stuck") {
		const message = "a job was stuck in an operation that PHP cannot interrupt: its process was killed"
		rs.jobLog(&a.delivery).Error(message, "worker", a.runner.worker)
	}
}
