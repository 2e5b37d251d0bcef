package raftfsm

import (
	"errors"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/raftfsm/transport"
	"pogod/storage"
)

// refusing is a transport to a member that takes no data file, or takes each.
type refusing struct {
	transport.Member
	sent int
	err  error
}

func (r *refusing) InstallSnapshot(
	_ raft.ServerID, _ raft.ServerAddress, _ *raft.InstallSnapshotRequest,
	resp *raft.InstallSnapshotResponse, data io.Reader,
) error {
	r.sent++
	_, err := io.Copy(io.Discard, data)
	resp.Success = r.err == nil
	return errors.Join(err, r.err)
}

// A member without room is sent the file twice, and then after pauses that grow; raft asks
// for it many times a second.
func TestAMemberThatTakesNoFileIsSentItSeldom(t *testing.T) {
	t.Parallel()
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	clk := clock.NewFake(time.UnixMilli(0))
	s := newStreams(clk, slog.New(slog.DiscardHandler))
	member := &refusing{err: unix.ENOSPC}
	send := func() error {
		c, err := store.Copy()
		if err != nil {
			t.Fatal(err)
		}
		o := s.send(c)
		defer o.Close()
		return streamed{member, s, nil}.InstallSnapshot("m", "m", &raft.InstallSnapshotRequest{},
			&raft.InstallSnapshotResponse{}, o)
	}
	asked := 0
	for range 10 * 60 { // ten minutes
		for range 5 {
			asked++
			if err := send(); !errors.Is(err, unix.ENOSPC) && !errors.Is(err, ErrBackoff) {
				t.Fatal(err)
			}
		}
		clk.Advance(time.Second)
	}
	if member.sent < 5 || member.sent > 11 {
		t.Errorf("the file was sent %d times in ten minutes, and asked for %d times", member.sent, asked)
	}
	if running, _, _ := s.all(); len(running) > 0 {
		t.Errorf("%+v", running)
	}

	member.err = nil
	clk.Advance(maxBackoff)
	if err := errors.Join(send(), send(), send()); err != nil {
		t.Error("a member that has room again:", err)
	}

	member.err = &net.OpError{Op: "write", Err: unix.EPIPE}
	for range 5 {
		if err := send(); !errors.Is(err, unix.EPIPE) {
			t.Error("a member whose connection was lost:", err)
		}
	}
	member.err = nil
	if err := send(); err != nil {
		t.Error("a member that is back:", err)
	}
}

// A file that the disk has no space for is refused by its first page: a full disk would stop the
// log, too.
func TestAFileThatDoesNotFitIsRefusedAtOnce(t *testing.T) {
	t.Parallel()
	s := newStreams(clock.System(), slog.New(slog.DiscardHandler))
	in, err := s.receive(filepath.Join(t.TempDir(), "received"))
	if err != nil {
		t.Fatal(err)
	}
	if err := in.checkSpace(1 << 60); !errors.Is(err, ErrNoSpaceForFile) {
		t.Error(err)
	}
	if err := in.checkSpace(1); err != nil {
		t.Error(err)
	}
	if err := in.drop(errCut); err != nil {
		t.Error(err)
	}
}
