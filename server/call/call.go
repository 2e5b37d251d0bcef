// Package call is what a handler is written with. It has the request as a handler sees it, the readers of its query and
// its body, the errors that become answers, and the views that callers share.
package call

import (
	"context"
	"crypto/sha256"
	"strings"
	"unicode"

	"github.com/valyala/fasthttp"

	"pogod/internal/cut"
	"pogod/server/api"
)

// Call is one request.
type Call struct {
	HTTP  *fasthttp.RequestCtx
	Ctx   context.Context // ends after the route's Timeout
	Route *api.Route

	Who      Caller
	OnSocket bool // it has come over a unix socket

	Name    string // {queue}, {schedule} or {app} of the path
	ID      string // {job}, {offer} or {delivery} of the path
	Subject string // both as errors name them, such as "queue mail, job 1-2"
	Body    []byte

	Details []any // for the audit line; see Record
	pretty  bool  // the answer is to be indented
}

// Caller is who has made a call, and with which role.
type Caller struct {
	api.Bearer
	Session    *Session // nil: the call has none
	PassedOnBy string   // the name of the sender who asks for this user; "": the caller is the sender
}

// Session is that of a caller who has signed in.
type Session struct {
	Key    [sha256.Size]byte // the hash of its secret
	ByLink bool
}

// User returns who has made a call: a user of the application or of this machine, or the bearer of a token.
func (c *Call) User() string {
	if c.OnSocket && c.Who.PassedOnBy == "" {
		return c.SocketUser()
	}
	return c.Who.Name
}

// MaxLogged is how many bytes the log takes of a path, or of a detail.
const MaxLogged = 1024

// Record adds keys and values to the line that logs a change, such as its filter and count. Long text is cut.
func (c *Call) Record(keysAndValues ...any) {
	for _, v := range keysAndValues {
		if text, ok := v.(string); ok {
			v = PlainText(text, MaxLogged)
		}
		c.Details = append(c.Details, v)
	}
}

// PlainText cuts text after limit bytes, and replaces what is not UTF-8, ends a line or commands a terminal.
func PlainText(text string, limit int) string {
	if len(text) > limit {
		text = cut.First(text, limit) + "…"
	}
	return strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}
