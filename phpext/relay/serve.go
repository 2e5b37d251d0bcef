package relay

import (
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	"pogod/internal/wake"
)

// Config is what a Server needs.
type Config struct {
	Generation uint64 // of the scripts; fronts use only the newest
	TellsPID   bool   // its Hello has the process id
	// FinishTimeout is how long a script may keep running after its answer. 0 means no limit.
	FinishTimeout time.Duration
	// Overdue is called when a script exceeds FinishTimeout, and must stop the script or the process. ended is closed
	// by Exchange.Close or Free, which wait while Overdue runs. It is needed only with a FinishTimeout.
	Overdue func(ended <-chan struct{})
	Log     *slog.Logger
}

// Server takes requests from the fronts that connect to a listener, which other processes may serve too. It hands
// nothing from one goroutine to another: the caller of Next reads the request, and writes its answer.
type Server struct {
	cfg   Config
	ln    *net.UnixListener
	leave <-chan struct{}

	stop sync.Once
	done chan struct{}
	err  error // set before done is closed

	finishing finishing

	mu    sync.Mutex // guards the changes of front, which only Next makes
	front *session   // nil: there is none
}

// NewServer serves ln until leave is closed, and then closes it, but only in this process.
func NewServer(ln *net.UnixListener, cfg Config, leave <-chan struct{}) (*Server, error) {
	if err := Share(ln); err != nil {
		return nil, err
	}
	ln.SetUnlinkOnClose(false)

	s := &Server{cfg: cfg, ln: ln, leave: leave, done: make(chan struct{})}
	go s.watch() // ended with the server
	return s, nil
}

// Done is closed when the server has ended. If it was told to leave, it has then answered the request that ran, and
// one that was on its way.
func (s *Server) Done() <-chan struct{} { return s.done }

// Err is the error of the listener, or nil if the server has left. Call it once Done is closed.
func (s *Server) Err() error { return s.err }

// Next waits for a request, and returns nil when the server has ended. Call it only when a script can run, because a
// process that accepts a front counts as free. The exchange before must have been freed.
func (s *Server) Next() *Exchange {
	for !wake.Closed(s.done) {
		if s.front == nil {
			s.accept()
			continue
		}
		if page := s.front.next(); page != nil {
			return s.begin(page)
		}
		s.drop()
	}
	return nil
}

// accept waits for a front, or ends the server.
func (s *Server) accept() {
	conn, err := s.ln.AcceptUnix()
	if wake.Closed(s.leave) {
		if err == nil {
			_ = conn.Close() // we have not sent Hello
		}
		s.end(nil)
		return
	}

	var to socket
	if err == nil {
		to, err = detach(conn)
	}
	if err != nil {
		s.end(fmt.Errorf("accept requests for pages: %w", err))
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.front = newSession(to, &s.cfg, s.leave)
}

// drop closes the connection to a front that has no more requests.
func (s *Server) drop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.front.close()
	s.front = nil
}

func (s *Server) end(err error) {
	s.stop.Do(func() {
		_ = s.ln.Close() // nothing to lose
		s.err = err
		close(s.done)
	})
}

// watch does what cannot wait for the next call of Next.
func (s *Server) watch() {
	var overdue <-chan time.Time
	if s.cfg.FinishTimeout > 0 {
		overdue = time.After(s.cfg.FinishTimeout)
	}

	for leave := s.leave; ; {
		select {
		case <-overdue:
			overdue = time.After(s.finishing.look(&s.cfg))
		case <-leave:
			leave = nil
			s.announce()
		case <-s.done:
			return
		}
	}
}

// announce wakes a Next that waits for a front, or tells its front that the process wants to leave.
func (s *Server) announce() {
	_ = s.ln.SetDeadline(time.Unix(1, 0)) // it fails when ln is closed

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.front != nil {
		s.front.announce()
	}
}
