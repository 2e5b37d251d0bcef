package admin

import (
	"net/url"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
)

// An application that has checked its user by itself passes on the user's role and name in these headers.
const (
	roleHeader = "Pogod-Role" // read or operate
	userHeader = "Pogod-User" // percent-encoded UTF-8; optional
)

// passOn returns the user for whom sender asks, or sender if it asks for itself. With an error it returns sender.
func (g *guard) passOn(sender call.Caller, h *fasthttp.RequestHeader) (call.Caller, error) {
	if len(h.PeekAll(roleHeader)) == 0 && len(h.PeekAll(userHeader)) == 0 {
		return sender, nil
	}

	role, err := api.ParseRole(string(h.Peek(roleHeader)))
	if err != nil || role != api.RoleRead && role != api.RoleOperate || len(h.PeekAll(roleHeader)) > 1 {
		return sender, call.BadRequest("%s must be read or operate, and be given only once", roleHeader)
	}
	name, err := url.PathUnescape(string(h.Peek(userHeader)))
	if err != nil || len(h.PeekAll(userHeader)) > 1 {
		return sender, call.BadRequest("%s must be percent-encoded, and be given only once", userHeader)
	}

	// The node's socket has the role app, but whoever may use it is the application itself.
	trusted := g.place == onNodeSocket || sender.Session == nil && sender.Role.Includes(role)
	if !trusted {
		return sender, call.Fail(fasthttp.StatusForbidden, "passing on the role %s needs the node's socket, "+
			"or a token with at least that role", role)
	}
	user := api.Bearer{Name: call.PlainText(name, maxName), Role: role}
	return call.Caller{Bearer: user, PassedOnBy: sender.Name}, nil
}
