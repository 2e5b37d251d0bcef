package workers

import "pogod/internal/link"

// Load returns what a worker's runners do, and how many jobs could be reserved for them now. Other workers and other
// nodes may count the same jobs.
//
// A script that takes its jobs with pogo_queue_reserve is no runner, so it is neither working nor idle: nothing
// could tell it to leave between two jobs.
func (rs *Runners) Load(name string) (l link.Load) {
	worker := rs.worker(name)
	if worker == nil {
		return l
	}
	for _, q := range worker.Queues {
		if !rs.cfg.Reservations.Paused(q) {
			l.Backlog += int(rs.cfg.Reservations.Ready(q))
		}
	}

	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.draining || !rs.view.fresh {
		l.Backlog = 0 // no job would start here
	}
	for _, r := range rs.runners {
		switch {
		case r.worker != name:
		case r.running != nil:
			l.Working = append(l.Working, r.conn.Peer.PID)
		case r.waiting:
			l.Idle = append(l.Idle, r.conn.Peer.PID)
		}
	}
	return l
}
