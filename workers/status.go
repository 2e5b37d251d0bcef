package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/hosts"
	"pogod/workers/joblog"
)

// What other parts of the node ask about the runners. Nothing here changes them.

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

	workers := rs.roster.workers()
	all := make([]WorkerStatus, 0, len(workers))
	for _, worker := range workers {
		if worker.Program != nil {
			continue
		}
		s := rs.restarts[worker.Name]
		s.Name = worker.Name
		s.Queues = worker.Queues
		s.Script = worker.Script

		for _, r := range rs.loops {
			if r.worker != worker.Name {
				continue
			}
			s.Runners++
			switch {
			case r.isBusy():
				s.Running++
			case r.request.waits:
				s.Waiting++
			}
		}
		all = append(all, s)
	}
	return all
}

// Activity is what one runner does now.
type Activity struct {
	Worker   string
	PID      int             // 0: the node does the work itself, or the program has not started yet
	Waiting  bool            // for a job
	Delivery *queue.Delivery // of its attempt, without the payload; nil: it runs none
}

// Activities returns what all runners do, in no order. A process that holds several deliveries has one for each.
func (rs *Runners) Activities() []Activity {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	all := make([]Activity, 0, len(rs.loops))
	add := func(d queue.Delivery, pid int) {
		d.Payload = nil
		all = append(all, Activity{Worker: d.Worker, PID: pid, Delivery: &d})
	}
	for _, a := range rs.attempts.All() {
		add(a.Delivery, ownerOf(a).setting().pid)
	}
	for _, f := range rs.feedersAtWork() {
		add(*f.batch[0], f.conn.Peer.PID) // the script is at most some milliseconds further
	}
	for c, l := range rs.loops {
		if !l.isBusy() {
			all = append(all, Activity{Worker: l.worker, PID: c.Peer.PID, Waiting: l.request.waits})
		}
	}
	for c, r := range rs.reservers {
		if r.request.waits {
			all = append(all, Activity{Worker: r.order.worker, PID: c.Peer.PID, Waiting: true})
		}
	}
	return all
}

// Load returns what a worker's runners do, and how many jobs could be reserved for them now. Other workers and other
// nodes may count the same jobs.
//
// A script that takes its jobs with pogo_queue_reserve is neither working nor idle: nothing
// could tell it to leave between two jobs.
func (rs *Runners) Load(name string) (l link.Load) {
	worker := rs.roster.find(name)
	if worker == nil {
		return l
	}
	l.Backlog = int(rs.patterns.backlog(worker.Queues, false))

	rs.mu.Lock()
	defer rs.mu.Unlock()
	if !rs.matcher.takesJobs(name) {
		l.Backlog = 0 // no job would start here
	}
	for _, r := range rs.loops {
		switch {
		case r.worker != name:
		case r.isBusy():
			l.Working = append(l.Working, r.conn.Peer.PID)
		case r.request.waits:
			l.Idle = append(l.Idle, r.conn.Peer.PID)
		}
	}
	return l
}

// JobOf returns the job that a connection works on, as the origin of what it pushes. For a script with its own loop
// that is the job it has reserved, until it asks for the next. ok is false if there is none, or more than one.
func (rs *Runners) JobOf(c *link.Conn) (job command.Origin, ok bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	if r := rs.loops[c]; r != nil && r.running != nil {
		return r.running.Delivery.AsOrigin(), true
	}
	if res := rs.reservers[c]; res != nil {
		if d := res.onlyJob(); d != nil {
			return d.AsOrigin(), true
		}
	}
	return job, false
}

// Named returns which job runs, or recently ran, under a lease.
func (rs *Runners) Named(lease uint64) (n hosts.Named, ok bool) { return rs.attempts.Named(lease) }

// LogFailure logs that a job has failed and will not be retried.
func (rs *Runners) LogFailure(d *queue.Delivery, reason string) {
	joblog.Failure(rs.cfg.Log, d, reason)
}
