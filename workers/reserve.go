package workers

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/raftfsm/leader"
)

// pogo_queue_reserve is for scripts that have their own loop. A connection may ask for a delivery at any time, and
// hold several. While it waits, the leader counts it as a free runner of a worker named after its queues.
// Each delivery is a normal attempt, with a runner of its own. It belongs to the connection, and nobody can
// interrupt it.

// reserver is a connection that has asked for a delivery.
type reserver struct {
	waiting    *runner // of the call that waits; nil: none does
	queues     []string
	most       int  // of that call, see Reserve
	noWait     bool // that call has a wait of 0: it takes only a job that is ready now
	timer      clock.Timer
	last       reserveCall
	held       map[uint64]*attempt // by lease
	holding    holding             // those that count against the limits (held.go)
	quietUntil time.Duration       // its script gets no warning before, by Clock.Mono
	// Deliveries that were settled. client.Client remembers them until the next call, so a repeated
	// ack, release, postpone or fail gets the same answer as the first.
	settled []queue.Delivery
	// Its script works on jobs from a delivery until it asks again while it holds none, whatever becomes of the leases.
	working  bool
	handling handling
}

// reservePrefix begins the worker names under which reservers are offered to the leader. No [[worker]] has a
// '/' in its name.
const reservePrefix = "reserve/"

func reserveWorker(queues []string) string { return reservePrefix + strings.Join(queues, "/") }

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
	empty := noWait && !rs.anyReady(queues)
	if noWait {
		wait = noWaitLimit
	}

	rs.mu.Lock()
	res := rs.reservers[c]
	if res == nil {
		res = &reserver{held: map[uint64]*attempt{}}
		rs.reservers[c] = res
	}
	settled := res.settled
	res.settled = nil
	res.last = reserveCall{frame: c.Frames, wasWorking: res.working}

	if r := rs.refusalLocked(res); r != nil {
		rs.mu.Unlock()
		rs.forget(settled)
		return rs.refuse(c, queues, r)
	}
	if rs.draining || empty {
		code := int32(1)
		if rs.draining {
			code = 0
		}
		rs.mu.Unlock()
		rs.forget(settled)
		return c.Answer(code, nothing)
	}

	r := &runner{conn: c, worker: reserveWorker(queues), waiting: true, reserver: res}
	res.waiting, res.queues, res.noWait = r, queues, noWait
	res.most = min(most, rs.roomLocked(res))
	res.timer = rs.cfg.Clock.AfterFunc(wait, func() { rs.answerNothing(r) })
	rs.mu.Unlock()
	rs.forget(settled)
	rs.signal()
	return nil
}

func (rs *Runners) anyReady(queues []string) bool {
	return slices.ContainsFunc(queues, func(q string) bool {
		return rs.cfg.Reservations.Ready(q) > 0 && !rs.cfg.Reservations.Paused(q)
	})
}

// answerNothing ends a call that got no job. A job that arrives for it later is given back.
func (rs *Runners) answerNothing(r *runner) {
	rs.mu.Lock()
	waits := r.reserver.endCall(r)
	rs.mu.Unlock()
	if waits {
		_ = r.conn.Answer(1, nothing) // a connection that is gone needs no answer
		rs.signal()
	}
}

// endCall ends the call of r without an answer, and reports whether it still waited. mu is held.
func (res *reserver) endCall(r *runner) bool {
	if r == nil || res.waiting != r {
		return false
	}
	res.waiting, r.waiting = nil, false
	res.timer.Stop()
	return true
}

// took notes that the waiting call got a delivery. mu is held.
func (res *reserver) took(a *attempt) {
	res.endCall(a.runner)
	res.held[a.delivery.Lease] = a
	res.last.brought = append(res.last.brought, a.delivery.Lease)
	res.working = true
}

