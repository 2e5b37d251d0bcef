package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/memory"
	"pogod/internal/textfile"
	"pogod/server/api"
	"pogod/server/call"
)

// readBody fills c.Body with at most limit bytes. The caller frees c.forBody, also after an error.
func (c *incoming) readBody(ctx context.Context, limit int) (err error) {
	stream, length := c.HTTP.RequestBodyStream(), c.HTTP.Request.Header.ContentLength()
	switch {
	case stream == nil:
		return nil
	case length > limit:
		return tooLong(limit)
	case length < 0:
		err = c.readChunked(ctx, io.LimitReader(stream, int64(limit)+1), limit)
	default:
		err = c.receive(ctx, stream, length, length, func(r io.Reader) error {
			c.Body = make([]byte, length)
			_, err := io.ReadFull(r, c.Body)
			return err
		})
	}

	if len(c.Body) > limit {
		return tooLong(limit)
	}
	c.Body = bytes.TrimPrefix(c.Body, []byte(textfile.Mark)) // of a file that curl sends; RFC 8259, 8.1
	return err
}

// isOver reports whether readBody has found the body longer than limit.
func (c *incoming) isOver(limit int) bool {
	return max(len(c.Body), c.HTTP.Request.Header.ContentLength()) > limit
}

// discardBody lets a sender with a token finish, unless no token could send that much. A proxy that cannot send all
// answers 502 in place of the refusal.
func (c *incoming) discardBody() {
	if _, given := bearerToken(&c.HTTP.Request.Header); given && !c.isOver(c.Route.MaxBody) {
		_, _ = io.CopyN(io.Discard, c.HTTP.RequestBodyStream(), int64(c.Route.MaxBody)) // it is refused anyway
	}
}

func tooLong(limit int) error {
	return call.Fail(fasthttp.StatusRequestEntityTooLarge, "the request's body is over %d bytes", limit)
}

// readChunked reads a body whose length is not known. Its claim grows in steps.
func (c *incoming) readChunked(ctx context.Context, stream io.Reader, limit int) error {
	var body bytes.Buffer
	for step := memory.Small; ; step = max(2*step, memory.Medium) {
		most := step
		if step > memory.Medium {
			most = limit + 1 // two that held a part of a lane could wait for each other
		}

		err := c.receive(ctx, stream, body.Len(), most, func(r io.Reader) error {
			_, err := body.ReadFrom(io.LimitReader(r, int64(step-body.Len())))
			return err
		})
		switch c.Body = body.Bytes(); {
		case err != nil:
			return err
		case len(c.Body) == step: // there may be more
		case c.forBody.TakeUpTo(ctx, len(c.Body), most) != nil:
			return call.Busy()
		default:
			return nil
		}
	}
}

// receive calls read, once the node has memory for a body of at least known bytes, and at most size.
func (c *incoming) receive(ctx context.Context, stream io.Reader, known, size int, read func(io.Reader) error) error {
	if size <= memory.Small {
		return unreadable(read(stream))
	}

	busy := c.forBody.TakeUpTo(ctx, known, size)
	_ = c.HTTP.Conn().SetReadDeadline(time.Now().Add(readTimeout + timeToCarry(size))) // an error shows in the read
	if busy != nil {
		_, _ = io.Copy(io.Discard, stream) // most clients read no answer until they have sent all
		return call.Busy()
	}

	transfer := c.forBody.Transfer(stream, c.HTTP.Conn())
	defer transfer.End()
	return unreadable(read(transfer))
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
