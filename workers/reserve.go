package workers

import (
	"context"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
)

// null is the answer of Reserve without a delivery.
var null = []byte("null")

// Reserve is a connection's call for one delivery, from the first of the queues that has a job. The
// answer is 1 and the delivery's message, or 1 and "null" if no job came within wait. A draining
// node answers 0 and "null". The connection holds the delivery until it is settled, or until
// Closed, Next or the job's time-out frees it. If it holds too much, the answer is 5, now and then with a warning.
//
// With most above 0, the answer is a list of up to that many messages. It does not wait for more than the first.
func (rs *Runners) Reserve(c *link.Conn, queues []string, wait time.Duration, most int) error {
	rs.reserve(c, queues, wait, most, false)
	return nil
}

// ReserveAhead is Reserve without a wait, for a script that is to work ahead as a worker with WorkAhead does. In a
// cluster it does so only with inCluster.
func (rs *Runners) ReserveAhead(c *link.Conn, queues []string, inCluster bool) error {
	rs.reserve(c, queues, 0, 0, rs.cfg.Alone || inCluster)
	return nil
}

func (rs *Runners) reserve(c *link.Conn, queues []string, wait time.Duration, most int, worksAhead bool) {
	holdsJobs := rs.endWork(c)
	rs.cfg.Scripts.Asks(c, holdsJobs)
	q := &request{rs: rs, conn: c, frame: c.Frames, wait: max(wait, 0), nothing: null}

	rs.mu.Lock()
	defer rs.mu.Unlock()
	r := rs.reserverOf(q)
	now := rs.cfg.Clock.Now()
	r.forgetSettled()
	r.beginRequest(q, queues, most, now)
	r.worksAhead = worksAhead

	mayBeAhead := r.hasAsked && r.namesUsualQueue() // and reconcile has not seen that job yet
	switch why := r.refusal(); {
	case why != "":
		r.refuse(why)
	case rs.roster.isDraining():
		q.answer(codeLeave, null)
	case !mayBeAhead && r.findsNoJob():
		q.answer(codeGoOn, null)
	default:
		q.waits = true
		started := most == 0 && r.mayStart() && rs.matcher.startPending(r, r.order.worker, now)
		if !started {
			q.awaitRound()
		}
	}
}

// reserverOf returns the reserver of a request's connection, and adds it at the first. mu is held.
func (rs *Runners) reserverOf(q *request) *reserver {
	r := rs.reservers[q.conn]
	if r == nil {
		r = &reserver{heldJobs: newHeldJobs(rs), request: q, pace: ahead.NewPace()}
		rs.reservers[q.conn] = r
		rs.matcher.add(r)
	}
	return r
}

// endWork is for a script that asks again. It frees its locks if it holds no unsettled job, and ends the attempt whose
// ack it has not waited for. It reports whether the script goes on working.
func (rs *Runners) endWork(c *link.Conn) (holdsJobs bool) {
	var handler handling
	var acked *attempts.Attempt
	rs.mu.Lock()
	if r := rs.reservers[c]; r != nil {
		acked, r.acked = r.acked, nil
		holdsJobs = r.holding.jobs > 0
		if !holdsJobs {
			r.work = 0
			handler = r.handling.take()
		}
	}
	rs.mu.Unlock()

	handler.untieWithin(noWaitLimit, rs.cfg.Untie) // the script expects its answer in time
	if acked != nil {
		ctx, cancel := settleContext()
		defer cancel()
		rs.finishWithin(ctx, acked, command.Interrupted, "")
	}
	return holdsJobs
}

// removeReserver releases the jobs that a connection has reserved, and ends its request. It runs when the connection
// has closed, or when the attempt that reserved the jobs has ended.
func (rs *Runners) removeReserver(c *link.Conn, reason string) {
	rs.mu.Lock()
	r := rs.reservers[c]
	if r == nil {
		rs.mu.Unlock()
		return
	}
	delete(rs.reservers, c)
	rs.matcher.remove(r)
	matters := r.request.waits || len(r.held) > 0 || r.hasAsked
	r.request.stopWaiting()
	r.endClaim()
	r.pace.Strays() // a settle that is still under way must not ask again
	handler := r.handling.take()
	rs.mu.Unlock()

	ctx, cancel := settleContext()
	defer cancel()
	handler.untie(ctx, rs.cfg.Untie) // first, as in finish

	r.release(ctx, command.Interrupted, reason)
	if matters {
		rs.signal()
	}
}

// ReturnAhead gives back the jobs of a queue that were reserved for expected calls, and waits until they are ready
// again. So a clear of that queue deletes them too.
func (rs *Runners) ReturnAhead(ctx context.Context, queue string) {
	if returned := rs.recall(reserverName(queue)); returned != nil {
		ctx, cancel := context.WithTimeout(ctx, noWaitLimit)
		defer cancel()
		wake.Wait(ctx, returned)
	}
}

// recall waits until the jobs of a worker are back.
type recall struct {
	worker   string
	needs    uint64 // the state must have this entry
	returned chan struct{}
}

// recall stops expecting calls for a worker. It returns nil if no job can be ahead for it.
func (rs *Runners) recall(worker string) <-chan struct{} {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if !rs.pending.Expects(worker) {
		return nil
	}
	for c, r := range rs.reservers {
		if r.usual.worker == worker {
			r.pace.Strays()
			rs.feeders[c].recall()
		}
	}

	returned := make(chan struct{})
	rs.recalls = append(rs.recalls, recall{worker, rs.cfg.Reservations.Applied(), returned})
	rs.signal()
	return returned
}

// endRecalls ends those whose jobs are back. mu is held.
func (rs *Runners) endRecalls() {
	for _, r := range rs.recalls {
		if rs.isBack(r.worker, r.needs) && !rs.pending.HasLaid(r.worker) {
			close(r.returned)
		}
	}
	rs.recalls = slices.DeleteFunc(rs.recalls, func(r recall) bool { return wake.Closed(r.returned) })
}

// isBack reports whether reconcile has seen that entry, and no job of the worker is on its way back. mu is held.
func (rs *Runners) isBack(worker string, needs uint64) bool {
	return needs <= rs.matcher.seen.applied && !rs.pending.IsReturning(worker)
}
