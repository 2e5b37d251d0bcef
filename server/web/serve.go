package web

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/certificate"
	"pogod/internal/wake"
)

// Bounds of a client's connection.
const (
	readHeaderTimeout = 10 * time.Second
	idleTimeout       = 2 * time.Minute
	// leaveIdle is how long a keep-alive connection may stay idle once its server leaves. lastIdle
	// applies instead if no server takes over. Until then, a request is still answered, with
	// Connection: close.
	leaveIdle = 5 * time.Second
	lastIdle  = time.Second
)

// Server serves a handler on a listener that it may share with another process, which
// takes over when it leaves.
type Server struct {
	http    *http.Server
	leaving atomic.Bool
	changed chan struct{} // holds one signal, for Leave: idle or ended have changed

	mu    sync.Mutex // guards the rest
	idle  map[net.Conn]time.Time
	open  map[net.Conn]chan struct{} // each is closed with its connection
	ended bool                       // Serve has returned: no connection is added
}

// NewServer returns a server for HTTP/1.1 and HTTP/2. HTTP/2 also works without TLS, for clients
// that begin with it.
func NewServer(h http.Handler, log *slog.Logger) *Server {
	s := &Server{idle: map[net.Conn]time.Time{}, open: map[net.Conn]chan struct{}{}, changed: make(chan struct{}, 1)}
	s.http = &http.Server{
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if s.leaving.Load() {
				w.Header().Set("Connection", "close")
			}
			h.ServeHTTP(w, r)
		}),
		ConnContext:       s.opened,
		ConnState:         s.state,
		ReadHeaderTimeout: readHeaderTimeout,
		IdleTimeout:       idleTimeout,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelDebug),
		Protocols:         new(http.Protocols),
	}
	// The deadline of a stream ends it with a frame, which a client that reads nothing never receives.
	s.http.HTTP2 = &http.HTTP2Config{WriteByteTimeout: idleTimeout}

	s.http.Protocols.SetHTTP1(true)
	s.http.Protocols.SetHTTP2(true)
	s.http.Protocols.SetUnencryptedHTTP2(true)
	return s
}

type closedKey struct{}

// ConnectionClosed returns a channel that is closed with the connection of a request. It outlives the request.
func ConnectionClosed(r *http.Request) <-chan struct{} {
	closed, _ := r.Context().Value(closedKey{}).(chan struct{})
	return closed
}

// opened returns the context of a new connection.
func (s *Server) opened(ctx context.Context, c net.Conn) context.Context {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open[c] = make(chan struct{})
	return context.WithValue(ctx, closedKey{}, s.open[c])
}

// state records since when each connection has been idle. The time is zero while a request runs.
func (s *Server) state(c net.Conn, now http.ConnState) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch now {
	case http.StateNew, http.StateIdle:
		s.idle[c] = time.Now()
	case http.StateActive:
		s.idle[c] = time.Time{}
	case http.StateClosed, http.StateHijacked:
		delete(s.idle, c)
		if closed, ok := s.open[c]; ok {
			close(closed)
			delete(s.open, c)
		}
	}
	wake.Signal(s.changed)
}

// Serve answers requests until the listener is closed or fails, and says which. Call it only once.
func (s *Server) Serve(ln net.Listener) error { return s.serve(s.http.Serve(ln)) }

// ServeTLS is Serve, with TLS.
func (s *Server) ServeTLS(ln net.Listener, c certificate.Source) error {
	s.http.TLSConfig = &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: c.Get}
	return s.serve(s.http.ServeTLS(quickAcks{ln}, "", ""))
}

// serve notes that no connection is added any more.
func (s *Server) serve(err error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ended = true
	wake.Signal(s.changed)
	return err
}

// Leave closes the listener and returns when no connection is left. By then each request has been
// answered, and each keep-alive client has noticed or was idle for leaveIdle. If last is closed, no
// server takes over: clients in the listener's queue are answered, and idle ones get lastIdle. If
// hurry is closed, it does not wait for idle ones. The caller decides how long requests may take.
// Call it only once.
func (s *Server) Leave(ln net.Listener, last, hurry <-chan struct{}) {
	s.leaving.Store(true)
	patience := leaveIdle
	if wake.Closed(last) { // otherwise the next server gets the clients in the queue
		lastCall(ln, hurry)
		patience, last = lastIdle, nil
	}
	_ = ln.Close()

	begin := time.Now()
	for {
		s.mu.Lock()
		next := s.closeIdleLocked(begin, patience)
		done := s.ended && len(s.idle) == 0
		s.mu.Unlock()
		if done {
			return
		}

		var over <-chan time.Time
		if next > 0 {
			over = time.After(next)
		}
		select {
		case <-s.changed:
		case <-over:
		case <-last:
			patience, last = lastIdle, nil
		case <-hurry:
			_ = s.http.Shutdown(context.Background()) // its only error is that of the context
			return
		}
	}
}

// closeIdleLocked closes the connections that have been idle for patience, counted from begin at the
// earliest. It returns when the next one is due, 0 if none is idle. mu is held.
func (s *Server) closeIdleLocked(begin time.Time, patience time.Duration) (next time.Duration) {
	for c, since := range s.idle {
		if since.IsZero() {
			continue
		}

		left := patience - min(time.Since(since), time.Since(begin))
		if left <= 0 {
			if over, ok := c.(*tls.Conn); ok {
				c = over.NetConn() // closing TLS would send an alert, and could block
			}
			_ = c.Close() // its goroutine sees it, and calls state
			left = patience
		}
		next = min(cmp.Or(next, left), left)
	}
	return next
}

// Close closes the listener and all connections.
func (s *Server) Close() { _ = s.http.Close() } // its error is that of the listener
