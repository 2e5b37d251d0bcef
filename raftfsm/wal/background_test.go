package wal

import (
	"errors"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/wake"
	"pogod/raftfsm/wal/waltest"
)

// leaderLog is the log of a leader in a bubble. It has the entries 1 to 3, and each later sync waits for the test.
type leaderLog struct {
	*Recent
	t     *testing.T
	dir   string
	disk  *waltest.Disk
	syncs chan error // each ends one sync
	last  uint64
}

func withLeaderLog(t *testing.T, test func(t *testing.T, l *leaderLog)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		l := &leaderLog{t: t, dir: t.TempDir(), disk: waltest.NewDisk(), syncs: make(chan error), last: 3}
		log, err := OpenOn(l.disk, l.dir, DefaultBytes, hclog.NewNullLogger())
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = log.Close() }() // the test may have closed it
		l.Recent = NewRecent(log)
		if err := errors.Join(l.Opened(), l.StoreLogs(entries(1, 3, 1, 1))); err != nil {
			t.Fatal(err)
		}

		l.MayDefer = func() bool { return true }
		l.disk.Syncs(func() error { return <-l.syncs })
		defer l.heal()
		test(t, l)
	})
}

// heal lets the present sync and all later ones pass.
func (l *leaderLog) heal() {
	l.disk.Syncs(func() error { return nil })
	synctest.Wait()
	select {
	case l.syncs <- nil:
	default:
	}
}

// next makes the next entries.
func (l *leaderLog) next(count uint64, size int) []*raft.Log {
	l.last += count
	return entries(l.last-count+1, l.last, 1, size)
}

// add appends entries, and returns when the writer can do no more.
func (l *leaderLog) add(count uint64, size int) {
	l.t.Helper()
	if err := l.StoreLogs(l.next(count, size)); err != nil {
		l.t.Fatal(err)
	}
	synctest.Wait()
}

// sync ends the present sync.
func (l *leaderLog) sync(err error) {
	l.syncs <- err
	synctest.Wait()
}

// expectSynced fails unless just the entries up to index count as synced.
func (l *leaderLog) expectSynced(index uint64) {
	l.t.Helper()
	for i := uint64(1); i <= l.last; i++ {
		if isSynced := wake.Closed(l.Synced(i)); isSynced != (i <= index) {
			l.t.Fatalf("the disk has the entries up to %d, and entry %d is synced: %t", index, i, isSynced)
		}
	}
}

// waiting starts a call that must wait for the disk, and returns the channel of its result.
func (l *leaderLog) waiting(call func() error) <-chan error {
	l.t.Helper()
	result := make(chan error, 1)
	go func() { result <- call() }()
	synctest.Wait()
	if len(result) > 0 {
		l.t.Fatal("it has not waited:", <-result)
	}
	return result
}

func TestEntriesThatComeDuringASyncShareTheNext(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		l.add(1, 1)
		l.add(2, 1)
		l.add(1, 1)
		l.expectSynced(3)
		l.sync(nil)
		l.expectSynced(4)
		l.sync(nil)
		l.expectSynced(7)
		if _, last, err := l.Indexes(); last != 7 || !l.Pending.Idle() {
			t.Error("the disk's log ends at", last, err)
		}
	})
}

func TestAFailedWriteIsNeverSynced(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		l.add(1, 1)
		l.add(1, 1)
		l.sync(syscall.EIO)
		l.expectSynced(3)
		if !errors.Is(l.AwaitSync(4), ErrDisk) || l.AwaitSync(3) != nil {
			t.Error("the log goes on:", l.Err())
		}
		if l.StoreLogs(l.next(1, 1)) == nil || l.SetUint64(currentTerm, 2) == nil {
			t.Error("it takes more")
		}
	})
}

func TestAWriteThatOutlastsAHaltDoesNotCount(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		l.add(1, 1)
		l.add(1, 1)
		l.Halt()
		l.sync(nil)
		l.expectSynced(3)
		if _, last, _ := l.Indexes(); last != 4 || l.AwaitSync(4) == nil || l.Err() != nil {
			t.Error("the halted log ends at", last, l.Err())
		}
	})
}

func TestADamagedEntryIsRefusedBeforeItIsSent(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		damaged := entries(4, 4, 1, 8)
		damaged[0].Data[len(damaged[0].Data)/2] ^= 1
		if l.StoreLogs(damaged) == nil || l.GetLog(4, new(raft.Log)) == nil || l.Err() != nil {
			t.Error("it was taken:", l.Err())
		}
	})
}

