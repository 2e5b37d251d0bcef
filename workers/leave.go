package workers

// Leave stops delivering jobs to the runners of the host with this process id. Waiting runners are
// told to leave their loops now, the others at their next call. Running jobs continue.
func (rs *Runners) Leave(pid int) {
	rs.mu.Lock()
	rs.leaving[pid] = struct{}{}
	rs.mu.Unlock()
	rs.dismissWaiting()
}

// dismissWaiting tells the waiting runners that get no more jobs to leave their loops.
func (rs *Runners) dismissWaiting() {
	rs.mu.Lock()
	var waiting []*runner
	for _, r := range rs.runners {
		if r.waiting && rs.leavesLocked(r) {
			r.waiting = false
			waiting = append(waiting, r)
		}
	}
	rs.mu.Unlock()

	rs.signal()
	for _, r := range waiting {
		_ = r.conn.Answer(0, nil) // a runner that is gone needs no answer
	}
}

// Left is called when a host has exited: its process id may be reused.
func (rs *Runners) Left(pid int) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	delete(rs.leaving, pid)
}

// leavesLocked reports whether a runner gets no more jobs: the node drains, its host is leaving, its
// worker is gone or is now a Program, or its script has run MaxJobs jobs. mu is held.
func (rs *Runners) leavesLocked(r *runner) bool {
	if _, ok := rs.leaving[r.conn.Peer.PID]; ok || rs.draining {
		return true
	}
	worker := rs.worker(r.worker)
	return worker == nil || worker.Program != nil || worker.MaxJobs > 0 && r.jobs >= worker.MaxJobs
}
