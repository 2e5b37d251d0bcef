package raftfsm_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// commitsIn counts the commits during so many steps, each of which is followed by a pause.
func (a *applier) commitsIn(steps uint64, pause time.Duration, step func(number uint64)) (commits int) {
	for i := range steps {
		_, before := a.fsm.Indexes()
		step(i + 1)
		a.clock.Advance(pause)
		if _, after := a.fsm.Indexes(); after != before {
			commits++
		}
	}
	return commits
}

// openSession also lets all that was applied be committed.
func (a *applier) openSession() uint64 {
	session := a.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session
	a.clock.Advance(time.Minute)
	return session
}

// afterBacklog returns a state machine with 32 MiB of free pages. Their list is worth half a second.
func afterBacklog(t *testing.T) *applier {
	t.Helper()
	a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), 0)
	a.leader(command.Command{Op: command.SetLevel, Number: 4})
	for range 4 {
		a.fsm.ApplyBatch([]*raft.Log{a.pushOfSize(8 << 20)})
	}
	a.clearQueue()
	return a
}

func (a *applier) clearQueue() {
	a.t.Helper()
	for a.pending() > 0 {
		if r := a.leader(command.Command{Op: command.Clear, Queue: "q"}); r.Count == 0 {
			a.t.Fatalf("nothing was cleared: %+v", r)
		}
	}
}

func TestEmptyBatchesAreCommittedOnlyByTheThousand(t *testing.T) {
	t.Parallel()
	a := withQueues(t, filepath.Join(t.TempDir(), "state.db"), 0)
	session := a.openSession()

	commits := a.commitsIn(4200, time.Second, func(number uint64) {
		a.batch(session, number, number-1)
		_ = a.fsm.View(func(*storage.Tx) error { return nil })
		_ = a.fsm.Inspect(func(_ *queue.Reader, tx *storage.Tx) error {
			_, err := tx.Bucket([]byte("missing"))
			return err
		})
	})
	if commits != 1 {
		t.Errorf("%d commits, want 1", commits)
	}
	if _, hashed, err := a.fsm.Hash(); err != nil || hashed != a.index {
		t.Errorf("the hash is of entry %d, want %d: %v", hashed, a.index, err)
	}
}

func TestFreePagesMakeCommitsRarer(t *testing.T) {
	t.Parallel()
	commitsInTwoSeconds := func(a *applier) int {
		session := a.openSession()
		return a.commitsIn(20, 100*time.Millisecond, func(number uint64) { a.batch(session, number, number-1, "job") })
	}

	if commits := commitsInTwoSeconds(withQueues(t, filepath.Join(t.TempDir(), "state.db"), 0)); commits != 20 {
		t.Errorf("a new file has %d commits, want 20", commits)
	}
	if commits := commitsInTwoSeconds(afterBacklog(t)); commits < 3 || commits > 5 {
		t.Errorf("a file with free pages has %d commits, want about 4", commits)
	}
}

func TestFreePagesDoNotDelayALargeDeletion(t *testing.T) {
	t.Parallel()
	a := afterBacklog(t)
	a.batch(a.openSession(), 1, 0, slices.Repeat([]string{strings.Repeat("x", 1000)}, 200)...)
	a.clock.Advance(time.Minute)

	if commits := a.commitsIn(1, 100*time.Millisecond, func(uint64) { a.clearQueue() }); commits != 1 {
		t.Error("the deletion is not committed after 100 ms")
	}
}
