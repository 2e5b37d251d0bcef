package relay

import (
	"io"
	"net/http"

	"pogod/internal/wake"
)

// sendAt is how many bytes of an answer are sent without a flush.
const sendAt = 32 << 10

// answer is the http.ResponseWriter of a script. It sends when it is flushed, when it has sendAt
// bytes, and at its end. Output for a client that has gone is dropped without an error, because the
// script may want to continue.
type answer struct {
	conn   io.Writer
	to     *client
	header http.Header
	buf    []byte
	piece  int  // where the open piece begins in buf; 0: there is none, or it is the first
	open   bool // a piece is open
	said   bool // the head is in buf, or was sent
	err    error

	outcome Outcome
	ended   bool
}

// Header implements http.ResponseWriter.
func (a *answer) Header() http.Header { return a.header }

// WriteHeader implements http.ResponseWriter.
func (a *answer) WriteHeader(status int) {
	if a.said || a.err != nil {
		return
	}

	op := Head
	if status < 200 && status != http.StatusSwitchingProtocols {
		op = Info
	}
	buf, err := appendAnswer(a.buf, op, Answer{status, a.header})
	if err != nil {
		buf, _ = appendAnswer(a.buf, Head, Answer{http.StatusInternalServerError, nil}) // it fits
		op, status = Head, http.StatusInternalServerError
	}

	a.buf = buf
	if op == Info {
		a.send()
		return
	}
	a.said, a.outcome.Status = true, status
}

// Write implements http.ResponseWriter.
func (a *answer) Write(p []byte) (n int, err error) {
	a.WriteHeader(http.StatusOK)
	for len(p) > 0 && a.err == nil {
		if !a.open {
			a.buf, a.piece = begin(a.buf, Piece)
			a.open = true
		}
		part := p[:min(len(p), max(sendAt-len(a.buf), 1))]
		a.buf = append(a.buf, part...)
		n, p = n+len(part), p[len(part):]
		if len(a.buf) >= sendAt {
			a.send()
		}
	}
	return n, a.err
}

// FlushError sends what was written. It is for http.ResponseController.
func (a *answer) FlushError() error {
	if a.ended {
		return nil
	}

	a.WriteHeader(http.StatusOK)
	a.send()
	return a.err
}

// Flush implements http.Flusher.
func (a *answer) Flush() { _ = a.FlushError() }

// end ends the answer, and sends nothing.
func (a *answer) end(o Outcome) {
	a.to.answering()
	a.WriteHeader(http.StatusOK)
	o.Status = a.outcome.Status
	a.outcome, a.ended = o, true

	a.closePiece()
	a.buf = appendOutcome(a.buf, End, &a.outcome)
	a.forget()
}

// forget drops the buffer if the client has gone.
func (a *answer) forget() {
	if wake.Closed(a.to.Context.Done()) { // this does not read the connection
		a.buf = a.buf[:0]
	}
}

func (a *answer) closePiece() {
	if a.open {
		finish(a.buf, a.piece)
		a.open = false
	}
}

func (a *answer) send() {
	a.to.sending()
	a.closePiece()
	a.forget()
	a.write()
}

func (a *answer) write() {
	if len(a.buf) > 0 && a.err == nil {
		_, a.err = a.conn.Write(a.buf)
	}
	a.buf = a.buf[:0]
}
