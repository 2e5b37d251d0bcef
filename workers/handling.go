package workers

import (
	"context"
	"errors"
	"time"

	"pogod/internal/link"
)

// A lock may be tied to the handler that takes it. The handler ends later than its ack, and a script that uses
// pogo_queue_reserve even outlasts its lease. So the tie is neither the delivery nor the lease.

// handling stands for one run of a handler. It is empty until Handling asks for it, so most jobs pay nothing.
// Runners.mu guards it.
type handling struct {
	ctx context.Context //nolint:containedctx // it is what Handling returns
	end context.CancelCauseFunc
}

// errHandled is the cause of a context of Handling.
var errHandled = errors.New("the attempt has ended")

// Handling returns a context that stands for the handler that a connection runs, or nil outside an attempt. It is the
// same value for the whole attempt. When the handler has ended, it is cancelled and then passed to Config.Untie.
func (rs *Runners) Handling(c *link.Conn) context.Context {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	if h, work := rs.handlerOf(c); work != 0 {
		return h.context()
	}
	return nil
}

// handlerOf returns the handler that a connection runs, and the lease with which that began, or 0. mu is held.
func (rs *Runners) handlerOf(c *link.Conn) (h *handling, work uint64) {
	if l := rs.loops[c]; l != nil && l.running != nil && !rs.attempts.State(l.running).Tentative {
		return &l.handling, l.running.Delivery.Lease
	}
	if r := rs.reservers[c]; r != nil {
		return &r.handling, r.work
	}
	return nil, 0
}

// context returns the context of h, and makes it if h is empty.
func (h *handling) context() context.Context {
	if h.ctx == nil {
		h.ctx, h.end = context.WithCancelCause(context.Background())
	}
	return h.ctx
}

// take empties h, and returns what it was.
func (h *handling) take() (was handling) {
	was, *h = *h, handling{}
	return was
}

// cancel cancels the context of a handler that has ended, and reports whether it had one.
func (h handling) cancel() bool {
	if h.ctx == nil {
		return false
	}
	h.end(errHandled)
	return true
}

// untie frees the locks of a handler that has ended. When ctx ends, the node goes on trying without the caller.
func (h handling) untie(ctx context.Context, untie func(ctx context.Context, handling any)) {
	mayHaveLocks := h.cancel() // first, so that a call that still waits gets no lock
	if mayHaveLocks {
		untie(ctx, h.ctx)
	}
}

func (h handling) untieWithin(limit time.Duration, untie func(ctx context.Context, handling any)) {
	if h.ctx != nil {
		ctx, cancel := context.WithTimeout(context.Background(), limit)
		defer cancel()
		h.untie(ctx, untie)
	}
}
