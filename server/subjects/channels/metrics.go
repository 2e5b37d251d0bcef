package channels

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	hubConnections  = metrics.Gauge("websocket_connections", "Sockets that are connected to this node.")
	hubChannels     = metrics.Gauge("websocket_channels", "Channels with a subscriber on this node.")
	hubMessages     = metrics.Counter("websocket_messages", "Events published on this node, one for each channel.")
	hubSlow         = metrics.Counter("websocket_slow_closed", "Sockets closed because their client did not read.")
	hubPending      = metrics.Gauge("websocket_pending_bytes", "Bytes that wait to be written to sockets of this node.")
	hubPeers        = metrics.Gauge("websocket_peers", "Hubs of other nodes that this node is connected to.")
	hubHistory      = metrics.Gauge("websocket_history_bytes", "Bytes of events kept for clients that were away.")
	hubGaps         = metrics.Counter("websocket_gaps", "Times that a channel on this node was sent pusher:missed.")
	hubDrops        = metrics.Counter("websocket_drops", "Times that another node could not accept events at once.")
	hubWebhooksLost = metrics.Counter("websocket_webhooks_lost", "Webhook events that the queue did not accept.")
)

func putMetrics(s metrics.Sink, st *api.Status) {
	if st.Hub == nil {
		return
	}

	s.Put(hubConnections, float64(st.Hub.Connections))
	s.Put(hubChannels, float64(st.Hub.Channels))
	s.Put(hubMessages, float64(st.Hub.Messages))
	s.Put(hubSlow, float64(st.Hub.SlowClosed))
	s.Put(hubPending, float64(st.Hub.Pending))
	s.Put(hubPeers, float64(st.Hub.Peers))
	s.Put(hubHistory, float64(st.Hub.History))
	s.Put(hubGaps, float64(st.Hub.Gaps))
	s.Put(hubDrops, float64(st.Hub.Drops))
	s.Put(hubWebhooksLost, float64(st.Hub.WebhooksLost))
}
