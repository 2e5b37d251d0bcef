package admin

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
)

// maxName is how many bytes the log takes of a name that a client has sent.
const maxName = 128

// audit logs a request for a change, and its outcome. What an application does all day is only for debugging.
func audit(life context.Context, log *slog.Logger, c *call.Call) {
	ctx, level := c.HTTP, slog.LevelInfo
	if c.Route != nil && isRoutine(c) {
		level = slog.LevelDebug
	}
	if ctx.IsGet() || ctx.IsHead() || !log.Enabled(life, level) {
		return
	}

	from := ctx.RemoteAddr().String()
	if c.OnSocket {
		from = "the socket"
	}
	line := []any{
		"who", cmp.Or(c.User(), "a guest"), "from", from, "method", call.PlainText(string(ctx.Method()), maxName),
		"path", loggedPath(ctx), "status", ctx.Response.StatusCode(),
	}
	if by := via(c); by != "" {
		line = append(line, "via", by, "role", c.Who.Role.String())
	}
	log.Log(life, level, "asked for a change", append(line, c.Details...)...)
}

func isRoutine(c *call.Call) bool {
	if c.Route.Poll || c.Route.OfWorker {
		return c.Route.Roles.Has(c.Who.Role)
	}
	return c.Route.Routine && isApplication(c)
}

// phpClient is the User-Agent of the Composer package.
const phpClient = "pogod-php"

// isApplication says whether an application asks for itself. One that serves the dashboard has the role operate.
func isApplication(c *call.Call) bool {
	if c.Who.Role != api.RoleOperate {
		return c.Who.Role == api.RoleApp
	}
	isForPerson := c.Who.PassedOnBy != "" || c.Who.Session != nil
	return !isForPerson && string(c.HTTP.UserAgent()) == phpClient
}

// via says what vouches for the name of a caller. It is "" for a caller who has shown their own credential.
func via(c *call.Call) string {
	switch {
	case c.Who.PassedOnBy != "" && c.OnSocket:
		return "the application, as " + c.SocketUser()
	case c.Who.PassedOnBy != "":
		return "the application, as " + c.Who.PassedOnBy
	case c.Who.Session == nil:
		return ""
	case c.Who.Session.ByLink:
		return "a session from a link"
	}
	return "a session"
}

func loggedPath(ctx *fasthttp.RequestCtx) string {
	return call.PlainText(string(ctx.URI().PathOriginal()), call.MaxLogged)
}
