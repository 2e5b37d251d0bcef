package workers

import "time"

// PoolStatus is what status tells of a pool.
type PoolStatus struct {
	Name        string
	Queues      []string
	Script      string
	Runners     int    // connected
	Waiting     int    // free
	Running     int    // in an attempt
	Restarts    uint64 // scripts that ended
	LastError   string
	LastErrorAt time.Time
}

// Status of all pools that have runners, in the order of the configuration.
func (p *Pools) Status() []PoolStatus {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := make([]PoolStatus, 0, len(p.pools()))
	for _, pool := range p.pools() {
		if pool.Program != nil {
			continue
		}
		f := p.failures[pool.Name]
		s := PoolStatus{Name: pool.Name, Queues: pool.Queues, Script: pool.Script, Restarts: p.restarts[pool.Name], LastError: f.message, LastErrorAt: f.at}
		for _, t := range p.runners {
			if t.worker != pool.Name {
				continue
			}
			s.Runners++
			switch {
			case t.running != nil:
				s.Running++
			case t.waiting:
				s.Waiting++
			}
		}
		all = append(all, s)
	}
	return all
}

// Named is how a job is called in the log.
type Named struct {
	Queue   string
	Job     string
	Attempt uint64
	// Unsettled: a worker script runs it, so a fatal error becomes its reason.
	Unsettled bool
}

// keptNames is how many attempts that ended keep their names, for output that comes
// behind the end.
const keptNames = 256

// Named returns which job runs, or ran lately, under a lease.
func (p *Pools) Named(lease uint64) (n Named, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a := p.attempts[lease]; a != nil {
		n = a.named()
		n.Unsettled = a.settled.IsZero() && a.t.execute == nil
		return n, true
	}
	for _, old := range p.lately {
		if old.lease == lease {
			return old.Named, true
		}
	}
	return Named{}, false
}

func (a *attempt) named() Named {
	return Named{Queue: a.d.Queue, Job: a.d.Job.String(), Attempt: a.d.Attempts}
}

// remember keeps the name of an attempt that ends. mu is held.
func (p *Pools) remember(a *attempt) {
	old := endedName{a.d.Lease, a.named()}
	if len(p.lately) < keptNames {
		p.lately = append(p.lately, old)
		return
	}
	p.lately[p.nextName] = old
	p.nextName = (p.nextName + 1) % keptNames
}

type endedName struct {
	lease uint64
	Named
}
