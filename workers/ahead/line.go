package ahead

import (
	"time"

	"pogod/queue"
)

// reservation is a job that waits for a process.
type reservation struct {
	delivery queue.Delivery
	since    time.Time
	startBy  time.Time // by this node's clock, because the state's time stands still with the node
	gated    bool      // its queue had a gate then
}

// hurry moves startBy to that time, if it is earlier.
func (r *reservation) hurry(by time.Time) {
	if by.Before(r.startBy) {
		r.startBy = by
	}
}

// tooOld reports whether it is too late to start the job.
func (r *reservation) tooOld(now time.Time) bool { return !now.Before(r.startBy) }

// line holds the pending reservations of a worker, oldest lease first.
type line struct {
	jobs  []*reservation
	bytes int // of their payloads
}

// lines has the line of each worker.
type lines map[string]line

func (all lines) add(r *reservation) {
	l := all[r.delivery.Worker]
	all[r.delivery.Worker] = line{append(l.jobs, r), l.bytes + r.delivery.PayloadSize()}
}

// take removes a reservation, and those of its worker before it. It returns nil if that reservation is not pending.
func (all lines) take(d *queue.Delivery) (found *reservation) {
	l, ok := all[d.Worker]
	if !ok {
		return nil
	}

	for len(l.jobs) > 0 && l.jobs[0].delivery.Lease <= d.Lease {
		first := l.jobs[0]
		l.jobs = l.jobs[1:]
		l.bytes -= first.delivery.PayloadSize()
		if first.delivery.Lease == d.Lease {
			found = first
		}
	}
	all[d.Worker] = l
	return found
}
