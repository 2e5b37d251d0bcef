package mesh

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"
	"golang.org/x/sys/unix"

	"pogod/internal/leaktest"
	"pogod/wshub"
)

func TestMain(m *testing.M) {
	// fasthttp keeps one ticking clock for the whole process, for the Date header. It must not start in a bubble.
	_ = new(fasthttp.ResponseHeader).Header()
	leaktest.Main(m)
}

// bubble runs a test under testing/synctest: rounds take no real time, and none passes while a goroutine has work.
//
// Time also stands still while a goroutine waits for a mutex. So a test that holds a node up by one of its locks, and
// waits meanwhile, runs without a bubble.
func bubble(t *testing.T, test func(*testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(2 * time.Second) }) // what polls must see the end before the time stops
		test(t)
	})
}

// pollEvery is how often hubs and clients look at their sockets. To wait in the kernel would stop a bubble's time.
const pollEvery = 2 * time.Millisecond

// dialHub returns a connection that the hub serves.
func dialHub(h *wshub.Hub) (net.Conn, error) {
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	go func() { _ = h.ServeConn(&polled{fd: pair[1]}, nil, netip.IPv6Loopback()) }() // ended by either end
	return &polled{fd: pair[0]}, nil
}

// polled is one end of a socket pair, which sleeps where it would block.
type polled struct {
	mu     sync.Mutex // guards the rest
	fd     int        // -1: closed
	readBy time.Time
}

// try repeats a call until it does not ask for that.
func (c *polled) try(call func() (int, error)) (int, error) {
	for ; ; time.Sleep(pollEvery) {
		n, err := 0, net.ErrClosed
		c.mu.Lock()
		if c.fd >= 0 {
			n, err = call()
		}
		c.mu.Unlock()
		if !errors.Is(err, unix.EAGAIN) && !errors.Is(err, unix.EINTR) {
			return max(n, 0), err
		}
	}
}

func (c *polled) Read(b []byte) (int, error) {
	n, err := c.try(func() (int, error) {
		if !c.readBy.IsZero() && time.Now().After(c.readBy) {
			return 0, os.ErrDeadlineExceeded
		}
		return unix.Read(c.fd, b)
	})
	if n == 0 && err == nil {
		err = io.EOF
	}
	return n, err
}

func (c *polled) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		var written int
		written, err = c.try(func() (int, error) { return unix.Write(c.fd, b[n:]) })
		n += written
	}
	return n, err
}

func (c *polled) Close() error {
	_, err := c.try(func() (int, error) {
		defer func() { c.fd = -1 }()
		return 0, unix.Close(c.fd)
	})
	return err
}

func (c *polled) SetReadDeadline(at time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readBy = at
	return nil
}

func (c *polled) SetDeadline(at time.Time) error { return c.SetReadDeadline(at) }
func (*polled) SetWriteDeadline(time.Time) error { return nil }
func (*polled) LocalAddr() net.Addr              { return &net.UnixAddr{} }
func (*polled) RemoteAddr() net.Addr             { return &net.UnixAddr{} }

// SyscallConn lets the hub duplicate the descriptor.
func (c *polled) SyscallConn() (syscall.RawConn, error) { return descriptor{fd: c.fd}, nil }

type descriptor struct {
	syscall.RawConn
	fd int
}

func (d descriptor) Control(f func(uintptr)) error {
	f(uintptr(d.fd))
	return nil
}
