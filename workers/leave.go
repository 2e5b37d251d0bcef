package workers

// Leave stops delivering jobs to the runners of the host with this process id. Waiting runners are
// told to leave their loops now, the others at their next call. Running jobs continue.
func (rs *Runners) Leave(pid int) {
	rs.mu.Lock()
	rs.loops.leaving[pid] = struct{}{}
	rs.mu.Unlock()
	rs.dismissWaiting()
}

// dismissWaiting tells the waiting runners that get no more jobs to leave their loops.
func (rs *Runners) dismissWaiting() {
	rs.mu.Lock()
	waiting := rs.loops.dismiss()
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
	delete(rs.loops.leaving, pid)
}
