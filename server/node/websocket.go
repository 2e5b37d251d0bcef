package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"strings"
	"sync"

	"pogod/internal/certificate"
	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/internal/webhook"
	"pogod/queue"
	"pogod/server/admin"
	"pogod/server/cluster"
	"pogod/server/config"
	"pogod/workers"
	"pogod/wshub"
	"pogod/wshub/mesh"
)

const socketsKey = "[websocket] listen"

// startHub starts the WebSocket hub, if there is an application.
func (n *node) startHub() error {
	if len(n.cfg.Websocket.Apps) == 0 {
		return nil
	}
	cfg, err := n.hubConfig()
	if err != nil {
		return err
	}
	if n.cluster != nil {
		n.mesh = mesh.New(mesh.Cluster{
			Node: n.dir.NodeID(), Others: n.cluster.Others, Dial: n.cluster.DialHub, KnowsLeader: n.knowsLeader,
			Features: n.group.FSM.Features,
			Lasting:  n.cluster.Lasting, Disposable: n.cluster.Disposable(), ToDisposable: cluster.ToDisposable,
		})
		cfg.Broker = n.mesh
	}
	if n.hub, err = wshub.New(cfg); err != nil {
		return err
	}
	if n.mesh != nil {
		n.cluster.ServeHub(n.mesh.ServePeer)
		n.mesh.Join()
	}

	ln, err := bind(n.cfg.Websocket.Listen, socketsKey)
	if err != nil {
		return err
	}
	n.sockets = ln.Addr()
	go func() { // ended by drainHub, or by Close
		if err := n.hub.Serve(ln); err != nil {
			n.log.Error("the WebSocket hub has stopped accepting sockets", "error", err)
		}
	}()

	if spec := n.hubOnWeb(); spec != nil {
		handed, err := link.Open(spec.Socket, link.Nobody)
		if err != nil {
			return fmt.Errorf("[node] socket: %w", err)
		}
		n.hub.TakeFrom(handed)
	}
	return nil
}

func (n *node) hubConfig() (wshub.Config, error) {
	w := n.cfg.Websocket
	cfg := wshub.Config{
		Ping: w.Ping, MaxEventBytes: w.MaxEventBytes, MaxHTTPEventBytes: w.MaxHTTPEventBytes,
		MaxPendingBytes: w.MaxPendingBytes, MaxConnections: w.MaxConnections,
		MaxVisitorConnections: w.MaxVisitorConnections, MaxVisitorSubscriptions: w.MaxVisitorSubscriptions,
		MaxVisitorBytes: w.MaxVisitorBytes, TrustedProxies: n.cfg.Web.Proxies(),
		History: w.History, MaxHistoryEvents: w.MaxHistoryEvents, MaxHistoryBytes: w.MaxHistoryBytes,
		Clock: clock.System(), Log: n.log,
	}
	for _, a := range w.Apps {
		a.MaxClientEvents = cmp.Or(a.MaxClientEvents, -1) // none
		cfg.Apps = append(cfg.Apps, wshub.App(a))
	}

	if w.HasWebhooks() {
		cfg.PushWebhook = n.pushWebhook
	}

	if w.TLS != (config.TLS{}) {
		cert, err := certificate.Load("the WebSocket hub", w.TLS.Cert, w.TLS.Key, n.log)
		if err != nil {
			return cfg, fmt.Errorf("[websocket] tls: %w", err)
		}
		cfg.TLS = &tls.Config{GetCertificate: cert.Get}
	}
	return cfg, nil
}

func (n *node) pushWebhook(ctx context.Context, key string, payload []byte) error {
	_, err := n.queue.PushWith(ctx, config.WebhookQueue, payload, queue.PushOptions{Options: webhook.Options(key)})
	return err
}

// webhooksAtOnce is how many webhooks one node posts at a time.
const webhooksAtOnce = 4

// webhookWorkers returns the worker that posts the hub's webhooks, if there are any.
func (n *node) webhookWorkers() []workers.Worker {
	if n.hub == nil || !n.cfg.Websocket.HasWebhooks() {
		return nil
	}
	post := &workers.Program{Func: n.hub.PostWebhook, Most: webhooksAtOnce}
	return []workers.Worker{{Name: "hub/webhooks", Queues: []string{config.WebhookQueue}, Program: post}}
}

// hubOnWeb says how the HTTP process reaches the hub: by a unix socket next to the node's own. It returns nil if the
// hub is not served at the pages' port.
func (n *node) hubOnWeb() *link.HubSpec {
	if n.hub == nil || !n.cfg.Websocket.OnWeb || !n.build.hasPHP() {
		return nil
	}
	spec := &link.HubSpec{Socket: n.cfg.Node.SocketBeside(n.cfg.Node.Socket+".h", 'H')}
	for _, a := range n.cfg.Websocket.Apps {
		spec.Apps = append(spec.Apps, a.ID)
	}
	return spec
}

// drainHub closes the sockets over a few seconds, while running jobs and requests may still
// publish. wait returns when the drain has ended.
func (n *node) drainHub(ctx context.Context) (wait func()) {
	var draining sync.WaitGroup
	if n.hub != nil {
		draining.Go(func() { n.hub.Drain(ctx) }) // ended by ctx at the latest
	}
	return draining.Wait
}

// noteApps describes how the apps of other nodes differ from this node's. It returns "" if they are the same.
func (n *node) noteApps() string {
	if n.mesh == nil {
		return ""
	}
	differences := n.mesh.Differences()
	if len(differences) == 0 {
		return ""
	}
	return fmt.Sprintf("this node's WebSocket apps differ from other nodes' (%s): events or webhooks may be lost, "+
		"and clients refused. Give all nodes the same [[websocket.app]], and restart the nodes that you change",
		strings.Join(differences[:min(len(differences), maxNamed)], "; "))
}

// statusHub returns the hub's part of /status.
func (n *node) statusHub() *admin.Hub {
	if n.hub == nil {
		return nil
	}
	s := n.hub.Status()
	return &admin.Hub{
		Listen: n.sockets.String(), Connections: s.Connections, Channels: s.Channels, Messages: s.Messages,
		SlowClosed: s.Slow, Pending: s.Pending,
		Peers: s.Peers, History: s.History, Gaps: s.Gaps, Drops: s.Drops, WebhooksLost: s.WebhooksLost,
	}
}
