package raftfsm_test

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/await"
	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/raftfsm/wal"
)

// hasty lets a pause of a second end at once, so that a short log takes longer to replay.
type hasty struct{ clock.Clock }

func (h hasty) AfterFunc(d time.Duration, f func()) clock.Timer {
	if d == time.Second {
		d = time.Millisecond
	}
	return h.Clock.AfterFunc(d, f)
}

func TestTheFirstSnapshotOfALongLogCoversIt(t *testing.T) {
	t.Parallel()
	const entries, inRaftsBuffers = 30_000, 10_000
	path := t.TempDir()
	start(t, path).stop(t)
	repeatLastEntry(t, filepath.Join(path, "log"), entries)

	dir, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer dir.Close()
	g, err := raftfsm.Open(t.Context(), raftfsm.Config{
		Dir: dir, Clock: hasty{clock.System()}, Log: slog.New(slog.DiscardHandler), LogBytes: 1 << 20,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer g.Close()

	var st raftfsm.LogStats
	await.Until(t, "a snapshot is taken", func() bool {
		st, _ = g.LogStats() // it is asked again
		return st.SnapshotIndex > 0
	})
	if st.SnapshotIndex < entries-inRaftsBuffers {
		t.Errorf("%+v", st)
	}
}

func repeatLastEntry(t *testing.T, dir string, times int) {
	t.Helper()
	log, err := wal.Open(dir, wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}

	var entry raft.Log
	last, err := log.LastIndex()
	err = errors.Join(err, log.Check(0), log.GetLog(last, &entry))
	more := make([]*raft.Log, times)
	for i := range more {
		entry.Index++
		more[i] = new(entry)
	}
	if err := errors.Join(err, log.StoreLogs(more), log.Close()); err != nil {
		t.Fatal(err)
	}
}
