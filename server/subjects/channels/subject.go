// Package channels publishes events over HTTP, and shows the WebSocket hub with its apps and channels.
package channels

import (
	"context"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
	"pogod/wshub"
)

// Config is what the subject needs of its node. Without a [[websocket.app]], Hub and Status are nil.
type Config struct {
	Hub   Hub
	Apps  Apps
	Views *call.Views

	Listen      string
	MaxPending  int64 // bytes
	Status      func() wshub.Status
	Limits      func() []wshub.LimitReached
	Differences func() []string // how the apps of other nodes differ; nil on a single node
	Queues      Queues
}

type subject struct {
	Config
	webhooks subjects.Last[[]subjects.Problem]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers,
		Status: func(_ context.Context, st *api.Status) error {
			st.Hub = s.doc()
			return nil
		},
		Report: func(r *api.Report) error {
			r.Hub = s.doc()
			return nil
		},
		Metrics: putMetrics, Problems: s.problems, Check: s.checkWebhooks,
	}
}

// doc returns the hub's part of /status.
func (s *subject) doc() *api.Hub {
	if s.Status == nil {
		return nil
	}
	n := s.Status()
	doc := &api.Hub{
		Listen: s.Listen, Connections: n.Connections, Channels: n.Channels, Messages: n.Messages,
		SlowClosed: n.Slow, Pending: n.Pending, MaxPending: s.MaxPending, Subscriptions: n.Subscriptions,
		Peers: n.Peers, History: n.History, Gaps: n.Gaps, Drops: n.Drops, WebhooksLost: n.WebhooksLost,
	}
	for _, l := range s.Limits() {
		doc.Limits = append(doc.Limits, api.HubLimit(l))
	}
	return doc
}
