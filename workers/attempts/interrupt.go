package attempts

import (
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
	"pogod/workers/joblog"
)

// An attempt is interrupted in two steps. First it is marked with the reason, which happens once. Then its process is
// told. It stays in the table until that process says that it has ended, or is gone.

// Marked has the attempts that Sweep has marked. The caller must stop them.
type Marked struct {
	Deleted    []*Attempt // their jobs were deleted; none is held
	Lost       []*Attempt // their leases are gone
	Unanswered []*Attempt // held, and the call that settles them has failed
}

// Sweep compares the attempts with the state, and marks those that must not go on. find returns nil for a lease that
// the state no longer has. While the session is overdue, every lease counts as lost that would not outlive it.
//
// No call of its script ends a held attempt that was settled. So Sweep removes it and passes it to settled, which
// must not call the table.
func (t *Table) Sweep(
	find func(lease uint64) *queue.Delivery, freshness proposer.Freshness, settled func(*Attempt),
) (marked Marked) {
	t.mu.Lock()
	defer t.mu.Unlock()

	for lease, a := range t.running {
		if a.state.Interrupted != nil {
			continue
		}
		d := find(lease)

		switch {
		case d != nil && d.Stopping && !a.state.Held && !t.cfg.Queue.Settling(lease): // one that settles ends anyway
			a.state.Interrupted = &End{command.Interrupted, joblog.ReasonDeleted}
			marked.Deleted = append(marked.Deleted, a)
		case a.state.Held && !a.state.Settled.IsZero() && !t.cfg.Queue.Settling(lease):
			// Its script goes on, so nothing else would end it before its time-out.
			a.state.Interrupted = &End{command.Interrupted, "the cluster did not answer its script"}
			marked.Unanswered = append(marked.Unanswered, a)
		case d != nil && (freshness != proposer.Overdue || t.Outlives(a)): // still ours
		case !t.cfg.Queue.Settling(lease):
			a.state.Interrupted = &End{command.Interrupted, "its lease was lost"}
			marked.Lost = append(marked.Lost, a)
		case d == nil && a.state.Held:
			t.removeLocked(a)
			settled(a)
		}
	}
	return marked
}

// Outlives reports whether the node cannot stop an attempt, so that its job must not go to another script when the node
// stops or is cut off. The state then lets its lease outlive the session.
func (t *Table) Outlives(a *Attempt) bool {
	return queue.IsReserver(a.Delivery.Worker) && !t.cfg.Processes.IsHost(a.PID)
}

// MarkAll marks the attempts that have no mark yet, and returns all that run. The caller must stop them.
func (t *Table) MarkAll(why End) []*Attempt {
	t.mu.Lock()
	defer t.mu.Unlock()

	all := make([]*Attempt, 0, len(t.running))
	for _, a := range t.running {
		if a.state.Interrupted == nil {
			a.state.Interrupted = &why
		}
		all = append(all, a)
	}
	return all
}

// Interrupt stops an attempt that is marked. If it does not end in time, it is inside an operation that PHP cannot
// interrupt, and its process is killed. That process runs nothing else.
func (t *Table) Interrupt(a *Attempt) {
	if a.Stop != nil {
		a.Stop()
		return
	}

	if t.State(a).Interrupted.Cause == command.TimedOut {
		t.cfg.Processes.TimeOut(a.PID, a.Delivery.Lease)
	} else {
		t.cfg.Processes.Interrupt(a.PID, a.Delivery.Lease)
	}

	grace := t.cfg.KillGrace()
	t.mu.Lock()
	defer t.mu.Unlock()
	if !a.ended {
		a.stuck = t.cfg.Clock.AfterFunc(grace, func() { t.kill(a) })
	}
}

// kill kills the process of a stuck attempt, if it is a host. Other processes do not belong to the node.
func (t *Table) kill(a *Attempt) {
	t.mu.Lock()
	ended := a.ended
	t.mu.Unlock()
	if ended {
		return
	}

	killed := t.cfg.Processes.Kill(a.PID, "a job was stuck")
	if killed {
		const message = "a job was stuck in an operation that PHP cannot interrupt: its process was killed"
		joblog.For(t.cfg.Log, &a.Delivery).Error(message, "worker", a.Delivery.Worker)
	}
}

// StartTimeout starts the timer that stops an attempt at its job's time-out.
func (t *Table) StartTimeout(a *Attempt) { t.timeOutIn(a, a.Delivery.Timeout, a.Delivery.Timeout) }

// timeOutIn sets the timer of an attempt. It fires after wait, when the attempt has run for limit in total.
func (t *Table) timeOutIn(a *Attempt, wait, limit time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !a.ended {
		a.timeout = t.cfg.Clock.AfterFunc(wait, func() { t.timeOut(a, limit) })
	}
}

// timeOut stops an attempt that has run for limit, unless a touch has given it more time.
func (t *Table) timeOut(a *Attempt, limit time.Duration) {
	if longer := t.cfg.Timeout(a.Delivery.Lease); longer > limit {
		t.timeOutIn(a, longer-limit, longer)
		return
	}

	reason := queue.TimeoutReason(limit)
	t.mu.Lock()
	marks := !a.ended && a.state.Interrupted == nil
	if marks {
		a.state.Interrupted = &End{command.TimedOut, reason}
	}
	held := a.state.Held
	t.mu.Unlock()

	if !held {
		t.KeepLease(a)
	}
	if !marks {
		return
	}

	log := joblog.For(t.cfg.Log, &a.Delivery)
	if held {
		log.Warn("a job that its script has kept " + reason)
		t.cfg.TakeBack(a, command.TimedOut)
		return
	}
	log.Warn("an attempt " + reason + " and is interrupted")
	t.Interrupt(a)
}
