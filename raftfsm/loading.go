package raftfsm

import (
	"runtime"

	"github.com/hashicorp/raft"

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
	// The others may commit an entry before this follower has synced it, and the data file must not pass the log.
	if f.log.AwaitSync(logs[len(logs)-1].Index) != nil {
		runtime.Goexit() // after a return, raft would take the entries for applied
	}

	outcomes := f.FSM.ApplyBatch(f.next(logs))
	for len(outcomes) < len(logs) {
		outcomes = append(outcomes, f.FSM.ApplyBatch(f.next(logs[len(outcomes):]))...)
	}
	return outcomes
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