// callsWithoutJobs returns the calls with a wait of 0 whose queues have no ready job. Call it before
// reading the reservations: a job that has just been reserved is then among them.
func (rs *Runners) callsWithoutJobs() (calls []*runner) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, res := range rs.reservers {
		if res.waiting != nil && res.noWait && !rs.anyReady(res.queues) {
			calls = append(calls, res.waiting)
		}
	}
	return calls
}

// callEnded reports whether d was reserved for a call of pogo_queue_reserve that no longer waits. mu is held.
func (rs *Runners) callEnded(d *queue.Delivery) bool {
	if !strings.HasPrefix(d.Worker, reservePrefix) {
		return false
	}
	for _, res := range rs.reservers {
		if res.waiting != nil && res.waiting.worker == d.Worker {
			return false
		}
	}
	return true
}

// dropSettledLocked ends the attempt of a reserver whose job was settled. mu is held.
func (rs *Runners) dropSettledLocked(a *attempt) {
	res := a.runner.reserver
	delete(res.held, a.delivery.Lease)
	res.settled = append(res.settled, a.delivery)
	a.runner.running = nil
	rs.dropAttempt(a)
}

// forget ends attempts that were settled.
func (rs *Runners) forget(settled []queue.Delivery) {
	if len(settled) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	for i := range settled {
		_, _ = rs.cfg.Attempts.End(ctx, &settled[i], command.Interrupted, "") // there is nothing left to release
	}
}

// reserverCredits adds the waiting calls to all, as workers. mu is held.
func (rs *Runners) reserverCredits(all []leader.Worker) []leader.Worker {
	if len(rs.reservers) == 0 || rs.draining || !rs.view.fresh {
		return all
	}

	calls := map[string]leader.Worker{}
	for _, res := range rs.reservers {
		if res.waiting != nil {
			name := res.waiting.worker
			others := calls[name]
			calls[name] = leader.Worker{
				Name: name, Queues: res.queues, Free: others.Free + max(res.most, 1), Batches: others.Batches || res.most > 1,
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(calls)) {
		worker := calls[name]
		worker.Free = max(worker.Free-len(rs.pending[name].jobs), 0)
		all = append(all, worker)
	}
	return all
}

// releaseHeld releases the jobs that a connection holds, and ends its waiting call. It runs when
// the connection has closed, or when the attempt that reserved the jobs has ended.
func (rs *Runners) releaseHeld(c *link.Conn, reason string) {
	rs.mu.Lock()
	res := rs.reservers[c]
	if res == nil {
		rs.mu.Unlock()
		return
	}
	delete(rs.reservers, c)
	waited := res.endCall(res.waiting)
	holds := len(res.held) > 0
	handled := res.handling.take()
	rs.mu.Unlock()

	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	rs.untie(ctx, handled) // first, as in finish

	rs.finishHeld(ctx, res, command.Interrupted, reason)
	if waited || holds {
		rs.signal()
	}
}

// finishHeld ends all attempts of a reserver that gets no more.
func (rs *Runners) finishHeld(ctx context.Context, res *reserver, cause command.Cause, reason string) {
	rs.mu.Lock()
	held := slices.Collect(maps.Values(res.held))
	rs.mu.Unlock()

	rs.finishAll(ctx, held, cause, reason)

	rs.mu.Lock()
	settled := res.settled // reconcile may have added some meanwhile
	res.settled = nil
	rs.mu.Unlock()
	rs.forget(settled)
}

// finishAll ends attempts together, so that they share log entries.
func (rs *Runners) finishAll(ctx context.Context, all []*attempt, cause command.Cause, reason string) {
	var ended sync.WaitGroup
	for _, a := range all {
		ended.Go(func() { rs.finishWithin(ctx, a, cause, reason) })
	}
	ended.Wait()
}

// drainReservers ends the calls that wait, and returns them to be answered. mu is held.
func (rs *Runners) drainReservers() (calls []*runner) {
	for _, res := range rs.reservers {
		if r := res.waiting; res.endCall(r) {
			calls = append(calls, r)
		}
	}
	return calls
}
