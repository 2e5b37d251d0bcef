package cluster

import (
	"errors"
	"net"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// patient is a connection that raft has dialed. raft limits the time of a whole RPC, whatever its size, so on a slow
// network a large entry would time out for ever. Here the deadline moves on as long as the peer takes bytes.
type patient struct {
	*conn
	read, write atomic.Pointer[time.Time] // raft's deadlines; nil or zero: none
	wrote       atomic.Pointer[time.Time] // when the last part was written; nil: none was
}

const (
	patientPart = 128 << 10   // is written in raftTimeout, or the line stands still
	patientLook = time.Second // how often a read that waits looks what the other side took
)

// SetDeadline implements net.Conn. It does not end a call that is under way: raft has none
// then.
func (p *patient) SetDeadline(t time.Time) error {
	p.read.Store(&t)
	p.write.Store(&t)
	return nil
}

// SetReadDeadline implements net.Conn, see SetDeadline.
func (p *patient) SetReadDeadline(t time.Time) error {
	p.read.Store(&t)
	return nil
}

// SetWriteDeadline implements net.Conn, see SetDeadline.
func (p *patient) SetWriteDeadline(t time.Time) error {
	p.write.Store(&t)
	return nil
}

func (p *patient) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		limit := p.write.Load()
		if limit != nil && !limit.IsZero() {
			err = p.conn.SetWriteDeadline(later(*limit, time.Now().Add(raftTimeout)))
		}
		if err != nil {
			return n, err
		}
		var m int
		m, err = p.conn.Write(b[n:min(n+patientPart, len(b))])
		n += m
		now := time.Now()
		p.wrote.Store(&now)
	}
	return n, err
}

// Read waits for an answer until raft's deadline, and while what it answers is still on its
// way.
func (p *patient) Read(b []byte) (int, error) {
	limit := p.read.Load()
	if limit == nil || limit.IsZero() {
		if err := p.conn.SetReadDeadline(time.Time{}); err != nil {
			return 0, err
		}
		return p.conn.Read(b)
	}

	until, taken := *limit, p.taken()
	if wrote := p.wrote.Load(); wrote != nil {
		until = later(until, wrote.Add(raftTimeout))
	}

	for {
		nextLook := time.Now().Add(patientLook)
		if nextLook.After(until) {
			nextLook = until
		}
		if err := p.conn.SetReadDeadline(nextLook); err != nil {
			return 0, err
		}
		n, err := p.conn.Read(b)
		if n > 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
			return n, err
		}

		now := time.Now()
		if t := p.taken(); t != taken {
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
func (p *patient) taken() (bytes uint64) {
	tcp, ok := p.NetConn().(*net.TCPConn)
	if !ok {
		return 0
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return 0
	}
	_ = raw.Control(func(fd uintptr) { // a closed one tells at the next read
		if info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err == nil {
			bytes = info.Bytes_acked
		}
	})
	return bytes
}
