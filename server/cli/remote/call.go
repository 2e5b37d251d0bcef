// Package remote is the command line's client: it finds a node, calls operations of package api, and explains failures.
package remote

import (
	"cmp"
	"context"
	"encoding/json"
	"net/url"
	"strings"
	"time"

	"pogod/server/api"
	"pogod/server/cli/console"
)

// Request is what goes to a node.
type Request struct {
	Method, Path, Query string
	Body                []byte
	Timeout             time.Duration
}

// NewRequest returns the request for a route, with names for the parts of its path that are in braces. It waits a
// little longer than the node allows its handler, so that the node can say what took too long.
func NewRequest(route *api.Route, names ...string) Request {
	margin := min(max(route.Timeout/12, 5*time.Second), time.Minute)
	return Request{Method: route.Method, Path: route.At(names...), Timeout: route.Timeout + margin}
}

// Call is a Request with the types of its operation's body and answer. Its methods return changed copies.
type Call[B, A any] struct {
	Request
	Progress func(*console.Line) // if set, it is called each second on a terminal

	member, value string // that the answer must have; the value "" stands for any
}

// To returns the call of an operation. names are as for NewRequest.
func To[B, A any](op api.Operation[B, A], names ...string) Call[B, A] {
	return Call[B, A]{Request: NewRequest(op.Route, names...)}
}

// With sets the encoded query.
func (c Call[B, A]) With(query string) Call[B, A] {
	c.Query = query
	return c
}

// SetGiven sets a parameter of a query, unless the value is "".
func SetGiven[S ~string](query url.Values, name string, value S) {
	if value != "" {
		query.Set(name, string(value))
	}
}

// WithFlag adds NAME=1 to the query if the flag is set.
func (c Call[B, A]) WithFlag(name string, set bool) Call[B, A] {
	if set {
		c.Query = strings.TrimPrefix(c.Query+"&"+name+"=1", "&")
	}
	return c
}

// Sending sets the body. It panics if that has no form in JSON.
func (c Call[B, A]) Sending(body B) Call[B, A] { return c.SendingAny(body) }

// SendingAny is Sending for a body that B cannot hold, such as one with values that only the node checks.
func (c Call[B, A]) SendingAny(body any) Call[B, A] {
	encoded, err := json.Marshal(body)
	if err != nil {
		panic(err)
	}
	c.Body = encoded
	return c
}

// Within replaces the time-out that follows from the operation.
func (c Call[B, A]) Within(timeout time.Duration) Call[B, A] {
	c.Timeout = timeout
	return c
}

// Expecting names a member that the answer must have, so that another program's JSON is not mistaken for pogod's.
// null, false and "" do not count.
func (c Call[B, A]) Expecting(member string) Call[B, A] { return c.About(member, "") }

// About is Expecting for a member whose value is known.
func (c Call[B, A]) About(member, value string) Call[B, A] {
	c.member, c.value = member, value
	return c
}

// Fetch makes a call and decodes its answer.
func Fetch[B, A any](ctx context.Context, t *Target, c Call[B, A]) (A, error) {
	doc, _, err := FetchBoth(ctx, t, c)
	return doc, err
}

// FetchBoth returns an answer decoded, and as it has come. A newer node's may have members that A lacks.
func FetchBoth[B, A any](ctx context.Context, t *Target, c Call[B, A]) (doc A, body []byte, err error) {
	body, err = FetchJSON(ctx, t, c.Request)
	if err == nil {
		err = c.Decode(t, body, &doc)
	}
	return doc, body, err
}

// Decode reads the answer that a node has sent, and checks the member that the call expects.
func (c Call[B, A]) Decode(t *Target, body []byte, into *A) error {
	var members map[string]any
	if err := cmp.Or(json.Unmarshal(body, into), json.Unmarshal(body, &members)); err != nil {
		return Unreadable(t, err)
	}

	got := members[c.member]
	empty := got == nil || got == false || got == ""
	if c.member != "" && (empty || c.value != "" && got != c.value) {
		return Unreadable(t, ErrEmpty)
	}
	return nil
}
