package workers

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/attempts"
)

// pogo_queue_reserve is for scripts that have their own loop. A connection may ask for a delivery at any time, and
// hold several. While it waits, the leader counts it as a free runner of a worker named after its queues.
// Each delivery is a normal attempt, with a runner of its own. It belongs to the connection, and nobody can
// interrupt it.

// noWaitLimit bounds a call with a wait of 0. Even a ready job must be reserved through the log,
// and another runner may get it first.
const noWaitLimit = time.Second

// nothing is the answer without a delivery.
var nothing = []byte("null")

// Reserve is a connection's call for one delivery, from the first of the queues that has a job. The
// answer is 1 and the delivery's message, or 1 and "null" if no job came within wait. A draining
// node answers 0 and "null". The connection holds the delivery until it is settled, or until
// Closed, Next or the job's time-out frees it. If it holds too much, the answer is 5, now and then with a warning.
//
// With most above 0, the answer is a list of up to that many messages. It does not wait for more than the first.
func (rs *Runners) Reserve(c *link.Conn, queues []string, wait time.Duration, most int) error {
	rs.endWork(c)

	noWait := wait <= 0
	if noWait {
		wait = noWaitLimit
	}

	rs.mu.Lock()
	res := rs.reservers.beginCall(c)
	settled := res.takeSettled()
	refusal := rs.reservers.refusal(res, rs.cfg.Clock.Mono())
	draining := rs.roster.isDraining()
	returns := res.next.calls(queues, most, rs.cfg.Clock.Now())
	empty := noWait && !res.next.mayBeAhead(queues) && !anyAhead(rs.pending, queues) &&
		!anyReady(rs.cfg.Reservations, queues)

	var next *attempts.Attempt
	if refusal == nil && !draining && !empty {
		r := &runner{conn: c, worker: reserveWorker(queues), waiting: true, reserver: res}
		res.waiting = r
		res.queues = queues
		res.noWait = noWait
		res.most = min(most, rs.reservers.room(res))
		res.needs, res.returns = rs.cfg.Reservations.Applied(), returns
		next = rs.matcher.startNext(res)
		if next == nil {
			res.timer = rs.cfg.Clock.AfterFunc(wait, func() { rs.answerNothing(r) })
		}
	}
	rs.mu.Unlock()

	forget(rs.cfg.Attempts, settled)
	switch {
	case refusal != nil:
		return refusal.answer(c, queues, rs.cfg.Log)
	case draining:
		return c.Answer(0, nothing)
	case empty:
		return c.Answer(1, nothing)
	case next != nil:
		rs.deliver(next)
	default:
		rs.signal()
	}
	return nil
}

// startNext is startPending for a call of Reserve. A newer state may have deleted the job, so that needs a reconcile.
func (m *matcher) startNext(res *reserver) *attempts.Attempt {
	if !res.wantsJob() || res.most > 0 || res.needs > m.seen.applied {
		return nil
	}
	return m.startPending(res.waiting)
}

// endWork frees the locks of a script that asks again, if it is done with its earlier jobs.
func (rs *Runners) endWork(c *link.Conn) {
	rs.mu.Lock()
	handler := rs.reservers.endWork(c)
	rs.mu.Unlock()

	if handler.ctx != nil {
		ctx, cancel := context.WithTimeout(context.Background(), noWaitLimit) // the script expects its answer in time
		defer cancel()
		handler.untie(ctx, rs.cfg.Untie)
	}
}

// answerNothing ends a call that got no job. A job that arrives for it later is given back.
func (rs *Runners) answerNothing(r *runner) {
	rs.mu.Lock()
	waited := r.reserver.endCall(r)
	rs.mu.Unlock()

	if waited {
		_ = r.conn.Answer(1, nothing) // a connection that is gone needs no answer
		rs.signal()
	}
}

// releaseHeld releases the jobs that a connection holds, and ends its waiting call. It runs when
// the connection has closed, or when the attempt that reserved the jobs has ended.
func (rs *Runners) releaseHeld(c *link.Conn, reason string) {
	rs.mu.Lock()
	res := rs.reservers.byConn[c]
	if res == nil {
		rs.mu.Unlock()
		return
	}
	delete(rs.reservers.byConn, c)
	waited := res.endCall(res.waiting)
	holds := len(res.held) > 0 || res.next.hasAsked
	rs.reservers.comebacks.forget(&res.next)
	res.next = comeback{} // a settle that is still under way must not ask again
	handler := res.handling.take()
	rs.mu.Unlock()

	ctx, cancel := settleContext()
	defer cancel()
	handler.untie(ctx, rs.cfg.Untie) // first, as in finish

	rs.finishHeld(ctx, res, command.Interrupted, reason)
	if waited || holds {
		rs.signal()
	}
}
