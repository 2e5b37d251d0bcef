package relay

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"pogod/internal/wake"
)

// session is the connection to one front. Only Next and the exchange that it has returned read from it.
type session struct {
	cfg   *Config
	to    socket
	leave <-chan struct{}

	in     *Reader
	number uint64    // of the last request that was read
	page   *Page     // that request, until it is taken
	read   time.Time // when it was read
	gone   bool      // the front has aborted it
	ended  bool      // nothing more can be read

	out     []byte          // reused by each answer
	local   string          // most requests arrive at the same address as the one before
	atLocal context.Context // names it

	mu        sync.Mutex // guards the rest, and what is written while no request runs
	busy      bool       // a request runs
	announced bool       // the front knows that the process wants to leave
}

// newSession greets a front.
func newSession(to socket, cfg *Config, leave <-chan struct{}) *session {
	s := &session{cfg: cfg, to: to, leave: leave, in: newFileReader(to)}
	hello := appendNumber(nil, Hello, cfg.Generation)
	if cfg.TellsPID {
		hello = appendNumber(nil, Hello, cfg.Generation, uint64(os.Getpid()))
	}
	s.free(hello, nil)
	return s
}

// next waits for a request, and returns nil when the front has no more.
func (s *session) next() *Page {
	for s.page == nil && !s.ended {
		s.readFrame()
	}
	page := s.page
	s.page = nil

	s.mu.Lock()
	defer s.mu.Unlock()
	s.busy = true
	return page
}

// look reads what has arrived.
func (s *session) look() {
	for !s.ended && (s.in.More() || s.to.readable()) {
		s.readFrame()
	}
}

// readFrame waits for a frame. If there can be none, the session has ended.
func (s *session) readFrame() {
	op, frame, err := s.in.Next()
	if err == nil {
		err = s.take(op, frame)
	}
	if err == nil {
		return
	}

	if errors.Is(err, ErrFrame) {
		s.cfg.Log.Error("the HTTP process sent an invalid frame: its connection is closed", "error", err)
	}
	s.ended = true
}

func (s *session) take(op Op, frame []byte) (err error) {
	switch {
	case op == Request && s.page == nil: // a front sends the next after Free
		s.number++
		s.read, s.gone = time.Now(), false
		s.page, err = s.in.page(frame)
		return err
	case op == Abort:
		f := fields{s: string(frame)}
		if f.int() == s.number { // else it crossed our Free
			s.gone = true
		}
		return nil
	}
	return fmt.Errorf("%w: operation %d from a front", ErrFrame, op)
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

// free sends b and Free, which has the outcome unless that is nil. If the process wants to leave, Leaving comes before
// Free: then no more requests come.
func (s *session) free(b []byte, outcome *Outcome) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if wake.Closed(s.leave) && !s.announced {
		b = AppendEmpty(b, Leaving)
		s.announced = true
	}
	if outcome == nil {
		b = AppendEmpty(b, Free)
	} else {
		b = appendOutcome(b, Free, outcome)
	}

	_, _ = s.to.Write(b) // the next read notices a front that is gone
	s.out, s.busy = b[:0], false
}

// announce says Leaving, unless a request runs. One more request may come, which has crossed it.
func (s *session) announce() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.busy && !s.announced {
		_, _ = s.to.Write(AppendEmpty(nil, Leaving)) // a front that is gone has no request
		s.announced = true
	}
}

func (s *session) close() {
	s.in.close()
	s.to.close()
}
