package front

import (
	"io"
	"net/http"
	"sync"
	"time"
)

// Minimum rates. They apply only while bytes wait to be moved, so an event stream, a long poll or a
// page that takes an hour may be silent.
const (
	patience  = 2 * time.Minute // a client that moves nothing is cut off after it
	leastRate = 100             // bytes a second, once patience is used up
	// step is how much is written at once. Time is measured per step, so a larger step would make a
	// slow client look like one that hangs.
	step = 64 << 10
)

// pace cuts a client off that moves bytes too slowly.
//
// A client may go two minutes without progress, and every 100 bytes give it one second back. The kernel is told to
// buffer little (TCP_NOTSENT_LOWAT). With its usual megabytes, a client at 1 KB/s would seem to hang for an hour.
type pace struct {
	cut  func()
	most time.Duration // the upper limit of left
	left time.Duration // until it is cut off, if it moves nothing

	mu      sync.Mutex // guards the rest
	timer   *time.Timer
	waiting bool // for bytes to move
}

func newPace(most time.Duration, cut func()) *pace { return &pace{cut: cut, most: most, left: most} }

// move runs f, which moves bytes and says how many, at the pace p.
func move[N int | int64](p *pace, f func() (N, error)) (N, error) {
	begin := time.Now()
	p.mu.Lock()
	p.waiting = true
	if p.timer == nil {
		p.timer = time.AfterFunc(p.left, p.over)
	} else {
		p.timer.Reset(p.left)
	}
	p.mu.Unlock()

	n, err := f()

	p.mu.Lock()
	p.waiting = false
	p.timer.Stop()
	p.mu.Unlock()
	p.left = min(p.most, max(p.left-time.Since(begin), 0)+time.Duration(n)*time.Second/leastRate)
	return n, err
}

func (p *pace) over() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waiting { // otherwise the bytes moved just in time
		p.cut()
	}
}

// past is a deadline that ends a read or a write at once.
var past = time.Unix(1, 0)

// paced cuts off clients that read their answers too slowly.
func (s *store) paced(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p := &pacedWriter{ResponseWriter: w, server: http.NewResponseController(w)}
		p.pace = newPace(s.patience, func() { _ = p.server.SetWriteDeadline(past) }) // the client may have gone

		if r.ProtoMajor == 1 && r.ContentLength != 0 { // net/http waits for a body that nobody reads
			_ = p.server.SetReadDeadline(time.Now().Add(s.patience))
		}
		next.ServeHTTP(p, r)
	})
}

type pacedWriter struct {
	http.ResponseWriter
	server *http.ResponseController
	pace   *pace
}

// Unwrap is for http.ResponseController.
func (p *pacedWriter) Unwrap() http.ResponseWriter { return p.ResponseWriter }

// Write implements io.Writer.
func (p *pacedWriter) Write(b []byte) (written int, err error) {
	for {
		part := b[:min(len(b), step)]
		n, err := move(p.pace, func() (int, error) { return p.ResponseWriter.Write(part) })
		written += n
		if b = b[n:]; err != nil || len(b) == 0 {
			return written, err
		}
	}
}

// FlushError is for http.ResponseController.
func (p *pacedWriter) FlushError() error {
	_, err := move(p.pace, func() (int64, error) { return 0, p.server.Flush() })
	return err
}

// ReadFrom sends files with sendfile, a step at a time.
func (p *pacedWriter) ReadFrom(r io.Reader) (written int64, err error) {
	all, limited := r.(*io.LimitedReader)
	if !limited {
		return io.Copy(struct{ io.Writer }{p}, r)
	}
	for all.N > 0 {
		part := &io.LimitedReader{R: all.R, N: min(all.N, step)}
		n, err := move(p.pace, func() (int64, error) { return io.Copy(p.ResponseWriter, part) })
		written += n
		all.N -= n
		if err != nil || part.N > 0 {
			return written, err
		}
	}
	return written, nil
}
