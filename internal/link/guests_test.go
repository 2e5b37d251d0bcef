package link

import (
	"context"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/memory"
)

// mirror stands for HTTP: it answers with all that it was sent.
type mirror struct{}

func (mirror) ServeConn(c net.Conn) {
	got, _ := io.ReadAll(c)
	_, _ = c.Write(got)
}

func (mirror) Refuse(c net.Conn, why string) { _, _ = io.WriteString(c, why) }

// shared is a socket with a group. A test has only one user, so it says who is a guest.
type shared struct {
	*Server
	echo  *echo
	guest atomic.Bool // of the next connection

	deadlines atomic.Int64 // how many calls have got a deadline for their wait for memory
}

func share(t *testing.T, group, mostGuests int) *shared {
	t.Helper()
	s := &shared{echo: &echo{closed: make(chan Peer, 100), waiting: make(chan *Conn, 1)}}
	cfg := Config{Path: filepath.Join(t.TempDir(), "s"), Group: group, HTTP: mirror{}}
	cfg.Budget = memory.NewBudget(64<<20, func() time.Duration {
		s.deadlines.Add(1)
		return time.Millisecond
	})
	guests := newGuests(mostGuests)
	guests.is = func(*unix.Ucred) bool { return s.guest.Load() }

	var err error
	if s.Server, err = cfg.listen(s.echo, slog.New(slog.DiscardHandler), guests); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	s.guest.Store(true)
	return s
}

func (s *shared) dial(t *testing.T, role Role) (*Client, error) {
	t.Helper()
	c, err := Dial(t.Context(), s.cfg.Path, role, "")
	if err == nil {
		t.Cleanup(c.Close)
	}
	return c, err
}

// send begins an HTTP request.
func (s *shared) send(t *testing.T) net.Conn {
	t.Helper()
	c, err := net.Dial("unix", s.cfg.Path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	if _, err := io.WriteString(c, "GET /"); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestWhoIsAGuest(t *testing.T) {
	t.Parallel()
	me := uint32(os.Getuid())
	for uid, want := range map[uint32]bool{0: false, me: false, me + 1: true} {
		if newGuests(1).is(&unix.Ucred{Uid: uid}) != want {
			t.Error(uid)
		}
	}
}

func TestGuestsNeedAGroup(t *testing.T) {
	t.Parallel()
	s := share(t, Nobody, 1)
	if _, err := s.dial(t, RolePHP); err == nil || !strings.Contains(err.Error(), "[node] group") {
		t.Error(err)
	}
	if got, _ := io.ReadAll(s.send(t)); !strings.Contains(string(got), "[node] group") {
		t.Errorf("%s", got)
	}
}

func TestGuestsCallButAreNoHosts(t *testing.T) {
	t.Parallel()
	s := share(t, os.Getgid(), 5)
	if info, err := os.Stat(s.cfg.Path); err != nil || info.Mode().Perm() != 0o660 {
		t.Error(info, err)
	}
	if _, err := s.dial(t, RoleHost); err == nil || !strings.Contains(err.Error(), "may be hosts") {
		t.Error(err)
	}

	c, err := s.dial(t, RolePHP)
	if err != nil {
		t.Fatal(err)
	}
	for range 3 { // each gives the budget back
		long := make([]byte, 1<<20)
		if _, got, err := c.Call(Request(nil, Push).String("q").Bytes(long).Int(1)); err != nil || len(got) != len(long) {
			t.Fatal(len(got), err)
		}
	}
}

func TestGuestsCrowdOutOnlyGuests(t *testing.T) {
	t.Parallel()
	s := share(t, os.Getgid(), 1)
	first, err := s.dial(t, RolePHP)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.dial(t, RolePHP); err == nil || !strings.Contains(err.Error(), "have 1 connections open") {
		t.Error(err)
	}
	if got, _ := io.ReadAll(s.send(t)); !strings.Contains(string(got), "have 1 connections open") {
		t.Errorf("%s", got)
	}

	s.guest.Store(false)
	if _, err := s.dial(t, RoleHost); err != nil {
		t.Error(err)
	}

	first.Close()
	s.guests.served <- struct{}{} // waits until its place is free
}

// A request has arrived once it is written, even if its connection has not been accepted yet.
func TestShutdownAnswersHTTP(t *testing.T) {
	t.Parallel()
	s := share(t, os.Getgid(), 100)
	var all []net.Conn
	for range 50 {
		all = append(all, s.send(t))
	}
	s.Shutdown(context.Background())

	for i, c := range all {
		if got, err := io.ReadAll(c); string(got) != "GET /" {
			t.Errorf("%d: %q %v", i, got, err)
		}
	}
	if _, err := net.Dial("unix", s.cfg.Path); err == nil {
		t.Error("a connection after the shutdown")
	}
}
