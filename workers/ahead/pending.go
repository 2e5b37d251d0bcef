package ahead

import (
	"maps"
	"slices"
	"time"

	"pogod/queue"
	"pogod/workers/tray"
)

const (
	// MaxAge is how long after its reservation a job may still start. A lease lasts at least 5 s, and this node's
	// state may be 3 s old (half the time to live of its session). That leaves 2 s in which the lease is valid.
	MaxAge = 2 * time.Second

	// MaxWait is how long a reserved job may wait for a process before it is given back. That does not count as an
	// attempt.
	MaxWait = time.Second
	// MaxWaitAhead is MaxWait for a worker that works ahead. Other nodes and other workers may be free meanwhile.
	MaxWaitAhead = tray.TakeBackAfter
	// OfferLasts is how long a remote worker has to accept an offer.
	OfferLasts = 5 * time.Second
)

// Queues says whether the jobs of a queue may start.
type Queues interface {
	Paused(queue string) bool
	PausedNames(queue string) []string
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
}

// Pending decides for each reservation of a session whether it starts, waits or goes back. It starts or gives back
// each lease once. It is not safe for concurrent use.
type Pending struct {
	cfg      Config
	lines    lines
	laid     map[string]laidJobs  // by worker, if it has any
	handled  map[uint64]outcome   // by lease, until the state no longer has it
	offers   map[uint64]time.Time // likewise: when each goes back
	expected map[string]bool      // the workers of Expect; true if it was called since the last Match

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
func New(cfg Config) *Pending {
	return &Pending{
		cfg: cfg, handled: map[uint64]outcome{}, offers: map[uint64]time.Time{}, expected: map[string]bool{},
		laid: map[string]laidJobs{},
	}
}

// Match goes through the reservations of the session, oldest lease first. It passes each job that may start to start,
// which reports whether a process has taken it. Otherwise the job waits, if mayCome says that a process may still come.
//
// The caller must give back the late jobs. again is when the first of those that wait will be late, or 0.
func (p *Pending) Match(
	reserved []queue.Delivery, now time.Time, start, mayCome func(*queue.Delivery) bool,
) (late []queue.Delivery, again time.Duration) {
	before, returned := p.lines, p.returning
	p.lines, p.returning = lines{}, nil
	for worker := range p.expected {
		p.expected[worker] = false
	}

	for i := range reserved {
		d := &reserved[i]
		switch p.handled[d.Lease] {
		case started:
			continue
		case givenBack:
			p.markReturning(d.Worker)
			continue
		}

		var left time.Duration
		switch {
		case d.Stopping:
		case slices.Contains(returned, d.Worker) || p.IsReturning(d.Worker): // it would overtake
		case queue.IsOffer(d.Worker):
			left = p.offer(d, now, start)
		default:
			left = p.startOrKeep(p.reservationOf(d, before, now), d, now, start, mayCome)
		}

		switch {
		case p.handled[d.Lease] == started:
		case left <= 0:
			p.handled[d.Lease] = givenBack
			p.markReturning(d.Worker)
			late = append(late, *d)
		case again == 0 || left < again:
			again = left
		}
	}
	return late, again
}

// startOrKeep starts a job if it can. Otherwise it returns how much longer the job is pending.
func (p *Pending) startOrKeep(
	r *reservation, d *queue.Delivery, now time.Time, start, mayCome func(*queue.Delivery) bool,
) time.Duration {
	switch left := p.waitLeft(r, now); {
	case r.tooOld(now) || p.mustYield(r):
	case start(d):
		p.handled[d.Lease] = started
	case left > 0 && mayCome(d):
		p.lines.add(r)
		return left
	}
	return 0
}

// offer passes a new offer to start. It returns how much longer the offer may be accepted.
func (p *Pending) offer(d *queue.Delivery, now time.Time, start func(*queue.Delivery) bool) time.Duration {
	if _, isMade := p.offers[d.Lease]; !isMade && start(d) {
		p.offers[d.Lease] = now.Add(OfferLasts)
	}
	return p.offers[d.Lease].Sub(now)
}

// Withdraw lets an offer go back at the next Match.
func (p *Pending) Withdraw(lease uint64) { p.offers[lease] = time.Time{} }

// Expect says that a job may be reserved for a call that has not come. The worker then works ahead, and its jobs also
// yield to more urgent ones. That lasts while it has a job here, or Expect is called between each Match and Forget.
func (p *Pending) Expect(worker string) { p.expected[worker] = true }

// Expects reports whether Expect still holds for a worker.
func (p *Pending) Expects(worker string) bool {
	_, has := p.expected[worker]
	return has
}

func (p *Pending) worksAhead(worker string) bool {
	return p.Expects(worker) || p.cfg.WorksAhead(worker)
}

// Forget follows each Match. find returns nil for the leases that the state no longer has.
func (p *Pending) Forget(find func(lease uint64) *queue.Delivery) {
	maps.DeleteFunc(p.handled, func(lease uint64, _ outcome) bool { return find(lease) == nil })
	maps.DeleteFunc(p.offers, func(lease uint64, _ time.Time) bool { return find(lease) == nil })
	maps.DeleteFunc(p.expected, func(worker string, isRenewed bool) bool { return !isRenewed && !p.Has(worker) })
}

// Has reports whether a job of a worker is pending, HasLaid, or IsReturning.
func (p *Pending) Has(worker string) bool {
	return p.Len(worker) > 0 || p.HasLaid(worker) || p.IsReturning(worker)
}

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

// reservationOf takes a job out of the lines of the last Match, unless the node sees it for the first time.
func (p *Pending) reservationOf(d *queue.Delivery, before lines, now time.Time) *reservation {
	r := before.take(d)
	if r == nil {
		r = &reservation{delivery: *d, since: now, startBy: now.Add(MaxAge), gated: p.cfg.Queues.Gate(d.Queue) != nil}
	}
	r.hurry(now.Add(p.timeToStart(d, now)))
	return r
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
	if p.worksAhead(r.delivery.Worker) {
		return MaxWaitAhead - now.Sub(r.since)
	}
	return MaxWait - now.Sub(r.since)
}

// mustYield reports whether the state would no longer reserve the job, and its worker follows that.
func (p *Pending) mustYield(r *reservation) bool {
	d := &r.delivery
	isOvertaken := !r.gated && p.Expects(d.Worker) && p.cfg.Queues.IsOvertaken(d)
	return isOvertaken || p.queueHasStopped(r)
}

// queueHasStopped reports whether a job that was reserved ahead must go back, because its queue has been paused, held
// or limited since, or its name paused.
func (p *Pending) queueHasStopped(r *reservation) bool {
	d := &r.delivery
	gate := p.cfg.Queues.Gate(d.Queue)
	limited := gate != nil && (!r.gated || gate.Closed())
	isPaused := p.cfg.Queues.Paused(d.Queue) || slices.Contains(p.cfg.Queues.PausedNames(d.Queue), d.Name)
	return (limited || isPaused) && p.worksAhead(d.Worker)
}

func (p *Pending) markReturning(worker string) {
	if p.worksAhead(worker) && !p.IsReturning(worker) {
		p.returning = append(p.returning, worker)
	}
}

// IsReturning reports whether a job of a worker that works ahead is on its way back.
func (p *Pending) IsReturning(worker string) bool { return slices.Contains(p.returning, worker) }
