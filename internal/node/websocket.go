package node

import (
	"context"
	"crypto/tls"
	"fmt"

	"pogod/internal/admin"
	"pogod/internal/certificate"
	"pogod/internal/clock"
	"pogod/internal/config"
	"pogod/internal/link"
	"pogod/wshub"
)

const socketsKey = "[websocket] listen"

// startHub starts the WebSocket hub, if there is an application.
func (n *node) startHub() error {
	w := n.cfg.Websocket
	if len(w.Apps) == 0 {
		return nil
	}
	apps := make([]wshub.App, 0, len(w.Apps))
	for _, a := range w.Apps {
		app := wshub.App{
			ID: a.ID, Key: a.Key, Secret: a.Secret, AllowedOrigins: a.AllowedOrigins, Disabled: a.Disabled,
			MaxConnections: a.MaxConnections, MaxMembers: a.MaxMembers, MaxClientEvents: a.MaxClientEvents, SubscriptionCount: a.SubscriptionCount,
		}
		if app.MaxClientEvents == 0 {
			app.MaxClientEvents = -1 // none
		}
		apps = append(apps, app)
	}
	var secure *tls.Config
	if w.TLS != (config.TLS{}) {
		cert, err := certificate.Load("the WebSocket hub", w.TLS.Cert, w.TLS.Key, n.log)
		if err != nil {
			return fmt.Errorf("[websocket] tls: %w", err)
		}
		secure = &tls.Config{GetCertificate: cert.Get}
	}
	ln, err := bind(w.Listen, socketsKey)
	if err != nil {
		return err
	}
	hub, err := wshub.New(wshub.Config{
		Apps: apps, Ping: w.Ping, MaxEventBytes: w.MaxEventBytes, MaxPendingBytes: w.MaxPendingBytes, MaxConnections: w.MaxConnections,
		MaxHTTPEventBytes: w.MaxHTTPEventBytes, MaxVisitorConnections: w.MaxVisitorConnections, MaxVisitorSubscriptions: w.MaxVisitorSubscriptions,
		MaxVisitorBytes: w.MaxVisitorBytes, TrustedProxies: n.cfg.Web.Proxies(), TLS: secure,
		Clock: clock.System(), Log: n.log,
	})
	if err != nil {
		_ = ln.Close() // nobody connected
		return err
	}
	n.hub, n.sockets = hub, ln.Addr()
	go func() { // ended by drainHub, or by Close
		if err := hub.Serve(ln); err != nil {
			n.log.Error("the WebSocket hub takes no more sockets", "error", err)
		}
	}()

	if spec := n.hubOnWeb(); spec != nil {
		handed, err := link.Open(spec.Socket, link.Nobody)
		if err != nil {
			return fmt.Errorf("[node] socket: %w", err)
		}
		hub.TakeFrom(handed)
	}
	return nil
}

// hubOnWeb is how the HTTP process reaches the hub, beside the node's own socket; nil: it does not.
func (n *node) hubOnWeb() *link.HubSpec {
	if n.hub == nil || !n.cfg.Websocket.OnWeb || !n.build.hasPHP() {
		return nil
	}
	spec := &link.HubSpec{Socket: n.cfg.Node.Socket + ".h"}
	for _, a := range n.cfg.Websocket.Apps {
		spec.Apps = append(spec.Apps, a.ID)
	}
	return spec
}

// drainHub closes the sockets over some seconds, while jobs and requests that run may still
// publish. The channel is closed when all were told.
func (n *node) drainHub(ctx context.Context) <-chan struct{} {
	drained := make(chan struct{})
	if n.hub == nil {
		close(drained)
		return drained
	}
	go func() { // ended by ctx at the latest
		defer close(drained)
		n.hub.Drain(ctx)
	}()
	return drained
}

// statusHub is the hub in /status.
func (n *node) statusHub() *admin.Hub {
	if n.hub == nil {
		return nil
	}
	s := n.hub.Status()
	return &admin.Hub{Listen: n.sockets.String(), Connections: s.Connections, Channels: s.Channels, Messages: s.Messages, SlowClosed: s.Slow, Pending: s.Pending}
}
