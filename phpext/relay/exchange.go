package relay

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// Exchange is a request, and the http.ResponseWriter of its answer.
//
// The request's context has the server's IP address, without a port, in http.LocalAddrContextKey. It ends when the
// client has gone, but only a call of its Done or Err finds that out, because nobody else reads while a script runs.
type Exchange struct {
	*Page
	answer
	server *Server
	client client
}

// begin makes the exchange of a request.
func (s *Server) begin(page *Page) *Exchange {
	front := s.front
	ctx, gone := context.WithCancel(front.arrivedAt(page.local))
	x := &Exchange{
		Page: page, server: s,
		answer: answer{conn: front.to, buf: front.out, header: http.Header{}},
		client: client{Context: ctx, gone: gone, front: front, looked: front.read},
	}
	x.to = &x.client
	page.Request = page.Request.WithContext(&x.client)
	return x
}

// End completes the answer of a script that keeps running. The status of o is ignored. Only its first call counts.
func (x *Exchange) End(o Outcome) {
	if x.ended {
		return
	}
	x.end(o)
	x.write() // this fails only if the front is gone
	x.server.finishing.begin()
}

// Close ends the request of a script that is not ready for the next one. It completes the answer with o, unless End
// has. The FinishTimeout is over, and the process stays busy until Free.
func (x *Exchange) Close(o Outcome) {
	if !x.ended {
		x.end(o)
		x.write() // this fails only if the front is gone
	}
	x.server.finishing.end()
	_ = x.Request.Body.Close() // it was only read
}

// Free says that the process is ready for the next request. It completes the answer with o, unless End or Close has.
// Nothing of the exchange may be used afterwards.
func (x *Exchange) Free(o Outcome) {
	if !x.ended {
		x.end(o)
	}
	x.server.finishing.end()

	var outcome *Outcome
	if x.client.forget() { // End may have been dropped
		outcome = &x.outcome
	}
	x.server.front.free(x.buf, outcome)

	_ = x.Request.Body.Close() // it was only read
}

// Abandon answers in place of a script that is stuck, unless that script has sent something. Any goroutine may call
// it. The process must exit afterwards: if the script wakes, it blocks before it sends anything.
func (x *Exchange) Abandon(status int, why string) {
	c := &x.client
	c.mu.Lock() // it stays locked
	if c.sentTo || c.answered {
		return
	}

	head := Answer{status, http.Header{"Content-Type": {"text/plain; charset=utf-8"}}}
	b, _ := appendAnswer(nil, Head, head) // it fits
	b, at := begin(b, Piece)
	b = fmt.Appendf(b, "%d %s\n", status, http.StatusText(status))
	finish(b, at)
	b = appendOutcome(b, End, &Outcome{Status: status, Error: why, Broken: true})
	_, _ = x.conn.Write(b) // this fails only if the front is gone
}

// lookEvery is how often at most a script's connection is read for an Abort. A short page so needs no system call.
const lookEvery = time.Millisecond

// client is the context of a request.
type client struct {
	context.Context
	gone context.CancelFunc

	mu       sync.Mutex // guards the rest
	front    *session   // nil: the script has ended
	looked   time.Time
	sentTo   bool // the script has sent something
	answered bool // it has completed its answer
}

// Done implements context.Context.
func (c *client) Done() <-chan struct{} {
	c.look()
	return c.Context.Done()
}

// Err implements context.Context.
func (c *client) Err() error {
	c.look()
	return c.Context.Err()
}

func (c *client) look() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.front == nil {
		return
	}

	if time.Since(c.looked) >= lookEvery {
		c.front.look()
		c.looked = time.Now()
	}
	c.endIfGoneLocked()
}

// sending is called before a script that goes on sends a part of its answer.
func (c *client) sending() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sentTo = true
	if c.front != nil {
		c.endIfGoneLocked()
	}
}

// answering is called before a script completes its answer.
func (c *client) answering() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.answered = true
}

// endIfGoneLocked ends the context if the script is to know that its client has gone. A front that leaves does not wait
// for a page without a client. So its end counts only when it would have sent an Abort. mu is held.
func (c *client) endIfGoneLocked() {
	if c.front.gone || c.front.ended && c.sentTo {
		c.gone()
	}
}

// forget ends the context, and reports whether it had ended before.
func (c *client) forget() (wasGone bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	wasGone = c.Context.Err() != nil
	c.front = nil
	c.gone()
	return wasGone
}
