package status

import (
	"fmt"
	"strings"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/wshub"
)

// Hub shows the node's WebSocket hub. The zero Hub is that of a node without one.
type Hub struct {
	Listen      string
	MaxPending  int64 // bytes
	Status      func() wshub.Status
	Limits      func() []wshub.LimitReached
	Differences func() []string // how the apps of other nodes differ; nil on a single node
}

// doc returns the hub's part of /status.
func (h Hub) doc() *api.Hub {
	if h.Status == nil {
		return nil
	}
	s := h.Status()
	doc := &api.Hub{
		Listen: h.Listen, Connections: s.Connections, Channels: s.Channels, Messages: s.Messages,
		SlowClosed: s.Slow, Pending: s.Pending, MaxPending: h.MaxPending, Subscriptions: s.Subscriptions,
		Peers: s.Peers, History: s.History, Gaps: s.Gaps, Drops: s.Drops, WebhooksLost: s.WebhooksLost,
	}
	for _, l := range h.Limits() {
		doc.Limits = append(doc.Limits, api.HubLimit(l))
	}
	return doc
}

// note describes how the apps of other nodes differ from this node's. It returns "" if they are the same.
func (h Hub) note() string {
	if h.Differences == nil {
		return ""
	}
	differences := h.Differences()
	if len(differences) == 0 {
		return ""
	}
	return fmt.Sprintf("this node's WebSocket apps differ from other nodes' (%s): events or webhooks may be lost, "+
		"and clients refused. Give all nodes the same [[websocket.app]], and restart the nodes that you change",
		strings.Join(lists.Named(differences), "; "))
}