func TestWhatWaitsForAllUnsyncedEntries(t *testing.T) {
	for name, c := range map[string]struct {
		call func(*leaderLog) error
		last uint64
	}{
		"a new term": {func(l *leaderLog) error { return l.SetUint64(currentTerm, 2) }, 6},
		"a vote": {func(l *leaderLog) error {
			return errors.Join(l.SetUint64(lastVoteTerm, 2), l.Set(lastVoteCand, []byte("other")))
		}, 6},
		"an append of the only voter": {func(l *leaderLog) error {
			l.MayDefer = func() bool { return false }
			return l.StoreLogs(l.next(1, 1))
		}, 7},
		"a configuration": {func(l *leaderLog) error {
			return l.StoreLog(&raft.Log{Index: 7, Term: 1, Type: raft.LogConfiguration})
		}, 7},
		"a cut of the end": {func(l *leaderLog) error { return l.DeleteRange(6, 6) }, 5},
		"a cut of all":     {func(l *leaderLog) error { return l.DeleteRange(1, 6) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			withLeaderLog(t, func(t *testing.T, l *leaderLog) {
				l.add(1, 1)
				l.add(2, 1)
				result := l.waiting(func() error { return c.call(l) })
				if l.sync(nil); len(result) > 0 || l.Term() != 0 {
					t.Fatal("it has waited for the first write alone")
				}

				l.heal()
				err := <-result
				if _, last, _ := l.Indexes(); err != nil || last != c.last {
					t.Error("the disk's log ends at", last, err)
				}
				if err := l.GetLog(c.last+1, new(raft.Log)); !errors.Is(err, raft.ErrLogNotFound) {
					t.Error("the entry after the end:", err)
				}
			})
		})
	}
}

func TestACleanStopNotesTheEndAfterTheLastWrite(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		l.add(1, 1)
		l.add(2, 1)
		closed := l.waiting(l.Close)
		l.heal()
		if err := <-closed; err != nil {
			t.Fatal(err)
		}

		again := logIn(t, l.dir)
		defer func() { _ = again.Close() }()
		if end, err := again.ClosedAt(); end != 6 || again.Check(0) != nil {
			t.Error("it was closed at", end, err)
		}
	})
}

// A busy leader always has an unsynced entry. Here the cut even takes all that the disk has.
func TestACutOfTheHeadDoesNotWaitForUnsyncedEntries(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		l.GiveUp = func(uint64) error { return errors.New("it counts as a conflict") }
		l.SnapshotEnd = func() uint64 { return 3 }
		begins := make(chan struct{})
		l.Appending = func(uint64, uint64) { <-begins }
		l.add(2, 1)
		l.disk.Syncs(func() error { return nil })

		if err := l.DeleteRange(1, 3); err != nil || l.cut {
			t.Error(err, l.cut)
		}
		l.expectSynced(3)
		close(begins)
		<-l.Synced(5)
		if first, last, err := l.Indexes(); first != 4 || last != 5 {
			t.Error("the log has the entries", first, last, err)
		}
	})
}

func TestUnsyncedEntriesAreBoundedAndStayInMemory(t *testing.T) {
	for name, c := range map[string]struct {
		count uint64
		size  int
	}{"many": {recentEntries, 1}, "large": {3, recentBytes/4 + 1}} {
		t.Run(name, func(t *testing.T) {
			withLeaderLog(t, func(t *testing.T, l *leaderLog) {
				for range c.count {
					l.add(1, c.size)
				}
				beyond := l.waiting(func() error { return l.StoreLogs(l.next(1, c.size)) })
				for i := range c.count {
					if got := load(t, l.Recent, 4+i, 4+i); len(got[0].Data) < c.size {
						t.Fatalf("entry %d has %d bytes", 4+i, len(got[0].Data))
					}
				}

				l.heal()
				if err := <-beyond; err != nil {
					t.Error(err)
				}
				l.expectSynced(l.last)
			})
		})
	}
}

// The leader steps down by these times.
func TestAWriteInTheBackgroundIsTimed(t *testing.T) {
	withLeaderLog(t, func(t *testing.T, l *leaderLog) {
		l.add(1, 1<<20)
		if l.Pending.Idle() || l.Large.Allowance() == 0 {
			t.Error("the write is not seen")
		}
		before := l.Syncs().Count
		if l.sync(nil); !l.Pending.Idle() || l.Large.Allowance() != 0 || l.Syncs().Count != before+1 {
			t.Error("its end is not seen")
		}
	})
}
