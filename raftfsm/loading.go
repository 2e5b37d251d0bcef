package raftfsm

import (
	"runtime"

	"github.com/hashicorp/raft"

	"pogod/internal/wake"
	"pogod/raftfsm/wal"
)

// loadingFSM is the state machine as raft sees it. raft gives it stubs (see wal.Recent), and it loads only those that
// it applies next.
type loadingFSM struct {
	*FSM
	log *wal.Recent
}

// ApplyBatch implements raft.BatchingFSM.
func (f loadingFSM) ApplyBatch(logs []*raft.Log) []any {
	f.awaitSync(logs[len(logs)-1].Index)
	outcomes := f.FSM.ApplyBatch(f.next(logs))
	for len(outcomes) < len(logs) {
		outcomes = append(outcomes, f.FSM.ApplyBatch(f.next(logs[len(outcomes):]))...)
	}
	return outcomes
}

// awaitSync keeps the data file from passing the log. Other nodes may commit an entry before this follower has synced
// it. If it never will, raft's goroutine ends: after a return, a snapshot could claim the entry.
func (f loadingFSM) awaitSync(index uint64) {
	synced := f.log.Synced(index)
	select {
	case <-synced:
	case <-f.log.Stopped():
		if !wake.Closed(synced) {
			runtime.Goexit()
		}
	}
}

// next returns the first of the entries, ready to be applied. Stubs will do for those that the data file has already,
// and for a state machine that has stopped.
func (f loadingFSM) next(logs []*raft.Log) []*raft.Log {
	replayed := 0
	for replayed < len(logs) && logs[replayed].Index <= f.Applied() {
		replayed++
	}
	if replayed > 0 {
		return logs[:replayed]
	}

	loaded, err := f.log.Load(logs)
	if err != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.stopOnError(err)
		return logs
	}
	return loaded
}
