package admin

import (
	"context"
	"sync"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/wake"
)

// A push on a connection that the node is just closing has an unknown outcome. So Pogod\Client pushes on an open
// connection only shortly after an answer, and a node that stops leaves it open for longer than that.

const reusableFor = 500 * time.Millisecond

// reuse knows until when an application may send another change on an open connection.
type reuse struct {
	mu    sync.Mutex // guards the rest
	until time.Time
	ended bool
}

// allow is for an answer that is about to be sent. After end, it tells the client to take a new connection.
func (r *reuse) allow(ctx *fasthttp.RequestCtx) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.ended:
		ctx.SetConnectionClose()
	case !ctx.Request.ConnectionClose():
		r.until = time.Now().Add(reusableFor)
	}
}

// end waits until idle connections may be closed, or ctx ends.
func (r *reuse) end(ctx context.Context) {
	r.mu.Lock()
	r.ended = true
	left := time.Until(r.until)
	r.mu.Unlock()

	if left > 0 {
		wake.Wait(ctx, time.After(left))
	}
}
