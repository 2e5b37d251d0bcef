package tasks

import "pogod/internal/link"

// Inspector tells which task a process runs.
type Inspector struct{ Tasks *Dispatch }

// WorkOf returns the number of the task that a connection runs, or 0.
func (in Inspector) WorkOf(c *link.Conn) uint64 {
	in.Tasks.mu.Lock()
	defer in.Tasks.mu.Unlock()
	if r := in.Tasks.runners[c]; r != nil && r.running != nil {
		return r.running.number
	}
	return 0
}

// Works reports whether a process still runs that task. known is false if the process is no runner any more.
func (in Inspector) Works(pid int, number uint64) (works, known bool) {
	in.Tasks.mu.Lock()
	defer in.Tasks.mu.Unlock()

	for c, r := range in.Tasks.runners {
		if c.Peer.PID == pid && r.running != nil && r.running.number == number {
			return true, true
		}
		known = known || c.Peer.PID == pid
	}
	return false, known
}
