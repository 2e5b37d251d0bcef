package admin

import (
	"bytes"
	"encoding/json"
	"io"
	"sync"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/textfile"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// maxBodies bounds the total size of the long bodies (over api.ShortBody each) that the node holds at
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

// readBody fills c.Body with at most limit bytes. For a long body it takes c.reserved bytes from the budget, which
// the caller releases, also after an error.
func (b *budget) readBody(c *incoming, limit int) (err error) {
	stream, length := c.HTTP.RequestBodyStream(), c.HTTP.Request.Header.ContentLength()
	if stream == nil {
		return nil
	}

	tooLong := call.Fail(fasthttp.StatusRequestEntityTooLarge, "the request's body is over %d bytes", limit)
	size, chunked := length, length < 0
	if chunked {
		size = limit
	}

	switch {
	case size <= api.ShortBody || size > limit:
	case b.take(size):
		c.reserved = size
		_ = c.HTTP.Conn().SetReadDeadline(time.Now().Add(readTimeout + timeToCarry(length))) // an error shows in the read
	default: // a chunked body may still turn out to be short
		limit = api.ShortBody
		tooLong = call.NotNow(1, "bodies of %d MiB are already in progress, so this one was not read; try again",
			maxBodies>>20)
	}

	if chunked {
		c.Body, err = io.ReadAll(io.LimitReader(stream, int64(limit)+1))
		length = len(c.Body)
	} else if length <= limit {
		c.Body = make([]byte, length)
		_, err = io.ReadFull(stream, c.Body)
	}

	if length > limit {
		return tooLong
	}
	c.Body = bytes.TrimPrefix(c.Body, []byte(textfile.Mark)) // of a file that curl sends; RFC 8259, 8.1
	return unreadable(err)
}

// bodyLimit returns how long the body of a request may be. It may be long only if the headers give no reason to
// refuse the request.
func (c *incoming) bodyLimit(refusal error) int {
	if refusal != nil || c.Route == nil || !c.Route.Roles.Has(c.Who.Role) {
		return api.ShortBody
	}
	if c.Route.MaxBody > api.ShortBody && checkCrossSite(&c.HTTP.Request.Header) != nil {
		return api.ShortBody
	}
	return c.Route.MaxBody
}

// checkNoBody checks the body of a change that expects none.
func checkNoBody(body []byte) error {
	var o map[string]json.RawMessage
	if body = bytes.TrimSpace(body); len(body) > 0 && (json.Unmarshal(body, &o) != nil || o == nil || len(o) > 0) {
		return call.BadRequest("the body must be empty or {}: this request has no options")
	}
	return nil
}
