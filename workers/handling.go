package workers

import (
	"context"
	"errors"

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

	var h *handling
	if r := rs.runners[c]; r != nil && r.running != nil && !r.running.offered {
		h = &r.running.handling
	} else if res := rs.reservers[c]; res != nil && res.working {
		h = &res.handling
	} else {
		return nil
	}

	if h.ctx == nil {
		h.ctx, h.end = context.WithCancelCause(context.Background())
	}
	return h.ctx
}

// take empties h, and returns what it was. Runners.mu is held.
func (h *handling) take() (was handling) {
	was, *h = *h, handling{}
	return was
}

// untie frees the locks of a handler that has ended. When ctx ends, the node goes on trying without the caller.
func (rs *Runners) untie(ctx context.Context, h handling) {
	if h.ctx == nil {
		return
	}
	h.end(errHandled) // first, so that a call that still waits gets no lock
	rs.cfg.Untie(ctx, h.ctx)
}

// endWork is for a call of pogo_queue_reserve. If its script holds no unsettled job, it is done with the earlier ones.
func (rs *Runners) endWork(c *link.Conn) {
	var ended handling
	rs.mu.Lock()
	if res := rs.reservers[c]; res != nil && res.holding.jobs == 0 {
		res.working, ended = false, res.handling.take()
	}
	rs.mu.Unlock()

	if ended.ctx != nil {
		ctx, cancel := context.WithTimeout(context.Background(), noWaitLimit) // the script expects its answer in time
		defer cancel()
		rs.untie(ctx, ended)
	}
}
