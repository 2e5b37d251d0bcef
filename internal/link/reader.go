package link

import (
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

// Go reads a socket before it waits for it. After a Promise that read finds nothing, because the peer waits for its
// answer. So on a busy server, the reader waits first.
//
// Go forgets what has arrived just before such a wait: the next frame of a peer that does not wait, or the end of the
// connection. Linux reports that again when the peer reads its answer, and lookAgain covers a peer that never does.
const (
	// manyPromises is how many must be open. Below that, the timer for lookAgain costs more than the read.
	manyPromises = 8
	lookAgain    = 250 * time.Millisecond
)

// reader reads a connection's socket. Only the connection's goroutine uses it.
type reader struct {
	c       *Conn
	attempt func(fd uintptr) bool // r.receive, allocated once

	drained bool // the last read has left nothing in the socket
	timed   bool // the socket has the deadline of lookAgain
	waits   bool // the next attempt may wait without a read

	into []byte
	n    int
	err  error
}

func newReader(c *Conn) *reader {
	r := &reader{c: c}
	r.attempt = r.receive
	return r
}

// Read implements io.Reader.
func (r *reader) Read(b []byte) (n int, err error) {
	r.waits = r.expectsNothing()
	if r.waits && !r.timed {
		r.timed = true
		_ = r.c.nc.SetReadDeadline(time.Now().Add(lookAgain)) // after an error, the read fails too
	}

	n, err = r.read(b)
	if r.timed && errors.Is(err, os.ErrDeadlineExceeded) {
		r.timed = false
		_ = r.c.nc.SetReadDeadline(time.Time{}) // after an error, the read fails too
		n, err = r.read(b)
	}
	r.drained = n < len(b)
	return n, err
}

// expectsNothing reports whether it pays to wait first. Guests have deadlines of their own, which must stay.
func (r *reader) expectsNothing() bool {
	return r.drained && !r.c.Peer.Guest && r.c.owes.Load() && r.c.promises.Load() >= manyPromises
}

func (r *reader) read(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}

	r.into = b
	err := r.c.raw.Read(r.attempt)
	r.into, r.waits = nil, false
	switch {
	case err != nil:
		return 0, err
	case r.err != nil:
		r.c.HasLeftUnread = errors.Is(r.err, syscall.ECONNRESET)
		return 0, &net.OpError{Op: "read", Net: "unix", Err: r.err}
	case r.n == 0:
		return 0, io.EOF
	}
	return r.n, nil
}

// receive returns false to wait until the socket is readable.
func (r *reader) receive(fd uintptr) (done bool) {
	first := r.waits
	r.waits = false
	if first && r.c.owes.Load() { // only from here on does Go remember that the next frame has come
		return false
	}

	r.n, r.err = receiveNow(fd, r.into)
	return !errors.Is(r.err, syscall.EAGAIN)
}
