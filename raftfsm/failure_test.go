package raftfsm

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"
	"golang.org/x/sys/unix"
)

// testDisk is a disk whose syncs do what a test wants.
type testDisk struct {
	types.VFS
	sync atomic.Pointer[func() error] // before each one; its error is the sync's. nil: nothing
}

func newTestDisk() *testDisk { return &testDisk{VFS: fs.New()} }

// syncs sets what is done before each sync from now on.
func (d *testDisk) syncs(f func() error) { d.sync.Store(&f) }

func (d *testDisk) Create(dir, name string, size uint64) (types.WritableFile, error) {
	f, err := d.VFS.Create(dir, name, size)
	return &testFile{f, d}, err
}

func (d *testDisk) OpenWriter(dir, name string) (types.WritableFile, error) {
	f, err := d.VFS.OpenWriter(dir, name)
	return &testFile{f, d}, err
}

type testFile struct {
	types.WritableFile
	on *testDisk
}

func (f *testFile) Sync() error {
	if first := f.on.sync.Load(); first != nil {
		if err := (*first)(); err != nil {
			return err
		}
	}
	return f.WritableFile.Sync()
}

// One sync fails, and the next ones would succeed.
func TestNothingIsWrittenAfterAFailure(t *testing.T) {
	t.Parallel()
	disk := newTestDisk()
	s, err := openLogOn(disk, t.TempDir(), defaultLogBytes, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.close() }() // nothing is noted in it any more
	for i := range uint64(3) {
		if err := s.StoreLog(&raft.Log{Index: i + 1, Term: 1, Type: raft.LogNoop}); err != nil {
			t.Fatal(err)
		}
	}

	disk.syncs(func() error { return unix.EIO })
	if err := s.StoreLog(&raft.Log{Index: 4, Term: 1, Type: raft.LogNoop}); !errors.Is(err, ErrDisk) ||
		!errors.Is(err, unix.EIO) {
		t.Error("the sync that fails:", err)
	}
	disk.syncs(func() error { return nil })
	if err := s.StoreLog(&raft.Log{Index: 4, Term: 1, Type: raft.LogNoop}); !errors.Is(err, ErrDisk) {
		t.Error("an append after it:", err)
	}
	if err := s.DeleteRange(3, 3); !errors.Is(err, ErrDisk) {
		t.Error("a cut after it:", err)
	}
	if first, last, err := s.indexes(); first != 1 || last != 3 || err != nil {
		t.Error("the log has entries", first, "to", last, err)
	}
}
