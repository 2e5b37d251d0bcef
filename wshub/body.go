package wshub

import (
	"cmp"
	"errors"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/valyala/fasthttp"
)

// The body of a signed request. It takes memory only as it arrives, so a slow sender holds little.

const (
	// leastMaxBody is the limit of a body in bytes, unless Config.MaxHTTPEventBytes raises it.
	leastMaxBody = 16 << 20
	// maxDiscarded is how much of a refused body is read beyond the limit, in bytes.
	maxDiscarded = 16 << 20
	// sendWithin is how long a sender has for its body. The time that it waits for memory does not count.
	sendWithin = 10 * time.Second
)

var errLongBody = errors.New("the body is too long")

// maxBody is the largest body of a request, in bytes. Pusher's largest batch always fits.
func (h *Hub) maxBody() int {
	const events, channels, escaped = 10, 100, 6 // JSON needs at most six bytes to escape one
	return max(leastMaxBody, events*(escaped*h.cfg.MaxHTTPEventBytes+MaxChannel+MaxEvent)+channels*MaxChannel+4096)
}

// body reads the body within a claim, and checks its signed hash.
func (a *LiveApp) body(ctx *fasthttp.RequestCtx, c *claim) ([]byte, error) {
	limit := a.hub.maxBody()
	s := &sender{conn: ctx.Conn(), stream: cmp.Or[io.Reader](ctx.RequestBodyStream(), http.NoBody)} // see newServer
	b, err := s.readAll(c, ctx.Request.Header.ContentLength(), limit)

	switch {
	case errors.Is(err, errLongBody):
		s.discard(c, limit)
		a.Reached(limitRequest, "")
		return nil, refused(fasthttp.StatusRequestEntityTooLarge, "the body has more than %d bytes", limit)
	case errors.Is(err, ErrHubFull):
		s.discard(c, limit)
		return nil, a.noteFull(err, "")
	case err != nil:
		return nil, invalid("the body could not be read: %v", err)
	}

	if said := string(ctx.QueryArgs().Peek("body_md5")); (len(b) > 0 || said != "") && said != bodyHash(b) {
		return nil, unauthorized("body_md5 is not the hash of the body")
	}
	return b, nil
}

// sender is the client that a body comes from.
type sender struct {
	conn   net.Conn
	stream io.Reader

	// The allowance's lock guards these.
	spent     time.Duration // in reads that have ended
	since     time.Time     // when the present read began; zero: there is none
	dismissed bool
}

// took returns how long the hub has waited for the sender's bytes.
func (s *sender) took() time.Duration {
	if s.since.IsZero() {
		return s.spent
	}
	return s.spent + time.Since(s.since)
}

// dismiss makes readAll fail with errSlow.
func (s *sender) dismiss() {
	s.dismissed = true
	_ = s.conn.SetReadDeadline(time.Unix(1, 0)) // the read of a closed connection fails too
}

// readAll reads a body of length bytes; negative: its length is not known.
func (s *sender) readAll(c *claim, length, limit int) (b []byte, err error) {
	switch {
	case length > limit:
		return nil, errLongBody
	case length < 0:
		length = limit + 1
	case length <= uncounted:
		b, err = fill(make([]byte, 0, length), s.stream)
		return b, unlessEOF(err)
	}

	a := c.of
	a.mu.Lock()
	a.senders[c] = s
	a.mu.Unlock()
	defer func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.senders, c)
	}()

	for err == nil && len(b) < length {
		size := min(max(2*len(b), maxUnsigned), length)
		if err = c.take(size-len(b), length-size); err == nil {
			b, err = s.read(a, append(make([]byte, 0, size), b...))
		}
	}
	if len(b) > limit {
		return nil, errLongBody
	}
	return b, unlessEOF(err)
}

// read is fill for a sender that may be dismissed.
func (s *sender) read(a *allowance, b []byte) (_ []byte, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !s.dismissed {
		s.since = time.Now()
		_ = s.conn.SetReadDeadline(s.since.Add(sendWithin - s.spent)) // or the read fails

		a.mu.Unlock()
		b, err = fill(b, s.stream)
		a.mu.Lock()
		s.spent, s.since = s.took(), time.Time{}
	}

	if s.dismissed {
		return nil, errSlow
	}
	return b, err
}

// discard frees the claim, and reads the rest of a refused body. A close with unread bytes resets the connection, and
// the client may then miss the answer.
func (s *sender) discard(c *claim, limit int) {
	c.free()
	_ = s.conn.SetReadDeadline(time.Now().Add(sendWithin - s.spent)) // or the read fails
	_, _ = io.CopyN(io.Discard, s.stream, int64(limit+maxDiscarded))
}

// fill reads until b has no capacity left.
func fill(b []byte, r io.Reader) (_ []byte, err error) {
	for n := 0; err == nil && len(b) < cap(b); b = b[:len(b)+n] {
		n, err = r.Read(b[len(b):cap(b)])
	}
	return b, err
}

// unlessEOF drops the error that ends a body. One that ends too soon has the wrong hash.
func unlessEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}
