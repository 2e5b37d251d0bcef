package admin

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/stranger"
	"pogod/internal/wake"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// listener tracks the connections that it accepted, so that Shutdown can close them and wait for
// them, which fasthttp cannot. It also survives a shortage of descriptors, which would end
// fasthttp's Serve.
//
// A connection is a stranger until a request on it proves a role. Strangers displace only each
// other, and do not count towards the limits at which new connections are refused. Nor do the connections of
// remote workers, which all have one address behind a balancer, and would leave no room for its probes.
type listener struct {
	net.Listener
	strangers *stranger.Crowd
	muted     bool            // refused connections get no answer, because they expect TLS; set before Accept
	open      context.Context // ended by Close, with mu held
	shut      context.CancelFunc
	empty     chan struct{} // closed when Close was called and no connection is left

	mu      sync.Mutex // guards the following
	conns   map[*conn]struct{}
	from    map[stranger.Network]int // the trusted ones among conns
	trusted int                      // their sum
	workers int                      // the connections of remote workers
}

func newListener(ln net.Listener) *listener {
	l := &listener{Listener: ln, conns: map[*conn]struct{}{}, from: map[stranger.Network]int{}}
	l.strangers, l.empty = stranger.NewCrowd(maxStrangers), make(chan struct{})
	l.open, l.shut = context.WithCancel(context.Background())
	return l
}

// shortages are temporary errors. After one, the next connection may be accepted.
var shortages = []error{
	syscall.EMFILE, syscall.ENFILE, syscall.ENOBUFS, syscall.ENOMEM, syscall.ECONNABORTED, syscall.EINTR,
}

// Accept waits for a connection, and tries again after a shortage.
func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err == nil {
			k, full, err := l.keep(c)
			if full == "" {
				return k, err
			}
			l.refuse(c, full)
			continue
		}

		if !slices.ContainsFunc(shortages, func(shortage error) bool { return errors.Is(err, shortage) }) {
			return nil, err
		}
		if !wake.Wait(l.open, time.After(100*time.Millisecond)) {
			return nil, net.ErrClosed
		}
	}
}

// keep tracks a connection. If it is over a limit, keep returns the reason in full instead.
func (l *listener) keep(c net.Conn) (kept net.Conn, full string, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open.Err() != nil {
		_ = c.Close() // nobody has written to it
		return nil, "", net.ErrClosed
	}

	k := &conn{Conn: c, of: l, from: stranger.NetworkOf(c.RemoteAddr())}
	switch {
	case l.trusted >= maxConns:
		return nil, fmt.Sprintf("%d connections are open: close some, and try again", maxConns), nil
	case l.from[k.from] >= call.MaxConnsPerIP:
		return nil, fmt.Sprintf("%d connections from this address are open: close some, and try again",
			call.MaxConnsPerIP), nil
	}

	l.conns[k] = struct{}{}
	k.ctx, k.cancel = context.WithCancel(context.Background())
	k.guest = l.strangers.Enter(cutter{k})
	return k, "", nil
}

// refuse answers a connection before its request has come. The answer is too short to block.
func (l *listener) refuse(c net.Conn, why string) {
	if !l.muted {
		writeRefusal(c, why)
	}
	_ = c.Close() // it is not needed
}

// writeRefusal answers 503 without reading a request.
func writeRefusal(c net.Conn, why string) {
	p := call.NewProblem(fasthttp.StatusServiceUnavailable, why)
	p.Outcome = "nothing"
	body := p.JSON()
	_ = c.SetWriteDeadline(time.Now().Add(time.Second)) // an error shows in the write
	_, _ = fmt.Fprintf(c, "HTTP/1.1 503 Service Unavailable\r\nContent-Type: %s\r\nRetry-After: 1\r\n"+
		"Connection: close\r\nContent-Length: %d\r\n\r\n%s", api.ProblemType, len(body), body)
}

// Close ends Accept, and leaves the connections open. Later calls do nothing.
func (l *listener) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open.Err() != nil {
		return nil
	}
	l.shut()
	if len(l.conns) == 0 {
		close(l.empty)
	}
	return l.Listener.Close()
}

// cut closes the underlying connections. The goroutines that serve them then call Close.
func (l *listener) cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.conns {
		_ = cutter{c}.Close() // its goroutine sees the error
	}
}

// conn is a connection that the listener tracks until its goroutine closes it.
type conn struct {
	net.Conn
	of   *listener
	from stranger.Network
	once sync.Once

	guest   *stranger.Guest
	trusted bool // guarded by of.mu
	worker  bool // likewise; it is then not counted as trusted

	ctx    context.Context // ends when the connection is closed or cut
	cancel context.CancelFunc
}

// connOf returns the connection of a request.
func connOf(ctx *fasthttp.RequestCtx) *conn {
	if secure, ok := ctx.Conn().(*tls.Conn); ok {
		return secure.NetConn().(*conn)
	}
	return ctx.Conn().(*conn)
}

// NetConn returns the connection that c wraps, as that of a tls.Conn does.
func (c *conn) NetConn() net.Conn { return c.Conn }

// trust marks a connection as no longer a stranger.
func (c *conn) trust() {
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	if c.guest.Leave() {
		c.trusted = true
		c.of.trusted++
		c.of.from[c.from]++
	}
}

// countAsWorker moves a trusted connection to those of remote workers. It returns false if they have no room.
func (c *conn) countAsWorker() bool {
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	if !c.worker && c.of.workers < maxWorkerConns {
		c.uncount()
		c.worker = true
		c.of.workers++
	}
	return c.worker
}

// isCrowded reports whether the connection counts against a limit of which half is used. An application must not keep it
// then, or its idle processes would shut out the others.
func (c *conn) isCrowded() bool {
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	return c.trusted && (c.of.trusted > maxConns/2 || c.of.from[c.from] > call.MaxConnsPerIP/2)
}

// uncount takes the connection out of the limit that it counts against. of.mu is held.
func (c *conn) uncount() {
	switch {
	case c.worker:
		c.of.workers--
	case c.trusted:
		c.of.trusted--
		c.of.from[c.from]--
		if c.of.from[c.from] == 0 {
			delete(c.of.from, c.from)
		}
	}
	c.trusted, c.worker = false, false
}

// cutter closes a connection from outside. The listener keeps it until its goroutine closes it too.
type cutter struct{ *conn }

func (c cutter) Close() error {
	c.cancel()
	return c.Conn.Close()
}

func (c *conn) Close() error {
	err := cutter{c}.Close()
	c.once.Do(func() {
		c.of.mu.Lock()
		defer c.of.mu.Unlock()

		c.guest.Leave()
		c.uncount()

		delete(c.of.conns, c)
		if c.of.open.Err() != nil && len(c.of.conns) == 0 {
			close(c.of.empty)
		}
	})
	return err
}
