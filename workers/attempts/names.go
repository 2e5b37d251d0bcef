package attempts

import (
	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers/hosts"
)

// keptNames is how many ended attempts keep their names, for output that arrives late.
const keptNames = 256

// Named returns which job runs, or recently ran, under a lease.
func (t *Table) Named(lease uint64) (n hosts.Named, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()

	a := t.running[lease]
	if a == nil {
		return t.names.find(lease)
	}
	n = nameOf(&a.Delivery).named()
	n.Unsettled = a.state.Settled.IsZero() && a.Stop == nil
	return n, true
}

// Remember is for an attempt that has ended before the node knew of it.
func (t *Table) Remember(d *queue.Delivery) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.names.add(d)
}

// name is what the log says of an attempt.
type name struct {
	lease   uint64
	queue   string
	job     command.JobID
	attempt uint64
}

func nameOf(d *queue.Delivery) name { return name{d.Lease, d.Queue, d.Job, d.Attempts} }

func (n name) named() hosts.Named {
	return hosts.Named{Queue: n.queue, Job: n.job.String(), Attempt: n.attempt}
}

// names is a ring with the names of the attempts that ended last.
type names struct {
	ring [keptNames]name
	next int // where the next is written
}

func (all *names) add(d *queue.Delivery) {
	all.ring[all.next] = nameOf(d)
	all.next = (all.next + 1) % keptNames
}

func (all *names) find(lease uint64) (hosts.Named, bool) {
	for _, n := range &all.ring {
		if lease != 0 && n.lease == lease { // an empty place has 0
			return n.named(), true
		}
	}
	return hosts.Named{}, false
}
