package admin

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/kv"
)

const (
	// maxLockWait bounds the wait of one request. It is shorter than what proxies commonly allow for an answer.
	maxLockWait = 20 * time.Second
	// maxLockWaiters leaves connections to the holders, even if they share an address with all waiters.
	maxLockWaiters = maxConnsPerIP / 2
	// watchEvery is how often a waiting request looks whether it still has a reason to wait.
	watchEvery = 100 * time.Millisecond
)

var (
	errHungUp      = errors.New("the client has closed its side of the connection, so it gets no lock")
	errManyWaiters = fmt.Errorf("%w: the limit over HTTP is %d", kv.ErrTooManyWaiters, maxLockWaiters)
)

// awaitLock acquires a lock. A wait ends early if the client hangs up, or the node begins to stop.
func (s *Server) awaitLock(c *call, r kv.Request) (kv.Grant, error) {
	store := s.service.Store()
	if r.Wait = min(r.Wait, maxLockWait); r.Wait == 0 {
		return store.Acquire(c.ctx, r)
	}

	defer s.waiting.Add(-1)
	if s.waiting.Add(1) > maxLockWaiters { // a lock that is free needs no wait
		r.Wait = 0
		g, err := store.Acquire(c.ctx, r)
		if errors.Is(err, kv.ErrHeld) {
			err = errManyWaiters
		}
		return g, err
	}

	ctx, end := context.WithCancelCause(c.ctx)
	var watching sync.WaitGroup
	watching.Go(func() { end(s.watchWaiter(ctx, c)) }) // ended by the return
	defer watching.Wait()
	defer end(nil)

	g, err := store.Acquire(ctx, r)
	if !kv.Decided(err) && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	return g, err
}

// watchWaiter returns why a request must not wait any longer, or nil when ctx ends.
func (s *Server) watchWaiter(ctx context.Context, c *call) error {
	for ticks := time.Tick(watchEvery); wake.Wait(ctx, ticks); {
		switch {
		case s.service.Leaving():
			return command.ErrClosed
		case c.hasHungUp():
			return errHungUp
		}
	}
	return nil
}

// hasHungUp asks the kernel whether the client has closed the connection. fasthttp notices that only at its next read.
//
// TCP does not tell a client that has gone from one that has only stopped sending, so both count. On a unix socket
// only the first does: a node that stops ends the reading itself, and still answers.
func (c *call) hasHungUp() bool {
	nc := c.http.Conn()
	if secure, ok := nc.(*tls.Conn); ok {
		nc = secure.NetConn()
	}
	if tracked, ok := nc.(*conn); ok {
		nc = tracked.Conn
	}
	socket, ok := nc.(syscall.Conn)
	if !ok {
		return false
	}

	asked := []unix.PollFd{{Events: unix.POLLRDHUP}}
	if nc.LocalAddr().Network() == "unix" {
		asked[0].Events = unix.POLLHUP
	}
	closed := link.WithDescriptor(socket, func(fd int) error {
		asked[0].Fd = int32(fd)
		for _, err := unix.Poll(asked, 0); errors.Is(err, unix.EINTR); {
			_, err = unix.Poll(asked, 0)
		}
		return nil
	})
	return closed != nil || asked[0].Revents != 0
}
