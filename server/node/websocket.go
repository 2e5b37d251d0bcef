package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"sync"

	"pogod/internal/certificate"
	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/internal/webhook"
	"pogod/queue/client"
	"pogod/server/cluster"
	"pogod/server/config"
	"pogod/wshub"
	"pogod/wshub/mesh"
)

const socketsKey = "[websocket] listen"

// sockets is the node's WebSocket hub. It is zero without a [[websocket.app]].
type sockets struct {
	hub  *wshub.Hub
	mesh *mesh.Mesh // nil on a single node
	addr net.Addr   // where the hub listens

	maxPending int64 // the max_pending_bytes in force
}

// startHub starts the WebSocket hub, if there is an application.
func (n *node) startHub() error {
	if len(n.cfg.Websocket.Apps) == 0 {
		return nil
	}
	cfg, err := hubConfig(n.cfg, n.queue, n.log)
	if err != nil {
		return err
	}
	n.sockets.maxPending = n.cfg.PendingWithin(n.budget.Stats().Limit, n.build.hasPHP())
	fitHub(&cfg, &n.cfg.Websocket, n.sockets.maxPending, n.shares().Outgoing)
	cfg.HasRoom = func(sockets, subscriptions int) bool {
		return n.headroom.Take(n.cfg.BytesOfSockets(sockets, subscriptions))
	}
	cfg.HasMemory = n.headroom.Take
	if n.cluster != nil {
		n.sockets.mesh = mesh.New(mesh.Cluster{
			Node: n.dir.NodeID(), Others: n.cluster.Roster.Others, Dial: n.cluster.Hubs.DialHub,
			KnowsLeader: n.members.KnowsLeader, Features: n.group.FSM.Features,
			Lasting: n.cluster.Roster.Lasting, Disposable: n.cluster.Disposable(), ToDisposable: cluster.ToDisposable,
		})
		cfg.Broker = n.sockets.mesh
	}
	if n.sockets.hub, err = wshub.New(cfg); err != nil {
		return err
	}
	if n.sockets.mesh != nil {
		n.cluster.Hubs.ServeHub(n.sockets.mesh.ServePeer)
		n.sockets.mesh.Join()
	}

	ln, err := bind(n.cfg.Websocket.Listen, socketsKey)
	if err != nil {
		return err
	}
	n.sockets.addr = ln.Addr()
	go func() { // ended by sockets.drain, or by Close
		if err := n.sockets.hub.Serve(ln); err != nil {
			n.log.Error("the WebSocket hub has stopped accepting sockets", "error", err)
		}
	}()

	if spec := hubOnWeb(n.cfg, &n.build); spec != nil {
		handed, err := link.Open(spec.Socket, link.Nobody)
		if err != nil {
			return fmt.Errorf("[node] socket: %w", err)
		}
		n.sockets.hub.TakeFrom(handed)
	}
	return nil
}

func hubConfig(all *config.Config, jobs *client.Client, log *slog.Logger) (wshub.Config, error) {
	w := all.Websocket
	cfg := wshub.Config{
		Ping: w.Ping, MaxEventBytes: w.MaxEventBytes, MaxHTTPEventBytes: w.MaxHTTPEventBytes,
		MaxBatchEvents: w.MaxBatchEvents, MaxEventChannels: w.MaxEventChannels,
		MaxConnections:        w.MaxConnections,
		MaxVisitorConnections: w.MaxVisitorConnections, MaxVisitorSubscriptions: w.MaxVisitorSubscriptions,
		MaxVisitorBytes: w.MaxVisitorBytes, TrustedProxies: all.Web.Proxies(),
		History: w.History, MaxHistoryEvents: w.MaxHistoryEvents, MaxHistoryBytes: w.MaxHistoryBytes,
		Clock: clock.System(), Log: log,
	}
	for _, a := range w.Apps {
		a.MaxClientEvents = cmp.Or(a.MaxClientEvents, -1) // none
		cfg.Apps = append(cfg.Apps, wshub.App(a))
	}

	if w.HasWebhooks() {
		cfg.PushWebhook = newWebhookPusher(func(ctx context.Context, payload []byte) error {
			_, err := jobs.PushWith(ctx, config.WebhookQueue, payload, client.PushOptions{Options: webhook.Options()})
			return err
		}).push
	}

	if w.TLS != (config.TLS{}) {
		cert, err := hubCertificate(w.TLS, log)
		if err != nil {
			return cfg, err
		}
		cfg.TLS = &tls.Config{GetCertificate: cert.Get}
	}
	return cfg, nil
}

// fitHub gives a hub its share of the memory. One visitor must not be able to take all of that.
func fitHub(cfg *wshub.Config, w *config.Websocket, pending, outgoing int64) {
	cfg.MaxPendingBytes, cfg.MaxOutgoingBytes = pending, outgoing
	if pending < w.MaxPendingBytes && !w.VisitorBytesChosen {
		cfg.MaxVisitorBytes = min(cfg.MaxVisitorBytes, pending/2)
	}
}

func hubCertificate(files config.TLS, log *slog.Logger) (*certificate.Certificate, error) {
	cert, err := certificate.Load("the WebSocket hub", files.Cert, files.Key, log)
	if err != nil {
		return nil, fmt.Errorf("[websocket] tls: %w", err)
	}
	return cert, nil
}

// hubOnWeb says how the HTTP process reaches the hub: by a unix socket next to the node's own. It returns nil if the
// hub is not served at the pages' port.
func hubOnWeb(cfg *config.Config, b *Build) *link.HubSpec {
	if len(cfg.Websocket.Apps) == 0 || !cfg.Websocket.OnWeb || !cfg.Web.Enabled || !b.hasPHP() {
		return nil
	}
	return &link.HubSpec{Socket: cfg.Node.SocketBeside(cfg.Node.Socket+".h", 'H'), Apps: appIDs(cfg)}
}

func appIDs(cfg *config.Config) (ids []string) {
	for _, a := range cfg.Websocket.Apps {
		ids = append(ids, a.ID)
	}
	return ids
}

// status returns the hub's figures, all 0 without a hub.
func (s *sockets) status() wshub.Status {
	if s.hub == nil {
		return wshub.Status{}
	}
	return s.hub.Status()
}

// drain closes the sockets over a few seconds, while running jobs and requests may still publish. wait returns when the
// drain has ended.
func (s *sockets) drain(ctx context.Context) (wait func()) {
	var draining sync.WaitGroup
	if s.hub != nil {
		draining.Go(func() { s.hub.Drain(ctx) }) // ended by ctx at the latest
	}
	return draining.Wait
}
