package link

import (
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// A guest is a process of another user than the node's and root. It may call the PHP functions, but cannot be a host.
// These limits are for all guests together. The node's own processes never count, so guests cannot crowd them out.
const (
	maxGuests   = 1024             // connections, and no more than a quarter of the limit of open files
	maxRefused  = 64               // further connections, which are told why; beyond them they are only closed
	takenWithin = 5 * time.Second  // for an answer, whose writer may have other processes to serve
	warnEvery   = 10 * time.Second // at most one line in the log
)

// guests counts what guests use. Each channel holds one value for each use.
type guests struct {
	is func(*unix.Ucred) bool

	served, refused chan struct{}

	warned atomic.Pointer[time.Time] // nil: never
}

func newGuests(most int) *guests {
	owner := os.Getuid()
	return &guests{
		is: func(cred *unix.Ucred) bool { return int(cred.Uid) != owner && cred.Uid != 0 },

		served: make(chan struct{}, most), refused: make(chan struct{}, maxRefused),
	}
}

func guestLimit() int {
	var files unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_NOFILE, &files) != nil {
		return maxGuests
	}
	return int(min(maxGuests, files.Cur/4))
}

// enter counts a new connection, until leave is called. With a refusal, the peer must be told that and no more. If
// leave is nil, there is no room even for that.
func (s *Server) enter(c *Conn, cred *unix.Ucred) (leave func(), refusal error) {
	switch {
	case !c.Peer.Guest:
		return func() {}, nil
	case s.cfg.Group == Nobody:
		refusal = fmt.Errorf("process %d runs as user %d, the node as %d: set [node] group",
			cred.Pid, cred.Uid, os.Getuid())
	case take(s.guests.served):
		return func() { <-s.guests.served }, nil
	default:
		refusal = fmt.Errorf("the members of [node] group have %d connections open: close some, and try again",
			cap(s.guests.served))
	}

	s.warn(c, "link: refused a connection", "error", refusal)
	if take(s.guests.refused) {
		leave = func() { <-s.guests.refused }
	}
	return leave, refusal
}

func take(places chan struct{}) bool {
	select {
	case places <- struct{}{}:
		return true
	default:
		return false
	}
}

// write writes the rest of an answer. A guest that does not take it loses its connection.
func (c *Conn) write(rest io.Reader) error {
	if c.Peer.Guest {
		_ = c.nc.SetWriteDeadline(time.Now().Add(takenWithin))
	}
	_, err := io.Copy(c.nc, rest)
	if err != nil && c.Peer.Guest {
		c.Close()
	}
	return err
}

// warn logs what went wrong with a connection. Guests cannot fill the log that way.
func (s *Server) warn(c *Conn, msg string, args ...any) {
	if c.Peer.Guest {
		now, last := time.Now(), s.guests.warned.Load()
		if last != nil && now.Sub(*last) < warnEvery || !s.guests.warned.CompareAndSwap(last, &now) {
			return
		}
	}
	s.log.Warn(msg, append([]any{"pid", c.Peer.PID}, args...)...)
}
