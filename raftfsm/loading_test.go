package raftfsm

import (
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/raftfsm/wal"
)

func TestEntriesAreLoadedWhenTheyAreApplied(t *testing.T) {
	t.Parallel()
	log, err := wal.Open(t.TempDir(), wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = log.Close() }()
	fsm, err := openFile(filepath.Join(t.TempDir(), stateFile), clock.System())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = fsm.Close() }() // it has stopped

	f := loadingFSM{fsm, wal.NewRecent(log)}
	var stubs []*raft.Log
	for i := range uint64(4) {
		stubs = append(stubs, new(raft.Log))
		whole := &raft.Log{Index: i + 1, Term: 1, Data: entryOf(2 << 20)}
		if err := errors.Join(log.StoreLog(whole), f.log.GetLog(i+1, stubs[i])); err != nil {
			t.Fatal(err)
		}
	}
	var steps []uint64
	fsm.noteLast = func(index uint64) { steps = append(steps, index) }

	if outcomes := f.ApplyBatch(stubs[:3]); len(outcomes) != 3 || !slices.Equal(steps, []uint64{2, 3}) {
		t.Fatalf("%d outcomes, in steps up to %v: %v", len(outcomes), steps, f.Err())
	}

	// A replay reads nothing that the data file has, and no entry that it lacks is skipped.
	if err := f.log.DeleteRange(1, 4); err != nil {
		t.Fatal(err)
	}
	outcomes := f.ApplyBatch(stubs)
	if err := outcomes[2].(*Outcome).Err; err != nil {
		t.Error("an entry that was applied before:", err)
	}
	if err := outcomes[3].(*Outcome).Err; !errors.Is(err, raft.ErrLogNotFound) || f.Applied() != 3 {
		t.Error("an entry that cannot be loaded:", err)
	}
}
