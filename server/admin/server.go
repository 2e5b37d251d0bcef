package admin

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/keepalive"
	"pogod/internal/memory"
	"pogod/server/call"
)

// The bounds of doc.go.
const (
	readTimeout  = 10 * time.Second
	idleTimeout  = 60 * time.Second
	maxHeader    = 8 << 10
	maxStrangers = 512         // browsers behind one proxy, while they load the dashboard's files
	idleWorker   = time.Second // fasthttp's goroutine sweeper sleeps this long, even after Shutdown
)

// Server serves the endpoint on one listener.
type Server struct {
	ln   *listener   // nil: it serves the connections that the node's socket hands over
	tls  *tls.Config // nil: none
	http *fasthttp.Server
	log  *slog.Logger

	router  router
	guard   guard
	signIns signIns
	budget  *memory.Budget // nil: none
	reuse   reuse

	ctx    context.Context // of every handler; ends when Shutdown stops waiting
	cancel context.CancelFunc

	serving sync.Once // runs while the listener is served; Shutdown uses it up
	err     error     // of serving
}

// New makes a server, which owns the listener from here on. It answers the routes of signing in itself.
func New(ln net.Listener, handlers []call.Handler, log *slog.Logger) *Server {
	s := newServer(handlers, log)
	s.ln, s.guard.loopback = newListener(ln), onLoopback(ln.Addr())
	if _, isSocket := ln.Addr().(*net.UnixAddr); isSocket {
		s.guard.place = onAdminSocket
	}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	return s
}

func newServer(handlers []call.Handler, log *slog.Logger) *Server {
	s := &Server{log: log, guard: guard{log: log, now: time.Now}}
	s.signIns = signIns{guard: &s.guard, front: s}
	s.router = newRouter(append(s.signIns.handlers(), handlers...))
	s.SetAccess(Access{})

	s.http = &fasthttp.Server{
		Name:              "pogod",
		Handler:           s.handle,
		ErrorHandler:      func(ctx *fasthttp.RequestCtx, err error) { writeProblem(ctx, unreadable(err)) },
		Logger:            logger{log},
		ReadTimeout:       readTimeout,
		WriteTimeout:      call.WriteTimeout,
		HeaderReceived:    timeForAnswer,
		IdleTimeout:       idleTimeout,
		ConnState:         keepalive.RenewWriteDeadline(readTimeout + call.WriteTimeout),
		ReadBufferSize:    maxHeader,
		StreamRequestBody: true, // readBody decides how much is read
		// With streaming: how much is read ahead of the handler.
		MaxRequestBodySize:           1,
		Concurrency:                  2 * (kinds*(maxKept+maxPassing) + maxStrangers), // listener holds the bounds
		MaxIdleWorkerDuration:        idleWorker,
		DisablePreParseMultipartForm: true,
		SecureErrorLogMessage:        true,
		CloseOnShutdown:              true,
	}
	return s
}

// SetAccess sets who may use the server. It may be called at any time. Until then, Access is zero.
func (s *Server) SetAccess(a Access) { s.guard.setAccess(a) }

// Share makes long bodies and answers wait for the node's budget, and fits the number of connections to the node's
// memory. Call it before Serve.
func (s *Server) Share(budget *memory.Budget) {
	s.budget = budget
	if budget != nil {
		s.ln.rooms = newRooms(budget.Stats().Limit, openFiles())
	}
}

// CloseIdleAfter sets how long a connection stays open between two requests. Call it before Serve.
func (s *Server) CloseIdleAfter(d time.Duration) { s.http.IdleTimeout = d }

// SignInAt makes the links that a socket gives out work at tcp, where browsers ask. Call it before Serve.
func (s *Server) SignInAt(tcp *Server) { s.signIns.front = tcp }

// Secure makes the endpoint serve over TLS, with the certificates that get returns. Call it before
// Serve.
func (s *Server) Secure(get func(*tls.ClientHelloInfo) (*tls.Certificate, error)) {
	s.tls = &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: get, NextProtos: []string{"http/1.1"}}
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

	s.reuse.end(ctx)
	err := s.http.ShutdownWithContext(ctx) // closes idle connections
	if err != nil {
		s.ln.cut()
	}
	s.cancel()              // no Status waits any longer
	s.serving.Do(func() {}) // waits for Serve, or keeps it from starting
	<-s.ln.empty
	return err
}

// onLoopback says whether only this machine can reach an address.
func onLoopback(a net.Addr) bool {
	t, ok := a.(*net.TCPAddr)
	return !ok || t.IP.IsLoopback()
}

// logger logs fasthttp's messages about connections.
type logger struct{ log *slog.Logger }

func (l logger) Printf(format string, args ...any) {
	l.log.Debug("admin endpoint", "message", fmt.Sprintf(format, args...))
}
