package workers

import (
	"time"

	"pogod/workers/hosts"
)

// WorkerStatus is the status of a worker.
type WorkerStatus struct {
	Name        string
	Queues      []string
	Script      string
	Runners     int    // connected
	Waiting     int    // free
	Running     int    // in an attempt
	Restarts    uint64 // scripts that ended, other than cleanly because the load fell
	Reloads     uint64 // those of them that ended cleanly in a reload
	LastError   string
	LastErrorAt time.Time
}

// Status of all workers that have runners, in the order of the configuration.
func (rs *Runners) Status() []WorkerStatus {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	all := make([]WorkerStatus, 0, len(rs.workers()))
	for _, worker := range rs.workers() {
		if worker.Program != nil {
			continue
		}
		s := rs.ends[worker.Name]
		s.Name, s.Queues, s.Script = worker.Name, worker.Queues, worker.Script

		for _, r := range rs.runners {
			if r.worker != worker.Name {
				continue
			}
			s.Runners++
			switch {
			case r.running != nil:
				s.Running++
			case r.waiting:
				s.Waiting++
			}
		}
		all = append(all, s)
	}
	return all
}

// keptNames is how many ended attempts keep their names, for output that arrives late.
const keptNames = 256

// Named returns which job runs, or recently ran, under a lease.
func (rs *Runners) Named(lease uint64) (n hosts.Named, ok bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if a := rs.attempts[lease]; a != nil {
		n = a.named()
		n.Unsettled = a.settled.IsZero() && a.runner.execute == nil
		return n, true
	}
	for _, old := range &rs.recent {
		if lease != 0 && old.lease == lease { // an empty slot has 0
			return old.Named, true
		}
	}
	return hosts.Named{}, false
}

func (a *attempt) named() hosts.Named {
	return hosts.Named{Queue: a.delivery.Queue, Job: a.delivery.Job.String(), Attempt: a.delivery.Attempts}
}

// remember keeps the name of an attempt that ends. mu is held.
func (rs *Runners) remember(a *attempt) {
	rs.recent[rs.nextName] = endedName{a.delivery.Lease, a.named()}
	rs.nextName = (rs.nextName + 1) % keptNames
}

type endedName struct {
	lease uint64
	hosts.Named
}
