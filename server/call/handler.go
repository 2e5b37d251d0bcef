package call

import (
	"bytes"
	"encoding/json"

	"github.com/valyala/fasthttp"

	"pogod/queue/queuejson"
	"pogod/server/api"
)

// Handler answers one route. The functions of this file make one from a function with the operation's own types.
// If such a function returns an error, its answer is ignored.
type Handler struct {
	Route *api.Route
	Serve func(*Call) error
}

// Run serves a call. The handler does not see ?pretty, so it may refuse every parameter that it does not know.
func (h Handler) Run(c *Call) error {
	args := c.HTTP.QueryArgs()
	c.pretty = args.Has(api.Pretty.Name)
	args.Del(api.Pretty.Name)
	return h.Serve(c)
}

// Answer handles an operation that has no body.
func Answer[A any](op api.Operation[api.Empty, A], handle func(*Call) (A, error)) Handler {
	return Encoded(op, func(c *Call) (JSON[A], error) { return Encode(handle(c)) })
}

// WithBody handles an operation whose body Object reads.
func WithBody[B, A any](op api.Operation[B, A], handle func(*Call, B) (A, error)) Handler {
	return WithReader(op, Object[B], handle)
}

// WithReader handles an operation whose body has a reader of its own.
func WithReader[B, In, A any](
	op api.Operation[B, A], read func(*Call) (In, error), handle func(*Call, In) (A, error),
) Handler {
	return Encoded(op, func(c *Call) (JSON[A], error) {
		in, err := read(c)
		if err != nil {
			return nil, err
		}
		return Encode(handle(c, in))
	})
}

// Encoded handles an operation whose answer is JSON already, because many callers share it.
func Encoded[B, A any](op api.Operation[B, A], handle func(*Call) (JSON[A], error)) Handler {
	return Handler{op.Route, func(c *Call) error {
		body, err := handle(c)
		if err == nil {
			c.write(body)
		}
		return err
	}}
}

// Raw handles an operation whose answer is no JSON. The function writes it to Call.HTTP.
func Raw[A api.Text | api.File](op api.Operation[api.Empty, A], write func(*Call) error) Handler {
	return Handler{op.Route, write}
}

// JSON is an encoded A. Nobody changes its bytes.
type JSON[A any] []byte

// Encode encodes an answer, or passes its error on.
func Encode[A any](answer A, err error) (JSON[A], error) {
	if err != nil {
		return nil, err
	}
	body, err := json.Marshal(answer)
	if err != nil {
		return nil, Fail(fasthttp.StatusInternalServerError, "%v", err)
	}
	return body, nil
}

// WithPayloads is Answer for an answer that has whole payloads. payloads returns what queuejson.Append needs.
// Large ones are attached, if the client asks for that. Describe it with Route.GivesAttached.
func WithPayloads[B, A any](op api.Operation[B, A], handle func(*Call) (A, error), payloads func(*A) []*string) Handler {
	return Handler{op.Route, func(c *Call) error {
		answer, err := handle(c)
		if err != nil {
			return err
		}
		return c.writeWithPayloads(&answer, payloads(&answer))
	}}
}

func (c *Call) writeWithPayloads(answer any, payloads []*string) error {
	if queuejson.TotalSize(payloads) < api.AttachFrom || !c.acceptsAttached() {
		body, err := queuejson.Append(nil, answer, payloads...)
		if err == nil {
			c.write(body)
		}
		return err
	}

	body, err := queuejson.Attach(answer, payloads...)
	if err == nil {
		c.HTTP.SetContentType(api.AttachedType)
		c.HTTP.Response.SetBodyRaw(body)
	}
	return err
}

func (c *Call) acceptsAttached() bool {
	return bytes.Contains(c.HTTP.Request.Header.Peek("Accept"), []byte(api.AttachedParameter))
}

func (c *Call) write(body []byte) {
	var indented bytes.Buffer
	if c.pretty && json.Indent(&indented, body, "", "  ") == nil {
		body = append(indented.Bytes(), '\n')
	}
	c.HTTP.SetContentType("application/json")
	c.HTTP.Response.SetBodyRaw(body)
}
