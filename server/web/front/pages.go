package front

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"net/http"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"pogod/internal/link"
	"pogod/phpext/relay"
	"pogod/server/web"
	"pogod/server/web/traffic"
)

// clientGone is the status in the access log for a request whose client did not wait.
const clientGone = 499

// Pages passes requests to PHP processes: a web.Runner.
type Pages struct {
	log      *slog.Logger
	pool     *pool
	store    *store
	visitors visitors
	requests atomic.Uint64
	counter  traffic.Counter
	warned   atomic.Int64 // when warnIfDropped has logged last, in Unix seconds

	finish       time.Duration // how long a script is wanted after it has answered a HEAD request
	index        string        // the script that answers every path that names no other
	accel        *web.Accel    // sends the files that scripts name
	visitorBytes int64         // as link.WebSpec.MaxVisitorBytes
}

// NewPages passes requests to the PHP processes that accept connections on the unix socket at
// address, now or later. dir holds the files for what does not fit into memory. "" means the
// system's directory. Close stops it.
func NewPages(address, dir string, log *slog.Logger) *Pages {
	return &Pages{
		log: log, pool: newPool(address, log), store: newStore(dir), finish: time.Minute, accel: web.NewAccel(nil, log),
	}
}

// Close lets the PHP processes go. No request may be in progress.
func (p *Pages) Close() { p.pool.close() }

// figures returns the current page statistics.
func (p *Pages) figures() link.PageFigures {
	p.pool.mu.Lock()
	defer p.pool.mu.Unlock()
	all := len(p.pool.processes)
	return link.PageFigures{
		Requests: p.requests.Load(), Busy: all - len(p.pool.idle), Waiting: p.pool.waiting.Len(), Ready: all,
		Failures: p.counter.Failed(),
	}
}

// Run implements web.Runner: it hands the whole request to a process that is free.
// If the process dies before its answer has begun, the client gets 502. Later, its connection or
// its HTTP/2 stream ends.
func (p *Pages) Run(w http.ResponseWriter, r *http.Request, script, pathInfo string) {
	if redirect := p.run(w, r, script, pathInfo); redirect != nil {
		p.accel.Send(w, r, redirect)
	}
}

// run answers a request. If the script names a file instead, it returns the script's headers, and keeps nothing.
func (p *Pages) run(w http.ResponseWriter, r *http.Request, script, pathInfo string) (redirect http.Header) {
	v := p.enter(r)
	defer p.leave(v)
	b, err := v.receive(w, r)
	counted := p.visit(r, script)
	if err != nil {
		counted.refused(err, p.pool)
		p.refuse(w, r, err)
		return nil
	}
	defer b.close()

	page := &relay.Page{
		Request: p.forScript(r), Script: script, PathInfo: pathInfo, Body: b.bytes, File: b.file, Size: b.size,
		Prefix: web.Prefix(r),
	}
	c, x, err := p.ask(r.Context(), page, &v.store, &counted)
	if err != nil {
		counted.unserved(err, p.pool)
		p.warnIfDropped(r, err)
		p.refuse(w, r, err)
		return nil
	}
	defer x.body.close()

	p.requests.Add(1)
	redirect, next := p.answer(w, r, x)
	switch {
	case next == stops && x.giveUp():
		c.abort(x)
	case next == stopsWithConnection:
		go c.abortWhen(x, web.ConnectionClosed(r), p.finish) // ended by the script, the connection or that time
	}
	return redirect
}

// sequel is what becomes of a script that may still run when its client needs nothing more of it.
type sequel int

const (
	goesOn sequel = iota
	stops
	stopsWithConnection
)

// sequelOfHead is for a script that has sent the head for a HEAD request, which is the whole answer. An event stream
// would never end. Any other script may have work to finish, so it counts as wanted for a while, if its client stays.
func sequelOfHead(head *relay.Answer) sequel {
	if isEventStream(head) {
		return stops
	}
	return stopsWithConnection
}

// ask gives the request to a process. If the process exits before it has the whole request, nothing
// has run, and another process gets it.
func (p *Pages) ask(ctx context.Context, page *relay.Page, space *store, counted *visit) (*process, *exchange, error) {
	for {
		c, err := p.pool.take(ctx, &space.unawaited)
		if err != nil {
			return nil, nil, err
		}
		x := newExchange(space)
		x.visit = *counted
		err = c.send(page, x)
		if err == nil {
			return c, x, nil
		}
		if errors.Is(err, relay.ErrFrame) { // it was not sent
			p.pool.free(c)
			return nil, nil, err
		}
	}
}

// warnIfDropped logs a complete request that does not run, and whose client cannot be told. That happens under
// overload, so it logs at most once a minute.
func (p *Pages) warnIfDropped(r *http.Request, err error) {
	if r.Context().Err() == nil || errors.Is(err, relay.ErrFrame) {
		return
	}
	last, now := p.warned.Load(), time.Now().Unix()
	if now-last < 60 || !p.warned.CompareAndSwap(last, now) {
		return
	}

	why := "too many such requests wait for a PHP process"
	if errors.Is(err, errDown) {
		why = p.pool.whyDown()
	}
	p.log.Warn("a request whose client has gone was dropped; others in the next minute are not logged",
		"client", clientOf(r), "path", r.URL.Path, "reason", why)
}

