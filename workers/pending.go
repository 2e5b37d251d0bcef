package workers

import (
	"time"

	"pogod/queue"
	"pogod/raftfsm/proposer"
)

// pending is a reservation that waits for a runner.
type pending struct {
	delivery queue.Delivery
	since    time.Time
	startBy  time.Time // by this node's clock, because the state's time stands still with the node
	gated    bool      // its queue had a gate then
}

// maxReservedAge is how long after its reservation a job may still start. A lease lasts at least 5 s, and this
// node's state may be 3 s old (half the time to live of its session). That leaves 2 s in which the lease is valid.
const maxReservedAge = 2 * time.Second

// newPending is for a reservation that the node sees for the first time.
func (rs *Runners) newPending(d *queue.Delivery, now time.Time) *pending {
	gated := rs.cfg.Reservations.Gate(d.Queue) != nil
	return &pending{delivery: *d, since: now, startBy: now.Add(maxReservedAge), gated: gated}
}

// timeToStart returns how much longer a job may start, by what the state says of it now.
func (rs *Runners) timeToStart(d *queue.Delivery, now time.Time) time.Duration {
	left := maxReservedAge - d.Waited
	if !rs.cfg.Alone {
		return left
	}

	// A single node's state is always fresh, even if writing the reservation took long. But its clock is cluster time,
	// so it knows how much of the lease is left. A job starts only if that is more than half its time-out.
	leaseLeft := time.UnixMilli(d.LeaseEnd()).Sub(now)
	return min(left, leaseLeft-d.Timeout/2)
}

// hurry moves startBy to that time, if it is earlier.
func (p *pending) hurry(by time.Time) {
	if by.Before(p.startBy) {
		p.startBy = by
	}
}

// tooOld reports whether it is too late to start the job.
func (p *pending) tooOld(now time.Time) bool { return !now.Before(p.startBy) }

// line holds the pending reservations of a worker, oldest lease first.
type line struct {
	jobs  []*pending
	bytes int // of their payloads
}

// lines has the line of each worker. reconcile makes them anew from the state. Runners.mu guards them.
type lines map[string]line

func (all lines) add(p *pending) {
	l := all[p.delivery.Worker]
	all[p.delivery.Worker] = line{append(l.jobs, p), l.bytes + len(p.delivery.Payload)}
}

// take removes a reservation, and those of its worker before it. It returns nil if that reservation is not pending.
func (all lines) take(d *queue.Delivery) (found *pending) {
	l, ok := all[d.Worker]
	if !ok {
		return nil
	}
	for ; len(l.jobs) > 0 && l.jobs[0].delivery.Lease <= d.Lease; l.jobs = l.jobs[1:] {
		if l.bytes -= len(l.jobs[0].delivery.Payload); l.jobs[0].delivery.Lease == d.Lease {
			found = l.jobs[0]
		}
	}
	all[d.Worker] = l
	return found
}

// maxRunnerWait is how long a reserved job may wait for its runner before it is given back. That
// does not count as an attempt.
const maxRunnerWait = time.Second

// patienceLeft is how much longer a reservation may wait for a runner.
func (rs *Runners) patienceLeft(p *pending, now time.Time) time.Duration {
	if rs.worksAhead(p.delivery.Worker) {
		return maxAheadWait - now.Sub(p.since)
	}
	return maxRunnerWait - now.Sub(p.since)
}

// startPendingLocked gives a free runner the first pending reservation of its worker, which saves a round of
// reconcile. It returns nil if there is none, or if reconcile must look at it again. mu is held.
func (rs *Runners) startPendingLocked(r *runner) *attempt {
	jobs := rs.pending[r.worker].jobs
	if len(jobs) == 0 || !r.wantsJob() || !rs.view.fresh {
		return nil
	}

	p, now := jobs[0], rs.cfg.Clock.Now()
	if rs.patienceLeft(p, now) <= 0 || p.tooOld(now) || rs.heldBack(p) ||
		rs.cfg.Session.Standing(rs.view.session, rs.view.applied) != proposer.Fresh {
		return nil
	}
	rs.pending.take(&p.delivery)
	return rs.begin(r, p.delivery)
}
