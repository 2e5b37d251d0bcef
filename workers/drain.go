package workers

import (
	"context"
	"sync"

	"pogod/internal/command"
	"pogod/internal/wake"
)

// Drain stops handing out jobs, tells waiting runners to leave their loops, and waits
// until no attempt runs and no asynchronous ack is owed, or ctx ends. It reports whether all have ended;
// InterruptAll ends the others.
func (rs *Runners) Drain(ctx context.Context) (idle bool) {
	rs.mu.Lock()
	rs.draining = true
	calls := rs.drainReservers()
	ended := make(chan struct{})
	rs.idle = ended
	rs.noteIdleLocked()
	rs.mu.Unlock()

	rs.dismissWaiting()
	for _, r := range calls {
		_ = r.conn.Answer(0, nothing) // a connection that is gone needs no answer
	}

	return wake.Wait(ctx, ended)
}

// noteIdleLocked ends the wait of Drain if nothing is left to wait for. Acks are given up with their session.
// mu is held.
func (rs *Runners) noteIdleLocked() {
	if len(rs.attempts) == 0 && (rs.owedAcks == 0 || rs.view.overdue) && rs.idle != nil {
		close(rs.idle)
		rs.idle = nil
	}
}

// InterruptAll interrupts the attempts that still run and releases their jobs, as interruptions.
// Drain first.
func (rs *Runners) InterruptAll() {
	rs.mu.Lock()
	var left []*attempt
	for _, a := range rs.attempts {
		if a.interrupted == nil {
			a.interrupted = &interruption{command.Interrupted, "the node was shut down while it ran"}
		}
		left = append(left, a)

		// Its handler may be stuck in a call, and run on. The end of the session frees its locks, after the hosts have gone.
		if h := a.handling.take(); h.ctx != nil {
			h.end(errHandled)
		}
	}
	rs.mu.Unlock()

	var released sync.WaitGroup // together, so that they share log entries
	for _, a := range left {
		if a.runner.stop != nil { // its job is released when it has ended, which Close waits for
			a.runner.stop()
			continue
		}
		rs.cfg.Processes.Interrupt(a.runner.conn.Peer.PID, a.delivery.Lease)
		released.Go(func() { rs.finish(a, command.Interrupted, "") })
	}
	released.Wait()
}
