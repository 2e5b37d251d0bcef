package ahead

import (
	"cmp"
	"slices"
	"time"

	"pogod/queue"
	"pogod/workers/tray"
)

// leastWaitLeft keeps a job out of a tray if it would have to go back before its turn.
const leastWaitLeft = 15 * time.Millisecond

// laidJobs are those of a worker that lie in trays, by lease. Match takes them for started.
type laidJobs map[uint64]*reservation

// Lay takes the first pending jobs of a worker for a tray, for as long as they suit. The caller must call Review in
// each round, until it calls Unlay.
func (p *Pending) Lay(worker string, now time.Time, suits func(*queue.Delivery) bool) (batch []*queue.Delivery) {
	for p.Len(worker) > 0 {
		r := p.lines[worker].jobs[0]
		hasTime := p.waitLeft(r, now) >= leastWaitLeft && !r.tooOld(now.Add(tray.BeginWithin))
		if !hasTime || r.gated || !suits(&r.delivery) || p.Take(worker, now) == nil {
			break
		}

		if p.laid[worker] == nil {
			p.laid[worker] = laidJobs{}
		}
		p.laid[worker][r.delivery.Lease] = r
		batch = append(batch, &r.delivery)
	}
	return batch
}

// Review returns how much longer a batch may lie in its tray, which may be below 0. find is as for Forget.
func (p *Pending) Review(batch []*queue.Delivery, find func(uint64) *queue.Delivery, now time.Time) time.Duration {
	left := MaxWaitAhead
	for _, job := range batch {
		r := p.laid[job.Worker][job.Lease]
		if d := find(job.Lease); d == nil || d.Stopping || p.mustYield(r) {
			r.hurry(now)
		} else {
			r.hurry(now.Add(p.timeToStart(d, now)))
		}
		left = min(left, MaxWaitAhead-now.Sub(r.since), r.startBy.Sub(now))
	}
	return left
}

// Unlay ends a batch of which the first jobs have begun. The others are pending again, in their old places.
func (p *Pending) Unlay(batch []*queue.Delivery, begun int) {
	worker := batch[0].Worker
	laid := p.laid[worker]
	for i, d := range batch {
		if isReserved := p.handled[d.Lease] == started; i >= begun && isReserved {
			delete(p.handled, d.Lease)
			p.lines.add(laid[d.Lease])
		}
		delete(laid, d.Lease)
	}

	if len(laid) == 0 {
		delete(p.laid, worker)
	}
	slices.SortFunc(p.lines[worker].jobs, func(a, b *reservation) int {
		return cmp.Compare(a.delivery.Lease, b.delivery.Lease)
	})
}

// HasLaid reports whether a job of a worker lies in a tray.
func (p *Pending) HasLaid(worker string) bool { return p.laid[worker] != nil }
