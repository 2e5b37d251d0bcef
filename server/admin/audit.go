package admin

import (
	"cmp"
	"log/slog"
	"strings"
	"unicode"

	"pogod/internal/cut"
)

// How many bytes the log takes of what a client has sent.
const (
	maxName   = 128
	maxLogged = 1024 // of a path, or of a detail
)

// record adds keys and values to the line that logs a change, such as its filter and count. Long text is cut.
func (c *call) record(keysAndValues ...any) {
	for _, v := range keysAndValues {
		if text, ok := v.(string); ok {
			v = plainText(text, maxLogged)
		}
		c.details = append(c.details, v)
	}
}

// audit logs a request for a change, and its outcome. What an application does all day is only for debugging.
func (s *Server) audit(c *call) {
	ctx, level := c.http, slog.LevelInfo
	polls := c.route.pollsOutbox() && c.route.roles.has(c.who.Role)
	if polls || (c.who.Role == RoleApp && c.route.isRoutine()) {
		level = slog.LevelDebug
	}
	if ctx.IsGet() || ctx.IsHead() || !s.log.Enabled(s.ctx, level) {
		return
	}

	from := ctx.RemoteAddr().String()
	if s.socket {
		from = "the socket"
	}
	line := []any{
		"who", cmp.Or(s.nameOf(c), "a guest"), "from", from, "method", plainText(string(ctx.Method()), maxName),
		"path", c.loggedPath(), "status", ctx.Response.StatusCode(),
	}
	if via := s.via(c); via != "" {
		line = append(line, "via", via, "role", c.who.Role.String())
	}
	s.log.Log(s.ctx, level, "asked for a change", append(line, c.details...)...)
}

// nameOf returns who has made a call: a user of the application or of this machine, or the holder of a token.
func (s *Server) nameOf(c *call) string {
	if s.socket && c.who.passedOnBy == "" {
		return peer(c.http.Conn())
	}
	return c.who.Name
}

// via says what vouches for the name of a caller. It is "" for a caller who has shown their own credential.
func (s *Server) via(c *call) string {
	switch {
	case c.who.passedOnBy != "" && s.socket:
		return "the application, as " + peer(c.http.Conn())
	case c.who.passedOnBy != "":
		return "the application, as " + c.who.passedOnBy
	case c.who.session == nil:
		return ""
	case c.who.session.byLink:
		return "a session from a link"
	}
	return "a session"
}

func (c *call) loggedPath() string { return plainText(string(c.http.URI().PathOriginal()), maxLogged) }

// plainText cuts text after limit bytes, and replaces what is not UTF-8, ends a line or commands a terminal.
func plainText(text string, limit int) string {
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
