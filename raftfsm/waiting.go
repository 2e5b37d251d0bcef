package raftfsm

import "slices"

// waitingNodes must hear of a commit at once. The others hear of it with the next append or commit, which saves a
// request each. A read there waits for that.
type waitingNodes struct {
	withJobs []string // jobs were reserved for them
	any      bool     // a remote worker's job was accepted, or an awaited lock was freed
}

func (w *waitingNodes) add(node string) {
	if !slices.Contains(w.withJobs, node) {
		w.withJobs = append(w.withJobs, node)
	}
}

func (w *waitingNodes) has(node string) bool { return w.any || slices.Contains(w.withJobs, node) }

func (w *waitingNodes) isEmpty() bool { return !w.any && len(w.withJobs) == 0 }
