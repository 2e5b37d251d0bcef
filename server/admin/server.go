package admin

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/keepalive"
	"pogod/internal/stranger"
	"pogod/raftfsm/leader"
)

// Source is what every node can report, also one that does not serve yet. Its methods are
// called from many goroutines at once.
type Source interface {
	// Ready returns nil when the node accepts pushes and its PHP is up. Otherwise the error's text
	// is the reason, which everybody may see (see WithOutput). It does not block.
	Ready() error
	// Status returns the state of the node, which the caller must not change. It fails when its
	// context ends, or when it cannot provide what o asks for. The error's text is the reason.
	Status(ctx context.Context, o StatusOptions) (*Status, error)
}

// Service is what a node can do once it serves. Its methods are called from many goroutines at once.
type Service interface {
	Queues
	Schedules
	Application
	Search
	Recorded
	Pages
	Views
	Notices
	Certificates
	Locks
	Running
	Bench
	OutboxCalls
	Outboxes

	// Notes describes what is wrong although the node is ready.
	Notes() []string
	// Backup starts a backup of the state, of exactly size bytes. The caller closes it.
	Backup() (r io.ReadCloser, size int64, err error)

	// Clock returns cluster time and the nodes' clocks.
	Clock() Clock
	// ResetClock sets cluster time back to the clocks. It fails with leader.ErrNotReset when the
	// leader refuses to.
	ResetClock(ctx context.Context) (leader.Reset, error)

	// Reload starts new PHP hosts and returns when they have taken over. It fails if a host did not
	// start, or if ctx ended first. It returns ErrNoPHP if the node has no PHP.
	Reload(ctx context.Context) error
	// ReloadNode is Reload on the member with that id.
	ReloadNode(ctx context.Context, node string) error
	// Reconfigure checks the configuration and applies it, and returns when new PHP hosts have
	// taken over. The queues belong to all nodes: it changes only those that have changed in this
	// node's file, unless allQueues is set. If the error wraps ErrConfig, nothing has changed,
	// except that access which the file does not allow has ended.
	Reconfigure(ctx context.Context, allQueues bool) (Reconfigured, error)
}

// StatusOptions says what a Status must include.
type StatusOptions struct {
	// Consistent asks for a state with every change that any node confirmed before the call.
	// Otherwise the state is the node's own, which may be old.
	Consistent bool
	// Hash asks for the hash of the replicated state. Computing it reads the whole state.
	Hash bool
}

// The bounds of doc.go.
const (
	readTimeout   = 10 * time.Second
	writeTimeout  = 10 * time.Second
	idleTimeout   = 60 * time.Second
	statusTimeout = 5 * time.Second
	maxHeader     = 8 << 10
	maxBody       = 4 << 10
	maxConns      = 1024
	maxConnsPerIP = 512                    // 50 browsers behind one proxy open 300
	maxStrangers  = 512                    // the same browsers, while they load the dashboard's files
	idleWorker    = 250 * time.Millisecond // fasthttp's goroutine sweeper sleeps this long, even after Shutdown
)

// Server serves the endpoint on one listener.
type Server struct {
	ln       *listener // nil: it serves the connections that the node's socket hands over
	src      Source
	service  Service // nil: the node does not serve yet
	cluster  Cluster // nil: there is none
	routes   []route
	log      *slog.Logger
	loopback bool        // only this machine can reach it: Host is checked
	socket   bool        // it is a unix socket
	tls      *tls.Config // nil: none
	http     *fasthttp.Server

	access   atomic.Pointer[Access]
	failures stranger.Failures // wrong tokens
	budget   budget
	reading  atomic.Int32 // backups in progress
	waiting  atomic.Int32 // requests that may wait for a lock

	front    *Server // the one that browsers reach, and that holds the sessions; see SignInAt
	sessions grants
	links    grants
	now      func() time.Time // for their expiry

	ctx    context.Context // of every handler; ends when Shutdown stops waiting
	cancel context.CancelFunc

	serving sync.Once // runs while the listener is served; Shutdown uses it up
	err     error     // of serving
}

// New makes a server, which owns the listener from here on. service is nil for a node that does
// not serve yet, cl for one that is not in a cluster.
func New(ln net.Listener, src Source, service Service, cl Cluster, log *slog.Logger) *Server {
	s := newServer(src, service, cl, log)
	s.ln, s.loopback = newListener(ln), onLoopback(ln.Addr())
	_, s.socket = ln.Addr().(*net.UnixAddr)
	s.ctx, s.cancel = context.WithCancel(context.Background())
	return s
}

