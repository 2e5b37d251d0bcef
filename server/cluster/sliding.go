package cluster

import (
	"errors"
	"net"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// slidingConn is a connection that raft has dialed. raft limits the time of a whole RPC, whatever its size, so on a
// slow network a large entry would always time out. Here the deadline moves on while the peer keeps receiving bytes.
type slidingConn struct {
	*conn
	read, write atomic.Pointer[time.Time] // raft's deadlines; nil or zero: none
	wrote       atomic.Pointer[time.Time] // when the last part was written; nil: none was
}

const (
	writePart     = 128 << 10   // bytes that must be written within raftTimeout
	progressEvery = time.Second // how often a waiting read checks that the peer still receives bytes
)

// SetDeadline implements net.Conn. It does not affect a running call; raft never has one at that
// point.
func (c *slidingConn) SetDeadline(t time.Time) error {
	c.read.Store(&t)
	c.write.Store(&t)
	return nil
}

// SetReadDeadline implements net.Conn, see SetDeadline.
func (c *slidingConn) SetReadDeadline(t time.Time) error {
	c.read.Store(&t)
	return nil
}

// SetWriteDeadline implements net.Conn, see SetDeadline.
func (c *slidingConn) SetWriteDeadline(t time.Time) error {
	c.write.Store(&t)
	return nil
}

func (c *slidingConn) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		if limit := c.write.Load(); limit != nil && !limit.IsZero() {
			if err := c.conn.SetWriteDeadline(later(*limit, time.Now().Add(raftTimeout))); err != nil {
				return n, err
			}
		}
		var m int
		m, err = c.conn.Write(b[n:min(n+writePart, len(b))])
		n += m
		c.wrote.Store(new(time.Now()))
	}
	return n, err
}

// Read waits for an answer until raft's deadline, and longer while the peer is still
// receiving the request.
func (c *slidingConn) Read(b []byte) (int, error) {
	limit := c.read.Load()
	if limit == nil || limit.IsZero() {
		if err := c.conn.SetReadDeadline(time.Time{}); err != nil {
			return 0, err
		}
		return c.conn.Read(b)
	}

	until, taken := *limit, c.taken()
	if wrote := c.wrote.Load(); wrote != nil {
		until = later(until, wrote.Add(raftTimeout))
	}

	for {
		nextCheck := time.Now().Add(progressEvery)
		if nextCheck.After(until) {
			nextCheck = until
		}
		if err := c.conn.SetReadDeadline(nextCheck); err != nil {
			return 0, err
		}
		n, err := c.conn.Read(b)
		if n > 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
			return n, err
		}

		now := time.Now()
		if t := c.taken(); t != taken {
			taken, until = t, later(until, now.Add(raftTimeout))
		}
		if !now.Before(until) {
			return 0, err
		}
	}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// taken returns how many bytes the other side has acknowledged; 0 when that is not known.
func (c *slidingConn) taken() (bytes uint64) {
	tcp, ok := c.NetConn().(*net.TCPConn)
	if !ok {
		return 0
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return 0
	}
	_ = raw.Control(func(fd uintptr) { // the next read reports a closed connection
		if info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err == nil {
			bytes = info.Bytes_acked
		}
	})
	return bytes
}
