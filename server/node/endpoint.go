package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"

	"pogod/internal/certificate"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/server/admin"
	"pogod/server/admin/access"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/status"
)

// endpoint is the admin endpoint. It has two independent servers: one at [admin] listen, and one on a unix socket for
// the commands on this machine. A start that waits opens them to say why, and closes them again before it goes on.
type endpoint struct {
	cfg    *config.Config // as at the start
	budget *memory.Budget
	log    *slog.Logger
	gate   access.Gate // says who may use the TCP side

	tcp    *admin.Server // nil while the endpoint is closed
	socket *admin.Server // likewise, or if the socket could not be created
}

// adminAccess is what the admin endpoint gets at its start.
type adminAccess struct {
	cert  *certificate.Certificate // nil: no TLS
	group int                      // the group whose members may use the socket, or link.Nobody
}

// readAccess reads the adminAccess from the configuration of the start, and gives the gate its first rights.
func (e *endpoint) readAccess() (a adminAccess, err error) {
	first, err := access.RightsOf(e.cfg, e.cfg)
	if err != nil {
		return a, err
	}
	e.gate.Grant(first)

	if files := e.cfg.Admin.TLS; files != (config.TLS{}) {
		if a.cert, err = certificate.Load("the admin endpoint", files.Cert, files.Key, e.log); err != nil {
			return a, fmt.Errorf("[admin] tls: %w", err)
		}
	}

	a.group, err = groupID("[admin] group", e.cfg.Admin.Group)
	return a, err
}

// serve starts the admin endpoint with new handlers for each side. If only the socket cannot be made, as on a full
// disk, it returns that error and the TCP side keeps serving.
func (e *endpoint) serve(a adminAccess, newHandlers func() []call.Handler) error {
	ln, err := bind(e.cfg.Admin.Listen, "[admin] listen")
	if err != nil {
		return err
	}

	e.tcp = admin.New(ln, newHandlers(), e.log)
	e.tcp.Share(e.budget)
	e.tcp.CloseIdleAfter(e.cfg.Admin.IdleTimeout)
	e.gate.Guard(e.tcp)
	if a.cert != nil {
		e.tcp.Secure(a.cert.Get)
	}
	if at, ok := ln.Addr().(*net.TCPAddr); ok && !at.IP.IsLoopback() && e.cfg.Admin.Insecure {
		e.log.Warn("--insecure: others can reach the admin endpoint",
			"address", at, "tls", a.cert != nil, "tokens", len(e.cfg.Admin.Tokens))
	}
	go e.run(e.tcp) // ended by close

	own, err := link.Open(e.cfg.Admin.Socket, a.group)
	if err != nil {
		return fmt.Errorf("[admin] socket: %w", err)
	}
	e.socket = admin.New(own, newHandlers(), e.log)
	e.socket.Share(e.budget)
	e.socket.SignInAt(e.tcp)
	go e.run(e.socket) // likewise
	return nil
}

// run serves one side of the endpoint.
func (e *endpoint) run(s *admin.Server) {
	if err := s.Serve(); err != nil {
		e.log.Error("the admin endpoint has stopped", "error", err)
	}
}

// close stops both servers, like admin.Server.Shutdown. It does nothing if the endpoint is closed.
func (e *endpoint) close(ctx context.Context) (err error) {
	for _, s := range []*admin.Server{e.tcp, e.socket} {
		if s != nil {
			err = errors.Join(err, s.Shutdown(ctx))
		}
	}
	e.tcp, e.socket = nil, nil
	return err
}

// showUnserving opens the endpoint for a node that does not serve, until endUnserving.
func (e *endpoint) showUnserving(u status.Unserving) {
	u.Mode = e.cfg.Node.Mode
	a, err := e.readAccess()
	if err == nil {
		err = e.serve(a, func() []call.Handler { return status.UnservingHandlers(u, whileUnserving...) })
	}
	if err != nil {
		e.log.Warn("the admin endpoint cannot show why the node does not serve", "error", err)
	}
}

// endUnserving closes the endpoint. It is opened again when the node serves.
func (e *endpoint) endUnserving(ctx context.Context) {
	if err := e.close(context.WithoutCancel(ctx)); err != nil {
		e.log.Debug("the admin endpoint did not close", "error", err)
	}
}
