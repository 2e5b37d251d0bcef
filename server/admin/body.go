package admin

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"sync"

	"github.com/valyala/fasthttp"

	"pogod/internal/textfile"
)

// maxLongBody bounds the body of a push, a signal or an event. It has room for the largest call on the link in
// base64. A longer body is refused unread, and its connection is closed.
const maxLongBody = 24 << 20

// maxBodies bounds the total size of the long bodies (over maxBody each) that the node holds at
// once, across all connections.
const maxBodies = 64 << 20

// budget counts the bytes of maxBodies that are in use.
type budget struct {
	mu   sync.Mutex // guards used
	used int
}

// take reserves bytes, if enough are left.
func (b *budget) take(bytes int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.used+bytes > maxBodies {
		return false
	}
	b.used += bytes
	return true
}

func (b *budget) release(bytes int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.used -= bytes
}

// readBody fills c.body with at most limit bytes. For a long body it takes c.reserved bytes from the budget, which
// the caller releases, also after an error.
func (s *Server) readBody(c *call, limit int) (err error) {
	stream, length := c.http.RequestBodyStream(), c.http.Request.Header.ContentLength()
	if stream == nil {
		return nil
	}

	tooLong := fail(fasthttp.StatusRequestEntityTooLarge, "the request's body is over %d bytes", limit)
	size, chunked := length, length < 0
	if chunked {
		size = limit
	}

	switch {
	case size <= maxBody || size > limit:
	case s.budget.take(size):
		c.reserved = size
	default: // a chunked body may still turn out to be short
		limit = maxBody
		tooLong = notNow(1, "bodies of %d MiB are already in progress, so this one was not read; try again",
			maxBodies>>20)
	}

	if chunked {
		c.body, err = io.ReadAll(io.LimitReader(stream, int64(limit)+1))
		length = len(c.body)
	} else if length <= limit {
		c.body = make([]byte, length)
		_, err = io.ReadFull(stream, c.body)
	}

	if length > limit {
		return tooLong
	}
	c.body = bytes.TrimPrefix(c.body, []byte(textfile.Mark)) // of a file that curl sends; RFC 8259, 8.1
	return unreadable(err)
}

// bodyLimit returns how long the body of a request may be. Only some routes take a long one, and only if the
// headers give no reason to refuse them.
func (c *call) bodyLimit(refusal error) int {
	if refusal != nil || !c.route.takesLongBody() || !c.route.roles.has(c.who.Role) ||
		checkCrossSite(&c.http.Request.Header) != nil {
		return maxBody
	}
	return cmp.Or(c.route.storeBodyLimit(), c.route.outboxBodyLimit(), maxLongBody)
}

// checkNoBody checks the body of a change that expects none.
func checkNoBody(body []byte) error {
	var o map[string]json.RawMessage
	if body = bytes.TrimSpace(body); len(body) > 0 && (json.Unmarshal(body, &o) != nil || o == nil || len(o) > 0) {
		return badRequest("the body must be empty or {}: this request has no options")
	}
	return nil
}
