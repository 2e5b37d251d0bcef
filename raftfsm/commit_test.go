package raftfsm_test

import (
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
)

// A commit of the data file is bounded by what it writes, not by what the log's entries
// hold: a Tick of a few bytes may move megabytes.
func TestACommitIsBoundedByWhatItWrites(t *testing.T) {
	t.Parallel()
	a := newApplier(t, filepath.Join(t.TempDir(), "state.db"))
	defer func() { _ = a.fsm.Close() }()
	encoded, hash := definitions.Encode()
	a.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	session := a.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session

	const jobs = 40
	push := command.Command{Op: command.Push, Queue: "q", Payload: []byte(strings.Repeat("x", 1<<20)), Delay: 1}
	var b []byte
	for range 10 {
		var err error
		if b, err = push.Append(b); err != nil {
			t.Fatal(err)
		}
	}
	for number := range uint64(jobs / 10) {
		if o := a.apply(command.Entry{
			Time:  a.time,
			Batch: command.AppendBatch(nil, command.Batch{Session: session, Number: number + 1, Commands: b}),
		}); o.Err != nil {
			t.Fatal(o.Err)
		}
	}

	uncommitted := func(what string, moved uint64, most uint64) {
		t.Helper()
		if moved == 0 || moved > most {
			t.Fatalf("%s moved %d jobs", what, moved)
		}
		if applied, committed := a.fsm.Indexes(); applied != committed {
			t.Errorf("%s moved %d MiB, which are not committed: %d, and applied is %d", what, moved, committed, applied)
		}
	}
	a.time++
	for moved := uint64(0); moved < jobs; {
		n := a.leader(command.Command{Op: command.Tick}).Count
		uncommitted("a tick", n, queue.EntryBudget>>20)
		moved += n
	}
	for moved := uint64(0); moved < jobs; {
		n := a.leader(command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}).Count
		uncommitted("a reservation", n, queue.EntryBudget>>20)
		moved += n
	}
}
