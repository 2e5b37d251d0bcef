package relay

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"pogod/internal/wake"
)

// Handler runs the scripts of a PHP process, one at a time.
type Handler interface {
	// ServePage answers r with the script, a path under the public root that begins with a slash;
	// pathInfo is what followed it in the request's path. r.Context ends when the client has gone,
	// and has the server's IP address, without a port, in http.LocalAddrContextKey.
	// It returns when the answer is complete, and the client then gets it.
	//
	// The script may keep running. Then ended is closed when the process is free for another
	// request. nil means that it is free now, which saves a separate message to the front. w must
	// not be used after the return.
	ServePage(w http.ResponseWriter, r *http.Request, script, pathInfo string) (ended <-chan struct{})
}

// Config is what Serve needs.
type Config struct {
	Handler    Handler
	Generation uint64 // of the scripts; fronts use only the newest
	TellsPID   bool   // its Hello has the process id
	// FinishTimeout is how long a script may keep running after its answer. 0 means no limit.
	FinishTimeout time.Duration
	// Overdue is called when a script exceeds FinishTimeout, and must stop the script or the
	// process. ended is the channel from ServePage. It is needed only with a FinishTimeout.
	Overdue func(ended <-chan struct{})
	Log     *slog.Logger
}

// Serve answers requests of the fronts that connect to ln, which other processes may serve too, one
// request at a time. Call it only when a script can run, because a process that accepts counts as
// free. In worker mode, that is once the script has asked for a request. If the script ends between
// two requests, the Handler closes ended when the restarted script has asked.
//
// When leave is closed it finishes the request that runs, and one that was on its way, and returns
// nil. It closes ln only in this process. Any other return is the error of ln.
func Serve(ln *net.UnixListener, cfg Config, leave <-chan struct{}) error {
	if err := Share(ln); err != nil {
		return err
	}
	ln.SetUnlinkOnClose(false)
	defer func() { _ = ln.Close() }() // nothing to lose

	served := make(chan struct{})
	defer close(served)
	go func() { // ended by leave, or with Serve
		select {
		case <-leave:
			_ = ln.SetDeadline(time.Unix(1, 0)) // wakes Accept; it fails when ln is closed
		case <-served:
		}
	}()

	for {
		conn, err := ln.AcceptUnix()
		if wake.Closed(leave) {
			if err == nil {
				_ = conn.Close() // we have not sent Hello
			}
			return nil
		}
		if err != nil {
			return fmt.Errorf("accept requests for pages: %w", err)
		}

		s := &session{cfg: &cfg, conn: conn, leave: leave, requests: make(chan *running, 1)}
		s.serve()
		if wake.Closed(leave) {
			return nil
		}
	}
}

// session is the connection to one front.
type session struct {
	cfg       *Config
	conn      *net.UnixConn
	leave     <-chan struct{}
	announced bool          // the front knows that the process wants to leave
	requests  chan *running // holds one; closed when the front has no more
	out       []byte        // reused by each answer

	// Only read uses these. Most requests arrive at the same address as the one before.
	local   string
	atLocal context.Context
}

// running is a request that came.
type running struct {
	*Page
	gone context.CancelFunc // ends the context of the request
}

// read takes what the front sends, also while a script runs.
func (s *session) read() {
	defer close(s.requests)
	if err := s.readFrames(); errors.Is(err, ErrFrame) {
		s.cfg.Log.Error("the HTTP process sent an invalid frame: its connection is closed", "error", err)
	}
}

// readFrames returns why it cannot read any further. The client of the last request then counts as gone.
func (s *session) readFrames() error {
	in := newFileReader(s.conn)
	defer in.close()
	number, gone := uint64(0), func() {} // of the last request
	defer func() { gone() }()

	for {
		op, frame, err := in.Next()
		if err != nil {
			return err
		}

		switch op {
		case Request:
			p, err := in.page(frame)
			if err != nil {
				return err
			}
			ctx, cancel := context.WithCancel(s.arrivedAt(p.local))
			p.Request = p.Request.WithContext(ctx)
			number, gone = number+1, cancel
			s.requests <- &running{p, gone} // a front sends the next after Free: there is room
		case Abort:
			f := fields{s: string(frame)}
			if f.int() == number { // else it crossed our Free
				gone()
			}
		default:
			return fmt.Errorf("%w: operation %d from a front", ErrFrame, op)
		}
	}
}

// arrivedAt returns a context that names the server's own address, as net/http does.
func (s *session) arrivedAt(ip string) context.Context {
	if ip == "" {
		return context.Background()
	}
	if ip != s.local {
		s.local = strings.Clone(ip) // ip shares its memory with the whole request
		s.atLocal = context.WithValue(context.Background(), http.LocalAddrContextKey, &net.TCPAddr{IP: net.IP(ip)})
	}
	return s.atLocal
}

// serve answers the front's requests until it has no more.
func (s *session) serve() {
	go s.read() // ended by the front, or when the connection is closed below
	defer func() {
		_ = s.conn.Close() // all was written
		for r := range s.requests {
			_ = r.Request.Body.Close() // nobody waits for its answer
		}
	}()
	hello := appendNumber(nil, Hello, s.cfg.Generation)
	if s.cfg.TellsPID {
		hello = appendNumber(nil, Hello, s.cfg.Generation, uint64(os.Getpid()))
	}
	if _, err := s.conn.Write(AppendEmpty(hello, Free)); err != nil {
		return
	}

	for leave := s.leave; ; {
		select {
		case r, ok := <-s.requests:
			if !ok {
				return
			}
			s.run(r)
		case <-leave:
			leave = nil // one more request may come, which has crossed Leaving
			if !s.announced {
				_, _ = s.conn.Write(AppendEmpty(nil, Leaving)) // a front that is gone has no request
				s.announced = true
			}
		}
	}
}

// run answers a request and waits until its script has ended.
func (s *session) run(r *running) {
	defer r.gone()
	defer func() { _ = r.Request.Body.Close() }() // it was only read
	w := &answer{conn: s.conn, gone: r.Request.Context().Done(), buf: s.out[:0], header: http.Header{}}
	ended := s.cfg.Handler.ServePage(w, r.Request, r.Script, r.PathInfo)

	w.end()
	if ended == nil {
		w.buf = s.free(w.buf, w)
	}
	w.write() // this fails only if the front is gone; still wait for the script
	s.out = w.buf
	if ended != nil {
		s.wait(ended)
		_, _ = s.conn.Write(s.free(s.out[:0], w)) // likewise
	}
}

// free appends Free, and before it Leaving if the process wants to leave: then no more requests come.
func (s *session) free(b []byte, w *answer) []byte {
	if wake.Closed(s.leave) && !s.announced {
		b = AppendEmpty(b, Leaving)
		s.announced = true
	}
	if wake.Closed(w.gone) { // End may have been dropped
		return appendOutcome(b, Free, &w.outcome)
	}
	return AppendEmpty(b, Free)
}

// wait waits for a script that keeps running after its answer.
func (s *session) wait(ended <-chan struct{}) {
	if s.cfg.FinishTimeout > 0 {
		select {
		case <-ended:
		case <-time.After(s.cfg.FinishTimeout):
			s.cfg.Overdue(ended)
		}
	}
	<-ended
}
