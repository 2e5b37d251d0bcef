package ahead

import (
	"maps"
	"slices"
	"time"

	"pogod/queue"
)

const (
	// MaxAge is how long after its reservation a job may still start. A lease lasts at least 5 s, and this node's
	// state may be 3 s old (half the time to live of its session). That leaves 2 s in which the lease is valid.
	MaxAge = 2 * time.Second

	// MaxWait is how long a reserved job may wait for a process before it is given back. That does not count as an
	// attempt.
	MaxWait = time.Second
	// MaxWaitAhead is MaxWait for a worker that works ahead. Other nodes and other workers may be free meanwhile.
	MaxWaitAhead = 50 * time.Millisecond
)

// Queues says whether the jobs of a queue may start.
type Queues interface {
	Paused(queue string) bool
	// Gate is nil unless a queue has limits, or it or one of its groups is held.
	Gate(queue string) *queue.Gate
	// IsOvertaken reports whether a more urgent job has become ready since d was reserved, and still waits.
	IsOvertaken(d *queue.Delivery) bool
}

// Config of Pending.
type Config struct {
	Queues     Queues
	WorksAhead func(worker string) bool
	Alone      bool // the node is in no cluster

	// KeepsPriorities says that a job of the worker goes back if a more urgent one overtakes it.
	KeepsPriorities func(worker string) bool
}

// Pending decides for each reservation of a session whether it starts, waits or goes back. It starts or gives back
// each lease once. It is not safe for concurrent use.
type Pending struct {
	cfg     Config
	lines   lines
	handled map[uint64]outcome // by lease, until the state no longer has it

	// The workers that work ahead and have a job on its way back. Until all are in their places again, such a worker
	// gives back its later jobs too, and asks for none. They would overtake the earlier ones.
	returning []string
}

// outcome is what has become of a reservation that is no longer pending.
type outcome uint8

const (
	started outcome = iota + 1
	givenBack
)

// New returns a Pending that has seen no reservation.
func New(cfg Config) *Pending { return &Pending{cfg: cfg, handled: map[uint64]outcome{}} }

// Match goes through the reservations of the session, oldest lease first. It passes each job that may start to start,
// which reports whether a process has taken it. Otherwise the job waits, if mayCome says that a process may still come.
//
// The caller must give back the late jobs. again is when the first of those that wait will be late, or 0.
func (p *Pending) Match(
	reserved []queue.Delivery, now time.Time, start, mayCome func(*queue.Delivery) bool,
) (late []queue.Delivery, again time.Duration) {
	before, returned := p.lines, p.returning
	p.lines, p.returning = lines{}, nil

	for i := range reserved {
		d := &reserved[i]
		if queue.IsOffer(d.Worker) { // no process of this node runs it
			continue
		}
		switch p.handled[d.Lease] {
		case started:
			continue
		case givenBack:
			p.markReturning(d.Worker)
			continue
		}

		r := before.take(d)
		if r == nil {
			r = p.newReservation(d, now)
		}
		r.hurry(now.Add(p.timeToStart(d, now)))

		overtakes := slices.Contains(returned, d.Worker) || p.IsReturning(d.Worker)
		mayStart := !d.Stopping && !overtakes && !r.tooOld(now) && !p.mustYield(r)
		taken := mayStart && start(d)
		if taken {
			p.handled[d.Lease] = started
			continue
		}

		if left := p.waitLeft(r, now); mayStart && left > 0 && mayCome(d) {
			p.lines.add(r)
			if again == 0 || left < again {
				again = left
			}
			continue
		}

		p.handled[d.Lease] = givenBack
		p.markReturning(d.Worker)
		late = append(late, *d)
	}
	return late, again
}

// Forget forgets the leases that the state no longer has. find returns nil for those.
func (p *Pending) Forget(find func(lease uint64) *queue.Delivery) {
	maps.DeleteFunc(p.handled, func(lease uint64, _ outcome) bool { return find(lease) == nil })
}

// IsAlone reports whether the node is in no cluster.
func (p *Pending) IsAlone() bool { return p.cfg.Alone }

// Len returns how many jobs of a worker are pending.
func (p *Pending) Len(worker string) int { return len(p.lines[worker].jobs) }

// Take returns the first pending job of a worker, which the caller must start. It returns nil if there is none, or if
// Match must look at it again.
func (p *Pending) Take(worker string, now time.Time) *queue.Delivery {
	jobs := p.lines[worker].jobs
	if len(jobs) == 0 {
		return nil
	}
	r := jobs[0]
	if p.waitLeft(r, now) <= 0 || r.tooOld(now) || p.mustYield(r) {
		return nil
	}

	p.lines.take(&r.delivery)
	p.handled[r.delivery.Lease] = started
	return &r.delivery
}

// newReservation is for a job that the node sees for the first time.
func (p *Pending) newReservation(d *queue.Delivery, now time.Time) *reservation {
	gated := p.cfg.Queues.Gate(d.Queue) != nil
	return &reservation{delivery: *d, since: now, startBy: now.Add(MaxAge), gated: gated}
}

// timeToStart returns how much longer a job may start, by what the state says of it now.
func (p *Pending) timeToStart(d *queue.Delivery, now time.Time) time.Duration {
	left := MaxAge - d.Waited
	if !p.cfg.Alone {
		return left
	}

	// A single node's state is always fresh, even if writing the reservation took long. But its clock is cluster time,
	// so it knows how much of the lease is left. A job starts only if that is more than half its time-out.
	leaseLeft := time.UnixMilli(d.LeaseEnd()).Sub(now)
	return min(left, leaseLeft-d.Timeout/2)
}

// waitLeft returns how much longer a job may wait for a process.
func (p *Pending) waitLeft(r *reservation, now time.Time) time.Duration {
	if p.cfg.WorksAhead(r.delivery.Worker) {
		return MaxWaitAhead - now.Sub(r.since)
	}
	return MaxWait - now.Sub(r.since)
}

// mustYield reports whether the state would no longer reserve the job, and its worker follows that.
func (p *Pending) mustYield(r *reservation) bool {
	d := &r.delivery
	isOvertaken := !r.gated && p.cfg.KeepsPriorities(d.Worker) && p.cfg.Queues.IsOvertaken(d)
	return isOvertaken || p.queueHasStopped(r)
}

// queueHasStopped reports whether a job that was reserved ahead must go back, because its queue has been paused, held
// or limited since.
func (p *Pending) queueHasStopped(r *reservation) bool {
	d := &r.delivery
	gate := p.cfg.Queues.Gate(d.Queue)
	limited := gate != nil && (!r.gated || gate.Closed())
	return (limited || p.cfg.Queues.Paused(d.Queue)) && p.cfg.WorksAhead(d.Worker)
}

func (p *Pending) markReturning(worker string) {
	if p.cfg.WorksAhead(worker) && !p.IsReturning(worker) {
		p.returning = append(p.returning, worker)
	}
}

// IsReturning reports whether a job of a worker that works ahead is on its way back.
func (p *Pending) IsReturning(worker string) bool { return slices.Contains(p.returning, worker) }