func newServer(src Source, service Service, cl Cluster, log *slog.Logger) *Server {
	s := &Server{src: src, service: service, cluster: cl, log: log, now: time.Now}
	s.front = s
	s.SetAccess(Access{})
	s.routes = s.allRoutes()

	s.http = &fasthttp.Server{
		Name:              "pogod",
		Handler:           s.handle,
		ErrorHandler:      func(ctx *fasthttp.RequestCtx, err error) { writeProblem(ctx, unreadable(err)) },
		Logger:            logger{log},
		ReadTimeout:       readTimeout,
		WriteTimeout:      writeTimeout,
		IdleTimeout:       idleTimeout,
		ConnState:         keepalive.RenewWriteDeadline(readTimeout + writeTimeout),
		ReadBufferSize:    maxHeader,
		StreamRequestBody: true, // readBody decides how much is read
		// With streaming: how much is read ahead of the handler.
		MaxRequestBodySize:           1,
		Concurrency:                  2 * (maxConns + maxStrangers), // listener holds the bounds
		MaxIdleWorkerDuration:        idleWorker,
		DisablePreParseMultipartForm: true,
		SecureErrorLogMessage:        true,
		CloseOnShutdown:              true,
	}
	return s
}

// Secure makes the endpoint serve over TLS, with the certificates that get returns. Call it before
// Serve.
func (s *Server) Secure(get func(*tls.ClientHelloInfo) (*tls.Certificate, error)) {
	s.tls = &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: get, NextProtos: []string{"http/1.1"}}
	s.ln.muted = true
}

// Addr returns the address that the server listens on.
func (s *Server) Addr() net.Addr { return s.ln.Addr() }

// Serve answers requests until Shutdown, and then returns nil. A second call
// waits with the first.
func (s *Server) Serve() error {
	s.serving.Do(func() {
		var ln net.Listener = s.ln
		if s.tls != nil {
			ln = tls.NewListener(ln, s.tls)
		}
		if err := s.http.Serve(ln); err != nil && s.ln.open.Err() == nil {
			s.err = fmt.Errorf("the admin endpoint ended: %w", err)
		}
	})
	return s.err
}

// Shutdown stops accepting connections, and lets running requests finish until the context ends. It
// then closes the remaining connections, and returns when no request is running. If it had to close
// any, it returns the context's error. It may be called more than once, and before Serve, which
// then returns at once.
func (s *Server) Shutdown(ctx context.Context) error {
	// fasthttp also closes the listener, but misses it if Serve has not registered it yet.
	if err := s.ln.Close(); err != nil {
		s.log.Warn("closing the admin listener", "error", err)
	}

	err := s.http.ShutdownWithContext(ctx) // closes idle connections
	if err != nil {
		s.ln.cut()
	}
	s.cancel()              // no Status waits any longer
	s.serving.Do(func() {}) // waits for Serve, or keeps it from starting
	<-s.ln.empty
	return err
}

// handle answers one request.
func (s *Server) handle(ctx *fasthttp.RequestCtx) {
	c := &call{http: ctx}
	defer func() {
		if p := recover(); p != nil { // fasthttp would let it end the node
			s.log.Error("a request to the admin endpoint panicked",
				"path", string(ctx.Path()), "panic", p, "stack", string(debug.Stack()))
			ctx.Response.Reset()
			writeProblem(ctx,
				c.withOutcome(fail(fasthttp.StatusInternalServerError, "this is a bug in pogod: its log has the details")))
		}
	}()
	defer func() { s.budget.release(c.reserved) }()
	private(ctx)

	s.find(c)
	if err := s.answer(c); err != nil {
		writeProblem(ctx, c.withOutcome(err))
	}
	if c.admitted && c.who != (caller{}) && c.path != "" {
		s.audit(c)
	}
	if !s.socket { // there it would only cost time
		compress(ctx)
	}
}

