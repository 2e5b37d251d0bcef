package workers

// Absent returns the processes of a worker that neither have a job nor ask for one, although jobs wait for them. Each
// has a number that changes with its next call.
//
// A script that rests in a wait is not absent. Nor is one that uses pogo_queue_reserve: nothing tells its hang from its
// work.
func (rs *Runners) Absent(worker string) map[int]uint64 {
	if rs.Load(worker).Backlog == 0 {
		return nil
	}

	rs.mu.Lock()
	defer rs.mu.Unlock()
	absent := map[int]uint64{}
	for c, l := range rs.loops {
		if l.worker == worker && !l.isBusy() && !l.request.waits && len(l.kept.held) == 0 {
			absent[c.Peer.PID] = l.request.frame
		}
	}
	for c := range rs.reservers {
		delete(absent, c.Peer.PID)
	}
	return absent
}
