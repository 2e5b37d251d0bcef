package admin

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/memory"
	"pogod/server/api"
	"pogod/server/call"
)

// AppSocket serves HTTP on the node's socket, where everybody has RoleApp, or passes on the role of a user. It
// implements link.HTTP: the link accepts the connections, limits them and ends them.
type AppSocket struct{ s *Server }

// NewAppSocket returns an AppSocket. When ctx ends, requests in progress end too.
func NewAppSocket(ctx context.Context, handlers []call.Handler, budget *memory.Budget, log *slog.Logger) AppSocket {
	s := newServer(handlers, log)
	s.ctx = ctx
	s.budget = budget
	s.guard.place, s.guard.loopback = onNodeSocket, true
	s.http.Concurrency = fasthttp.DefaultConcurrency
	return AppSocket{s}
}

// ServeConn answers the requests of a connection.
func (a AppSocket) ServeConn(c net.Conn) {
	if err := a.s.http.ServeConn(c); err != nil {
		a.s.log.Debug("HTTP on the node's socket", "error", err)
	}
}

// Refuse answers 503 without reading a request.
func (AppSocket) Refuse(c net.Conn, why string) {
	p := call.NewProblem(fasthttp.StatusServiceUnavailable, why)
	p.Outcome = "nothing"
	body := p.JSON()
	_ = c.SetWriteDeadline(time.Now().Add(time.Second)) // an error shows in the write
	_, _ = fmt.Fprintf(c, "HTTP/1.1 503 Service Unavailable\r\nContent-Type: %s\r\nRetry-After: 1\r\n"+
		"Connection: close\r\nContent-Length: %d\r\n\r\n%s", api.ProblemType, len(body), body)
}