// answer checks a call and runs its route.
func (s *Server) answer(c *call) error {
	header := &c.http.Request.Header
	sender, unknown := s.sender(header)
	if sender.Role > 0 && s.ln != nil {
		connOf(c.http).trust() // before the body, which may take long
	}

	var notPassedOn error
	c.who, notPassedOn = s.passOn(sender, header)
	wrongHost := s.checkHost(c, unknown)

	limit := c.bodyLimit(cmp.Or(unknown, notPassedOn, wrongHost))
	if err := cmp.Or(s.readBody(c, limit), checkFraming(header)); err != nil {
		c.http.SetConnectionClose() // it is not known where the next request begins
		return err
	}

	switch {
	case wrongHost != nil:
		return wrongHost
	case c.isProbe():
		return s.dispatch(c)
	case c.isForPage():
		return servePage(c.http)
	}

	// Without a token nobody learns which paths exist.
	if unknown != nil {
		if err := s.refuseUnknown(c, unknown); err != nil {
			return err
		}
	}
	c.admitted = true
	if notPassedOn != nil {
		return notPassedOn
	}
	if c.path == "" {
		return fail(fasthttp.StatusNotFound,
			"there is nothing at this path: ask for /healthz, /readyz, /status, /metrics, %s, %s or %s",
			QueuesPath, SchedulesPath, MembersPath)
	}
	if err := s.authorize(c); err != nil {
		return err
	}
	return s.dispatch(c)
}

func (c *call) isProbe() bool { return c.path == "/healthz" || c.path == "/readyz" }

// private tells proxies not to cache an answer, and browsers not to guess its type, frame it or embed it.
func private(ctx *fasthttp.RequestCtx) {
	ctx.Response.Header.Set("Cache-Control", "no-store")
	ctx.Response.Header.Set("X-Content-Type-Options", "nosniff")
	ctx.Response.Header.Set("X-Frame-Options", "DENY")
	ctx.Response.Header.Set("Cross-Origin-Resource-Policy", "same-origin")
}

// notServing stands in for the handlers that need a Service.
func (s *Server) notServing(c *call) (any, error) {
	return nil, notNow(1, "the node does not serve yet (%v): try again, or try another node", s.ready(c))
}

func (s *Server) healthz(c *call) (any, error) {
	c.http.SuccessString("text/plain; charset=utf-8", "ok")
	return nil, nil
}

func (s *Server) readyz(c *call) (any, error) {
	if err := s.ready(c); err != nil {
		more := map[string]any{"ready": false, "reason": err.Error()}
		return nil, &problem{status: fasthttp.StatusServiceUnavailable, detail: err.Error(), more: more}
	}

	doc := map[string]any{"ready": true}
	if s.service != nil {
		if notes := s.service.Notes(); len(notes) > 0 {
			doc["notes"] = notes
		}
	}
	return doc, nil
}

func (s *Server) status(c *call) (any, error) {
	var o StatusOptions
	if err := cmp.Or(c.readBool("consistent", &o.Consistent), c.readBool("hash", &o.Hash)); err != nil {
		return nil, err
	}

	st, err := s.src.Status(c.ctx, o)
	switch {
	case err != nil && o.Consistent:
		return nil, fmt.Errorf(
			"a consistent status is not available (%w): try again, or omit consistent for this node's view", err)
	case err == nil && !c.who.seesOutput():
		return withoutOutput(st), nil
	}
	return st, err
}

// write answers a document.
func write(ctx *fasthttp.RequestCtx, v any) error {
	body, err := json.Marshal(v)
	if err != nil {
		return fail(fasthttp.StatusInternalServerError, "%v", err)
	}

	if ctx.QueryArgs().Has("pretty") {
		var b bytes.Buffer
		if json.Indent(&b, body, "", "  ") == nil {
			body = append(b.Bytes(), '\n')
		}
	}
	ctx.Success("application/json", body)
	return nil
}

// onLoopback says whether only this machine can reach an address.
func onLoopback(a net.Addr) bool {
	t, ok := a.(*net.TCPAddr)
	return !ok || t.IP.IsLoopback()
}

// checkFraming refuses a request with both Content-Length and Transfer-Encoding, which two
// servers in a row may read differently. fasthttp forgets the first, so it reads the raw headers.
func checkFraming(h *fasthttp.RequestHeader) error {
	var length, encoding bool
	for line := range bytes.Lines(h.RawHeaders()) {
		name, _, _ := bytes.Cut(line, []byte(":"))
		name = bytes.TrimSpace(name)
		length = length || bytes.EqualFold(name, []byte("Content-Length"))
		encoding = encoding || bytes.EqualFold(name, []byte("Transfer-Encoding"))
	}

	if length && encoding {
		return badRequest("the request has both Content-Length and Transfer-Encoding: send one of them")
	}
	return nil
}

// logger logs fasthttp's messages about connections.
type logger struct{ log *slog.Logger }

func (l logger) Printf(format string, args ...any) {
	l.log.Debug("admin endpoint", "message", fmt.Sprintf(format, args...))
}
