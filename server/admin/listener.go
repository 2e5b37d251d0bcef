package admin

import (
	"context"
	"crypto/tls"
	"errors"
	"math"
	"net"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/unauthenticated"
	"pogod/internal/wake"
)

// listener tracks the connections that it accepted, so that Shutdown can close them and wait for
// them, which fasthttp cannot. It also survives a shortage of descriptors, which would end
// fasthttp's Serve.
//
// It refuses no connection. Each is a stranger until a request on it proves a role, and then moves to one of the rooms.
// Strangers displace only each other.
type listener struct {
	net.Listener
	strangers *unauthenticated.Crowd
	open      context.Context // ended by Close, with mu held
	shut      context.CancelFunc
	empty     chan struct{} // closed when Close was called and no connection is left

	mu    sync.Mutex // guards the following
	conns map[*conn]struct{}
	rooms rooms
}

func newListener(ln net.Listener) *listener {
	l := &listener{Listener: ln, conns: map[*conn]struct{}{}, rooms: newRooms(math.MaxInt64, openFiles())}
	l.strangers, l.empty = unauthenticated.NewCrowd(maxStrangers), make(chan struct{})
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
			return l.track(c)
		}

		if !slices.ContainsFunc(shortages, func(shortage error) bool { return errors.Is(err, shortage) }) {
			return nil, err
		}
		if !wake.Wait(l.open, time.After(100*time.Millisecond)) {
			return nil, net.ErrClosed
		}
	}
}

func (l *listener) track(c net.Conn) (net.Conn, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open.Err() != nil {
		_ = c.Close() // nobody has written to it
		return nil, net.ErrClosed
	}

	k := &conn{Conn: c, of: l}
	l.conns[k] = struct{}{}
	k.ctx, k.cancel = context.WithCancel(context.Background())
	k.guest = l.strangers.Enter(cutter{k})
	return k, nil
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
	once sync.Once

	guest *unauthenticated.Guest
	room  *room // nil: it is a stranger; guarded by of.mu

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

		c.leave()
		delete(c.of.conns, c)
		if c.of.open.Err() != nil && len(c.of.conns) == 0 {
			close(c.of.empty)
		}
	})
	return err
}
