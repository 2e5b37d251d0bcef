package workers

import (
	"time"
)

// Leave stops handing out jobs to the runners of a host, by its process id: those that
// wait are told to leave their loops, the others when they ask. What runs there goes on.
func (p *Pools) Leave(pid int) {
	p.mu.Lock()
	p.leaving[pid] = struct{}{}
	var waiting []*runner
	for _, t := range p.runners {
		if t.conn.Peer.PID != pid {
			continue
		}
		t.soon = false
		if t.waiting {
			t.waiting = false
			waiting = append(waiting, t)
		}
	}
	p.mu.Unlock()
	p.signal()
	for _, t := range waiting {
		_ = t.conn.Answer(0, nil) // a runner that is gone needs no answer
	}
}

// Left is told that a host has ended: its process id may come again.
func (p *Pools) Left(pid int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.leaving, pid)
}

// leavesLocked says whether a runner gets no more jobs: the node drains, its host is let
// go, its pool is gone or has no runners, or its script has had its share. mu is held.
func (p *Pools) leavesLocked(t *runner) bool {
	if _, ok := p.leaving[t.conn.Peer.PID]; ok || p.draining {
		return true
	}
	pool := p.pool(t.worker)
	return pool == nil || pool.Program != nil || pool.MaxJobs > 0 && t.jobs >= pool.MaxJobs
}

// leastGrace is what an interrupted attempt gets to come back, whatever kill_grace says: PHP
// looks at an interrupt between two operations.
const leastGrace = 2 * time.Second

// interrupt stops an attempt that was cut. One that does not come back is inside an operation
// that PHP cannot interrupt: its process is killed, and ends nothing else with it.
func (p *Pools) interrupt(a *attempt) {
	if a.t.stop != nil {
		a.t.stop()
		return
	}

	p.cfg.Processes.Interrupt(a.t.conn.Peer.PID, a.d.Lease)
	p.mu.Lock()
	defer p.mu.Unlock()
	if a.t.running != a {
		return
	}
	a.stuck = p.cfg.Clock.AfterFunc(max(p.set.Load().killGrace, leastGrace), func() { p.kill(a) })
}

// kill ends the process of an attempt that is stuck, if it is a host: else it is somebody's who
// may end it.
func (p *Pools) kill(a *attempt) {
	p.mu.Lock()
	runs := a.t.running == a
	p.mu.Unlock()
	if runs && p.cfg.Processes.Kill(a.t.conn.Peer.PID, "a job was stuck") {
		p.cfg.Log.Error("a job was stuck in an operation that PHP cannot interrupt: its process was killed", "queue", a.d.Queue, "job", a.d.Job, "attempt", a.d.Attempts, "worker", a.t.worker)
	}
}
