package link

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"
)

// owingReader returns the reader of a connection whose peer has called, on a server with many open promises.
func owingReader(t *testing.T, peer Peer) (*reader, net.Conn) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "s")
	ln, err := Open(path, Nobody)
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	other, err := net.Dial("unix", path)
	if err != nil {
		t.Fatal(err)
	}
	nc, err := ln.AcceptUnix()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = nc.Close(), other.Close() })

	c := &Conn{Peer: peer, nc: nc, promises: new(atomic.Int64)}
	c.raw, _ = nc.SyscallConn()
	r := newReader(c)
	_, _ = other.Write([]byte("call"))
	expectRead(t, r, "call")

	c.promises.Store(manyPromises)
	c.Promise()
	return r, other
}

func expectRead(t *testing.T, r *reader, want string) {
	t.Helper()
	b := make([]byte, 64)
	if n, err := r.Read(b); string(b[:n]) != want || err != nil {
		t.Fatalf("read %q, %v; want %q", b[:n], err, want)
	}
}

// forget has Go take the news that the socket is readable, as it does just before a wait.
func forget(r *reader, cause func()) {
	caused := false
	_ = r.c.raw.Read(func(uintptr) bool {
		if caused {
			return true
		}
		caused = true
		cause()
		return false
	})
}

func TestAReaderThatWaitsFirstGetsWhatCameBefore(t *testing.T) {
	t.Parallel()
	r, peer := owingReader(t, Peer{})
	forget(r, func() { _, _ = peer.Write([]byte("early")) })
	if !r.expectsNothing() {
		t.Fatal("it would not wait first")
	}
	expectRead(t, r, "early")
}

func TestAReaderThatWaitsFirstSeesTheEnd(t *testing.T) {
	t.Parallel()
	r, peer := owingReader(t, Peer{})
	forget(r, func() { _ = peer.Close() })
	if _, err := r.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
		t.Error(err)
	}
}

func TestTheReadersOwnDeadlineEndsNoConnection(t *testing.T) {
	t.Parallel()
	r, peer := owingReader(t, Peer{})
	r.timed = true
	_ = r.c.nc.SetReadDeadline(time.Unix(1, 0))
	r.c.owes.Store(false)

	_, _ = peer.Write([]byte("later"))
	expectRead(t, r, "later")
}

func TestTheReaderKeepsTheDeadlineOfAGuest(t *testing.T) {
	t.Parallel()
	r, peer := owingReader(t, Peer{Guest: true})
	_ = r.c.nc.SetReadDeadline(time.Unix(1, 0))

	_, _ = peer.Write([]byte("late"))
	if _, err := r.Read(make([]byte, 64)); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error(err)
	}
}