// refuse answers a request that no process has received.
func (p *Pages) refuse(w http.ResponseWriter, r *http.Request, err error) {
	h := w.Header()
	if r.ProtoMajor == 1 && !errors.Is(err, errDown) {
		h.Set("Connection", "close") // the rest of the body is not read
	}

	switch {
	case errors.Is(err, errDown):
		h.Set("Retry-After", "1")
		http.Error(w, "503 the application does not start; the server's log says why", http.StatusServiceUnavailable)
	case errors.Is(err, errTooLarge):
		http.Error(w, "413 the request is too large", http.StatusRequestEntityTooLarge)
	case errors.Is(err, errShare):
		p.log.Warn("a request was refused: its address has too many bodies in progress; "+
			"see [web] max_visitor_bytes and trusted_proxies", "client", clientOf(r), "path", r.URL.Path)
		h.Set("Retry-After", "10")
		http.Error(w, "429 this address sends too much at once", http.StatusTooManyRequests)
	case errors.Is(err, errFull):
		p.log.Warn("a request was refused: there is no space for its body", "path", r.URL.Path, "error", err)
		h.Set("Retry-After", "10")
		http.Error(w, "503 the server has no space for the request body", http.StatusServiceUnavailable)
	case errors.Is(err, relay.ErrFrame):
		http.Error(w, "431 the header is too long", http.StatusRequestHeaderFieldsTooLarge)
	case errors.Is(err, os.ErrDeadlineExceeded): // before the next case: a time-out also cancels the context
		http.Error(w, "408 the request arrived too slowly", http.StatusRequestTimeout)
	case r.Context().Err() != nil:
		w.WriteHeader(clientGone)
	default:
		p.log.Debug("a request did not arrive completely", "path", r.URL.Path, "error", err)
		http.Error(w, "400 the request body is incomplete or malformed", http.StatusBadRequest)
	}
}

// answer passes the answer on, or returns its headers if they name a file to send.
func (p *Pages) answer(w http.ResponseWriter, r *http.Request, x *exchange) (redirect http.Header, next sequel) {
	server := http.NewResponseController(w)
	body := announced{to: w}
	for began := false; ; {
		select {
		case <-x.changed:
		case <-r.Context().Done():
			if !began {
				w.WriteHeader(clientGone)
			}
			return nil, stops
		}

		hints, head, now := x.next()
		for _, h := range hints {
			hint(w, h)
		}
		if head == nil {
			if now == lost {
				http.Error(w, "502 the page has crashed", http.StatusBadGateway)
				return nil, goesOn
			}
			continue
		}
		if p.accel.Takes(r, head.Header) {
			if now == whole {
				return head.Header, goesOn
			}
			return head.Header, stops
		}

		part, err := x.body.take()
		if !began {
			began = true
			if now == whole && x.body.empty() {
				length(r, head, len(part))
			}
			put(w, head)
			body.expect(head.Header)
		}
		for err == nil && len(part) > 0 {
			if err = body.write(part); err == nil {
				part, err = x.body.take()
			}
		}

		switch {
		case errors.Is(err, http.ErrBodyNotAllowed), errors.Is(err, http.ErrContentLength):
			return nil, goesOn // the client has all that the head allows
		case err != nil:
			p.log.Debug("an answer did not reach its client", "path", r.URL.Path, "error", err)
			return nil, stops
		case now == whole, body.left == 0: // the script may go on, but a compressed answer ends only with its handler
			return nil, goesOn
		case len(x.changed) > 0: // there is more already
			continue
		}

		switch {
		case server.Flush() != nil:
			return nil, stops
		case r.Method == http.MethodHead:
			return nil, sequelOfHead(head)
		case head.Status == http.StatusNoContent, head.Status == http.StatusNotModified:
			return nil, goesOn
		case now == lost:
			panic(http.ErrAbortHandler) // aborts the connection, or the HTTP/2 stream, so that the client notices
		}
	}
}

// hint sends an informational answer, such as 103 Early Hints.
func hint(w http.ResponseWriter, h relay.Answer) {
	header := w.Header()
	before := maps.Clone(header)
	maps.Copy(header, h.Header)
	w.WriteHeader(h.Status)
	clear(header)
	maps.Copy(header, before)
}

// put sends the head of an answer. The server's own Connection header overrides the script's, and
// the script cannot know how long the connection is kept.
func put(w http.ResponseWriter, head *relay.Answer) {
	h := w.Header()
	closing := h["Connection"]
	maps.Copy(h, head.Header)
	delete(h, "Keep-Alive")
	if closing != nil {
		h["Connection"] = closing
	}
	w.WriteHeader(head.Status)
}

// length sets the Content-Length of an answer that came in one piece, unless its script has set one.
func length(r *http.Request, head *relay.Answer, n int) {
	switch {
	case n == 0, r.Method == http.MethodHead,
		head.Status == http.StatusNoContent, head.Status == http.StatusNotModified,
		head.Header["Content-Length"] != nil, head.Header["Transfer-Encoding"] != nil:
		return
	}
	head.Header["Content-Length"] = []string{strconv.Itoa(n)}
}
