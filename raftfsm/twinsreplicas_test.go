//go:build !race

package raftfsm_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/storage"
)

// twins are replicas that live very different lives.
type twins struct {
	steady    *replica // never stops, and commits after each entry
	restarted *replica // is closed and opened after each entry, or gets a copy of the steady one
	late      *replica // seldom commits, and sometimes misses an entry and gets a copy

	shown []sight // by the steady replica, after the last step
}

// How rare the events of a replica are: one step in so many has them. They share no factor, so all combinations occur.
const (
	copyToRestartedEvery = 13
	copyToLateEvery      = 59
	commitLateEvery      = 23
)

func newTwins(t testing.TB) *twins {
	return &twins{steady: newReplica(t, "steady"), restarted: newReplica(t, "restarted"), late: newReplica(t, "late")}
}

func (w *twins) close() {
	w.steady.close()
	w.restarted.close()
	w.late.close()
}

// take lets all replicas take a step, and compares them.
func (w *twins) take(s *step) *difference {
	if s.restores {
		return w.restore(s)
	}

	dueOnAll := max(w.steady.tickDue(), w.restarted.tickDue(), w.late.tickDue())
	if found := w.steady.take(s); found != nil {
		return found
	}
	w.shown = w.steady.sights()
	if found := compareTick(s, dueOnAll); found != nil {
		return found
	}
	if found := w.takeOnRestarted(s); found != nil {
		return found
	}
	return w.takeOnLate(s)
}

func (w *twins) takeOnRestarted(s *step) *difference {
	if found := w.restarted.follow(s); found != nil {
		return found
	}
	if s.luck%copyToRestartedEvery == 0 {
		w.restarted.receiveFrom(w.steady)
	} else {
		w.restarted.reopen(w.restarted.path())
	}

	if found := w.compareFiles(w.restarted); found != nil {
		return found
	}
	return w.compareSights(w.restarted)
}

func (w *twins) takeOnLate(s *step) *difference {
	if s.luck%copyToLateEvery == 0 {
		w.late.receiveFrom(w.steady)
	} else if found := w.late.follow(s); found != nil {
		return found
	}

	if found := w.compareSights(w.late); found != nil {
		return found
	}
	if s.luck%commitLateEvery == 0 {
		return w.compareFiles(w.late)
	}
	return nil
}

var restoredAt = time.UnixMilli(1000)

// restore begins a new history. Only the restarted replica begins it from a file: the others keep their memory.
func (w *twins) restore(s *step) *difference {
	w.restarted.restoreBackupOf(w.steady)
	for _, r := range []*replica{w.steady, w.late} {
		if found := r.take(s); found != nil {
			return found
		}
	}
	w.shown = w.steady.sights()

	if found := w.compareFiles(w.restarted); found != nil {
		return found
	}
	return w.compareSights(w.restarted)
}

// replica is a state machine with a directory of its own.
type replica struct {
	*applier
	name string
	dir  string
}

func newReplica(t testing.TB, name string) *replica {
	t.Helper()
	r := &replica{name: name, dir: quickDir(t)}
	r.applier = newApplier(t, r.path())
	return r
}

// quickDir makes a directory, in memory if there is room. On a disk, nearly all the time would go into syncs.
func quickDir(t testing.TB) string {
	t.Helper()
	const memory, room = "/dev/shm", 1 << 30
	parent := ""
	var fs unix.Statfs_t
	if unix.Statfs(memory, &fs) == nil && fs.Bavail*uint64(fs.Bsize) > room {
		parent = memory
	}

	dir, err := os.MkdirTemp(parent, "pogod-replica")
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func (r *replica) path() string { return filepath.Join(r.dir, raftfsm.StateFile) }

func (r *replica) close() {
	_ = r.fsm.Close() // take has reported an error that stopped it
	r.must(os.RemoveAll(r.dir))
}

func (r *replica) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatalf("the %s replica: %v", r.name, err)
	}
}

func (r *replica) commit() {
	r.must(r.fsm.View(func(*storage.Tx) error { return nil })) // a view has all that is applied
}

func (r *replica) tickDue() int64 {
	due, _ := r.fsm.NextTick()
	return due
}

// take takes a step as the first replica, and notes the outcome in it.
func (r *replica) take(s *step) *difference {
	if s.restores {
		r.index = 0
		return r.stopped(r.fsm.Rebase(restoredAt))
	}
	s.outcome = r.applyIn(s.term, s.entry())
	return r.stopped(s.outcome.Err)
}

// follow takes a step that another replica has taken, and compares the outcomes.
func (r *replica) follow(s *step) *difference {
	own := *s
	if found := r.take(&own); found != nil {
		return found
	}
	return compareValues("the outcome", r, s.outcome, own.outcome)
}

func (r *replica) stopped(err error) *difference {
	if err == nil {
		return nil
	}
	return &difference{"the " + r.name + " replica stops", err.Error()}
}

func (r *replica) receiveFrom(sender *replica) {
	sender.commit()
	r.must(r.fsm.ReceiveFrom(sender.fsm))
	r.index = sender.index
}

func (r *replica) restoreBackupOf(source *replica) {
	var backup bytes.Buffer
	r.must(source.fsm.WriteBackup(&backup))
	r.close()
	r.dir = quickDir(r.t)
	dir, err := datadir.Open(r.dir)
	r.must(err)

	noProgress := func(int64, int64) {}
	noMigration := func(string) error { return nil }
	_, err = raftfsm.RestoreBackup(dir, clock.NewFake(restoredAt),
		bytes.NewReader(backup.Bytes()), int64(backup.Len()), noProgress, noMigration)
	r.must(errors.Join(err, dir.Close()))
	r.applier = newApplier(r.t, r.path())
}
