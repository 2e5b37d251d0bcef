package wal

import (
	"errors"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"pogod/raftfsm/wal/waltest"
)

// One sync fails, and the next ones would succeed.
func TestNothingIsWrittenAfterAFailure(t *testing.T) {
	t.Parallel()
	disk := waltest.NewDisk()
	s, err := OpenOn(disk, t.TempDir(), DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }() // nothing is noted in it any more
	for i := range uint64(3) {
		if err := s.StoreLog(&raft.Log{Index: i + 1, Term: 1, Type: raft.LogNoop}); err != nil {
			t.Fatal(err)
		}
	}

	disk.Syncs(func() error { return unix.EIO })
	if err := s.StoreLog(&raft.Log{Index: 4, Term: 1, Type: raft.LogNoop}); !errors.Is(err, ErrDisk) ||
		!errors.Is(err, unix.EIO) {
		t.Error("the sync that fails:", err)
	}
	disk.Syncs(func() error { return nil })
	if err := s.StoreLog(&raft.Log{Index: 4, Term: 1, Type: raft.LogNoop}); !errors.Is(err, ErrDisk) {
		t.Error("an append after it:", err)
	}
	if err := s.DeleteRange(3, 3); !errors.Is(err, ErrDisk) {
		t.Error("a cut after it:", err)
	}
	if first, last, err := s.Indexes(); first != 1 || last != 3 || err != nil {
		t.Error("the log has entries", first, "to", last, err)
	}
}
