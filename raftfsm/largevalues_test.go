package raftfsm_test

import (
	"path/filepath"
	"runtime"
	"testing"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
)

const largeJob = 15 << 20

// pushOfSize returns the next entry, which pushes a job of so many bytes.
func (a *applier) pushOfSize(size int) *raft.Log {
	a.t.Helper()
	c := command.Command{Op: command.Push, Queue: "q", Payload: make([]byte, size)}
	commands, err := c.Append(nil)
	if err != nil {
		a.t.Fatal(err)
	}

	a.index++
	data := command.AppendEntry(nil, command.Entry{Time: a.time, Commands: commands})
	return &raft.Log{Index: a.index, Term: 1, Type: raft.LogCommand, Data: data}
}

func TestALargeEntryDoesNotJoinALargeTransaction(t *testing.T) {
	t.Parallel()
	a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), 0)
	first := a.pushOfSize(2 << 20)
	refused := command.Command{Op: command.Release, Queue: "q", Payload: make([]byte, largeJob)} // stores nothing

	a.fsm.ApplyBatch([]*raft.Log{first})
	a.leader(refused)
	if _, committed := a.fsm.Indexes(); committed != first.Index {
		t.Errorf("entry %d is committed, want %d", committed, first.Index)
	}
}

// It is not parallel, because it counts the memory of the whole process.
func TestALargeJobIsCopiedTwiceAndNotKept(t *testing.T) {
	a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), 0)
	a.leader(command.Command{Op: command.SetLevel, Number: 4})
	entries := []*raft.Log{a.pushOfSize(largeJob), a.pushOfSize(largeJob)}

	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	a.fsm.ApplyBatch(entries)
	runtime.GC()
	runtime.ReadMemStats(&after)
	runtime.KeepAlive(entries)

	if a.pending() != 2 {
		t.Fatalf("%d jobs are ready", a.pending())
	}
	if copies := (after.TotalAlloc - before.TotalAlloc) / (2 * largeJob); copies > 2 {
		t.Errorf("each job was copied %d times, want once into its record and once into its pages", copies)
	}
	if after.HeapAlloc > before.HeapAlloc+largeJob/2 {
		t.Errorf("%d bytes stay in memory", after.HeapAlloc-before.HeapAlloc)
	}
}
