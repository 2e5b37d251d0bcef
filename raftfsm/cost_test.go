package raftfsm_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/storage"
)

// What must not cost more beside many queues or jobs. These tests count work, not time.

// withQueues returns a state machine in which pushes have made so many queues.
func withQueues(t *testing.T, path string, n int) *applier {
	t.Helper()
	a := newApplier(t, path)
	t.Cleanup(func() { _ = a.fsm.Close() })
	encoded, hash := (&queue.Definitions{AutoCreate: true}).Encode()
	a.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	for i := range n {
		a.leader(push(fmt.Sprint("queue-", i), 1, 0))
	}
	return a
}

// Not parallel: it counts the memory that the whole process asks for.
func TestANewQueueCostsTheSameBesideMany(t *testing.T) {
	cost := func(queues int) uint64 {
		a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), queues)
		least := ^uint64(0) // now and then a map or slice grows
		for i := range 10 {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			a.leader(push(fmt.Sprint("another-", i), 1, 0))
			runtime.ReadMemStats(&after)
			least = min(least, after.TotalAlloc-before.TotalAlloc)
		}
		return least
	}

	if few, many := cost(10), cost(2000); many > 2*few {
		t.Errorf("%d bytes beside 10 queues, and %d beside 2,000", few, many)
	}
}

// Not parallel, likewise.
func TestDefiningOneQueueLeavesTheOthersAlone(t *testing.T) {
	const queues = 2000
	a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), queues)
	encoded, hash := (&queue.Definitions{AutoCreate: true, Queues: map[string]queue.Definition{"q": {}}}).Encode()

	allocations := testing.AllocsPerRun(3, func() {
		a.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	})
	if allocations >= queues {
		t.Errorf("%.0f allocations beside %d queues", allocations, queues)
	}
}

// inspections counts how often a reader takes the lock.
type inspections struct {
	*raftfsm.FSM
	n int
}

func (i *inspections) Inspect(f func(*queue.Reader, *storage.Tx) error) error {
	i.n++
	return i.FSM.Inspect(f)
}

func TestAStatusOfManyQueuesLetsGoOfTheLock(t *testing.T) {
	t.Parallel()
	reader := &inspections{FSM: withQueues(t, filepath.Join(t.TempDir(), "state.db"), 1000).fsm}
	all, err := client.New(nil, reader).Seen("")
	if err != nil || len(all) != 1000 || reader.n < 10 {
		t.Errorf("%d queues in %d parts: %v", len(all), reader.n, err)
	}
}

// bbolt's commit visits each bucket that was read, so they must not pile up.
func TestAStatusOfManyQueuesBringsTheCommitForward(t *testing.T) {
	t.Parallel()
	a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), 2000)
	if err := a.fsm.View(func(*storage.Tx) error { return nil }); err != nil { // commits
		t.Fatal(err)
	}

	a.leader(push("q", 1, 0))
	if _, err := client.New(nil, a.fsm).Seen(""); err != nil {
		t.Fatal(err)
	}

	for _, want := range []bool{true, false} {
		a.leader(push("q", 1, 0))
		if applied, committed := a.fsm.Indexes(); (applied == committed) != want {
			t.Errorf("entry %d is applied, and %d committed", applied, committed)
		}
	}
}

// The jobs around the one that is deleted are damaged: reading one would stop the state machine.
func TestDeletingAJobReadsNoOther(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "state.db")
	a := withQueues(t, path, 0)
	ids := map[string]command.JobID{}
	for _, payload := range []string{"first", "neighbour", "wanted", "neighbour", "last"} {
		ids[payload] = a.leader(command.Command{Op: command.Push, Queue: "q", Payload: []byte(payload)}).Job
	}
	if err := a.fsm.Close(); err != nil {
		t.Fatal(err)
	}

	raw, err := os.ReadFile(path)
	raw = bytes.ReplaceAll(raw, []byte("neighbour"), []byte("NEIGHBOUR"))
	if err = errors.Join(err, os.WriteFile(path, raw, 0o600)); err != nil {
		t.Fatal(err)
	}

	a = withQueues(t, path, 0)
	if r := a.leader(command.Command{Op: command.Delete, Queue: "q", Job: ids["wanted"]}); r.Count != 1 {
		t.Errorf("%+v", r)
	}
}
