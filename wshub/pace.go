package wshub

import (
	"sync/atomic"
	"time"
)

// A subscription costs a signature, a list of members, a webhook or a packet to another node. So its rate has a limit,
// which follows from the number of subscriptions that a socket or a visitor may hold.

const (
	// paceRound is the time in which a client may renew all subscriptions that it may hold.
	paceRound = 10 * time.Second
	// paceBurst is how many such rounds it may use at once.
	paceBurst = 4
)

// pace limits a rate without a timer. It holds the hub's time at which all that was allowed so far is paid off.
type pace struct{ paidAt atomic.Int64 }

// allows counts one more request, unless that would exceed perRound requests in a paceRound, and the burst.
func (p *pace) allows(now int64, perRound int) bool {
	cost := int64(paceRound) / int64(perRound)
	for {
		before := p.paidAt.Load()
		after := max(before, now) + cost
		if after-now > int64(paceBurst*paceRound) {
			return false
		}
		if p.paidAt.CompareAndSwap(before, after) {
			return true
		}
	}
}

// maySubscribe counts a pusher:subscribe, and reports whether it is within the rates of the socket and its visitor.
func (c *conn) maySubscribe() bool {
	h := c.shard.hub
	now := h.time.Load()
	if !c.subscribed.allows(now, maxChannels) {
		return false
	}
	return c.visitor.unlimited || c.visitor.subscribed.allows(now, max(h.cfg.MaxVisitorSubscriptions, maxChannels))
}
