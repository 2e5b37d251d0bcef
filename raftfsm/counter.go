package raftfsm

// Counter returns the state's counter, from which ids, leases and the places of jobs come. It only rises.
func (f *FSM) Counter() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.counter
}
