package wal

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"
)

func storeUpTo(t *testing.T, s *Log, first, last uint64) {
	t.Helper()
	for i := first; i <= last; i++ {
		if err := s.StoreLog(&raft.Log{Index: i, Term: 1, Type: raft.LogNoop, Data: make([]byte, aheadBytes)}); err != nil {
			t.Fatal(err)
		}
	}
}

// After a received file the whole log goes, and so it does for a leader that contradicts its first entry.
func TestTheLogKeepsWhatWasAppliedFromItsFirstEntryOn(t *testing.T) {
	t.Parallel()
	applied := errors.New("applied")
	for snapshot, want := range map[uint64]error{10: applied, 20: nil} {
		s := logIn(t, t.TempDir())
		storeUpTo(t, s, 11, 13)
		s.SnapshotEnd, s.GiveUp = func() uint64 { return snapshot }, func(uint64) error { return applied }
		if err := s.DeleteRange(11, 13); !errors.Is(err, want) || !errors.Is(s.Err(), want) {
			t.Errorf("with a snapshot at %d: %v, %v", snapshot, err, s.Err())
		}
		_ = s.Close() // it may have failed
	}
}

// interrupted is a file system that lets something happen at the beginning of one read of a sealed segment.
type interrupted struct {
	types.VFS
	before atomic.Pointer[func()]
}

type interruptedFile struct {
	types.ReadableFile
	on *interrupted
}

func (d *interrupted) OpenReader(dir, name string) (types.ReadableFile, error) {
	f, err := d.VFS.OpenReader(dir, name)
	return interruptedFile{f, d}, err
}

func (f interruptedFile) ReadAt(p []byte, off int64) (int, error) {
	if before := f.on.before.Swap(nil); before != nil {
		(*before)()
	}
	return f.ReadableFile.ReadAt(p, off)
}

// A leader reads an old entry for a member that lags, while a snapshot cuts it off and closes its segment.
func TestAReadThatMeetsACutIsNoDamage(t *testing.T) {
	t.Parallel()
	disk := &interrupted{VFS: fs.New()}
	s, err := OpenOn(disk, t.TempDir(), 4096, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }()
	storeUpTo(t, s, 1, 3)

	disk.before.Store(new(func() {
		storeUpTo(t, s, 4, 5) // raft-wal forgets the readers of a list of segments that it has replaced
		if err := s.DeleteRange(1, 2); err != nil {
			t.Error(err)
		}
	}))
	if err := s.GetLog(1, new(raft.Log)); !errors.Is(err, raft.ErrLogNotFound) || s.Err() != nil {
		t.Error(err, s.Err())
	}
}
