package raftfsm

import "pogod/queue"

// Marked calls g with the queues' state and its place in the cluster's history. g must be quick: nothing is applied
// while it runs.
func (f *FSM) Marked(g func(s *queue.Reader, now queue.Mark)) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.unreadable(); err != nil {
		return err
	}
	g(&f.queue.Reader, queue.Mark{Counter: f.counter, Time: f.now})
	return nil
}
