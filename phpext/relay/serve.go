package relay

import (
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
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
	// by Exchange.Free, which waits while Overdue runs. It is needed only with a FinishTimeout.
	Overdue func(ended <-chan struct{})
	// WaitTimeout is how long a request may wait for a call of Next. Then it is answered with 503. 0 means that Next
	// follows each Free at once.
	WaitTimeout time.Duration
	Log         *slog.Logger
}

// standInEvery is how often at least a server with a WaitTimeout looks whether its script asks for requests. Two looks
// must take well under a second, which is how long a front that stops waits for a process.
const standInEvery = 250 * time.Millisecond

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

	turn  sync.Mutex // held from Next until the Free of its exchange
	asked bool       // Next was called since standIn last had the turn

	mu    sync.Mutex // front changes only while both this and turn are held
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
	s.turn.Lock()
	s.asked = true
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
	s.turn.Unlock()
	return nil
}

// accept waits for a front, or ends the server. turn is held.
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
	s.greet(to, err)
}

// greet begins the session with a front that was accepted, or ends the server with the error of that. turn is held.
func (s *Server) greet(to socket, err error) {
	if err != nil {
		s.end(fmt.Errorf("accept requests for pages: %w", err))
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.front = newSession(to, &s.cfg, s.leave)
}

// drop closes the connection to a front that has no more requests. turn is held.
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

// watch does what cannot wait until a script asks for a request, or gets one.
func (s *Server) watch() {
	var look <-chan time.Time
	if s.cfg.WaitTimeout > 0 {
		look = time.Tick(min(s.cfg.WaitTimeout, standInEvery))
	}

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
		case <-look:
			s.standIn()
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

// standIn acts for a script that neither answers a request nor asks for one, because it starts or is stuck. It refuses
// a request that has waited too long, accepts the next front, and lets the process leave.
func (s *Server) standIn() {
	if !s.turn.TryLock() {
		return
	}
	stalled := !s.asked // for a whole look; a script that only pauses must not take a request from a free process
	s.asked = false

	if s.front != nil {
		waited, ended := s.front.waiting()
		if waited > s.cfg.WaitTimeout {
			s.refuse(s.begin(s.front.next()))
			return
		}
		if ended {
			s.drop()
		}
	}

	switch {
	case s.front != nil:
	case wake.Closed(s.leave):
		s.end(nil)
	case stalled:
		to, err := acceptNow(s.ln)
		if !isRetried(err) { // else no front waits, or another process has got it
			s.greet(to, err)
		}
	}
	s.turn.Unlock()
}

func (s *Server) refuse(x *Exchange) {
	const why = "maximum request handling time exceeded" // FrankenPHP's words, which clients and alerts may match
	s.cfg.Log.Warn("a request was refused", "path", x.Request.URL.Path, "error", why)
	x.WriteHeader(http.StatusServiceUnavailable)
	_, _ = io.WriteString(x, why) // its client may have gone
	x.Free(Outcome{Error: why})
}
