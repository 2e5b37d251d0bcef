package locks

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/internal/wake"
	"pogod/kv"
	"pogod/server/call"
)

const (
	// maxLockWait bounds the wait of one request. It is shorter than what proxies commonly allow for an answer.
	maxLockWait = 20 * time.Second
	// maxLockWaiters leaves connections to the holders.
	maxLockWaiters = 256
)

var (
	errHungUp      = errors.New("the client has closed its side of the connection, so it gets no lock")
	errManyWaiters = fmt.Errorf("%w: the limit over HTTP is %d", kv.ErrTooManyWaiters, maxLockWaiters)
)

// awaitLock acquires a lock. A wait ends early if the client hangs up, or the node begins to stop.
func (h *routes) awaitLock(c *call.Call, r kv.Request) (kv.Grant, error) {
	r.Wait = min(r.Wait, maxLockWait)
	if number := numbered.From(c.Ctx); number.IsRepeat() {
		r.Wait = max(r.Wait-number.Age(), 0)
	}
	if r.Wait == 0 {
		return h.Store.Acquire(c.Ctx, r)
	}

	defer h.waiting.Add(-1)
	if h.waiting.Add(1) > maxLockWaiters { // a lock that is free needs no wait
		r.Wait = 0
		g, err := h.Store.Acquire(c.Ctx, r)
		if errors.Is(err, kv.ErrHeld) {
			err = errManyWaiters
		}
		return g, err
	}

	ctx, end := context.WithCancelCause(c.Ctx)
	var watching sync.WaitGroup
	watching.Go(func() { end(h.watchWaiter(ctx, c)) }) // ended by the return
	defer watching.Wait()
	defer end(nil)

	g, err := h.Store.Acquire(ctx, r)
	if !kv.Decided(err) && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	return g, err
}

// watchWaiter returns why a request must not wait any longer, or nil when ctx ends.
func (h *routes) watchWaiter(ctx context.Context, c *call.Call) error {
	for ticks := time.Tick(call.WatchEvery); wake.Wait(ctx, ticks); {
		switch {
		case h.Leaving():
			return command.ErrClosed
		case c.HasHungUp():
			return errHungUp
		}
	}
	return nil
}
