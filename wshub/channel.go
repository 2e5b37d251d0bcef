package wshub

import (
	"math/bits"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// ChannelCost is about how many bytes an empty channel takes.
	ChannelCost = 512
	// sweepEvery is how often the hub checks all channels for things that have expired.
	sweepEvery = 4 * time.Second
)

// Channel is this node's state of a channel: its sockets, and what they may ask for. Its lock is taken before those of
// shards and sockets. No two channels are locked at once.
type Channel struct {
	app  *LiveApp
	name string
	kind kind
	part Part          // the broker's
	refs int           // references that keep it in app.channels
	on   atomic.Uint64 // bit i: shard i has subscribers. Changes under mu

	mu sync.Mutex // guards the rest, and the order in which shards get frames

	// The broker keeps these the same on all nodes.
	Position // of the last event that was numbered
	history  history
	members  map[string]*Member // by user id

	// Of this node's sockets.
	handed      uint64 // how many frames the shards were given: events, and news of members and counts
	subscribers int
	signedIn    int                         // on an internal channel: the sockets that are signed in as its user
	waiting     map[*subscription]*recovery // subscribers that have no answer yet
	delivered   uint64                      // the serial of the last event that the shards were given
	furthest    uint64                      // the highest subscription.serial
	Recoverable bool                        // a client has asked for recovery
	kept        bool                        // the channel holds a reference to itself: see Review

	keptUntil     int64 // the hub's time, while it is kept only for clients that may come back; else 0
	reportedTotal int   // the number of subscribers that a webhook last reported
}

// Internal reports whether this is one of the hub's own channels, which no client can name.
func (c *Channel) Internal() bool { return c.kind == nameless }

// Public reports whether a subscription needs no signature. Anybody can create such channels.
func (c *Channel) Public() bool { return c.kind&(private|personal) == 0 }

// Review must run after every change. It forgets a channel that is no longer needed. Otherwise it has the broker
// place the channel. The caller holds mu.
func (c *Channel) Review() {
	if c.InUse() {
		c.keepUntil(0)
	} else if !c.awaitsReturn() {
		c.forget()
		return
	}
	if !c.kept {
		c.kept = true
		c.app.enter(c.name)
	}
	c.part.Place()
}

// InUse reports whether a socket or the broker needs the channel.
func (c *Channel) InUse() bool { return c.subscribers+c.signedIn > 0 || c.part.Needed() }

// awaitsReturn reports whether a channel without subscribers is kept for clients that may come back.
func (c *Channel) awaitsReturn() bool {
	h := c.app.hub
	if !c.part.Home() || !c.Recoverable {
		return false
	}

	limit := h.cfg.MaxPendingBytes / ChannelCost
	if c.Public() {
		limit /= 2
	}
	if c.keptUntil == 0 && h.deserted.Load() < limit {
		c.keepUntil(h.time.Load() + int64(h.cfg.History))
	}
	return c.keptUntil != 0 && h.time.Load() <= c.keptUntil
}

func (c *Channel) keepUntil(end int64) {
	switch {
	case c.keptUntil == 0 && end != 0:
		c.app.hub.deserted.Add(1)
	case c.keptUntil != 0 && end == 0:
		c.app.hub.deserted.Add(-1)
	}
	c.keptUntil = end
}

// forget resets the channel and drops its reference to itself. The reset is needed because another goroutine may have
// just entered the channel, and will use it again.
func (c *Channel) forget() {
	if !c.kept {
		return
	}

	c.part.Forget()
	c.forgetHistory()
	c.keepUntil(0)
	c.Position, c.members = Position{}, nil
	c.Recoverable, c.kept = false, false
	c.leave()
}

// sweep drops what has expired. It reports whether the shards got frames, such as events that the broker had held.
func (c *Channel) sweep(now int64) (sent bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	before := c.handed
	c.trimHistory()
	c.part.Sweep(now)
	c.Review()
	return c.handed != before
}

// toShards gives a frame to all shards that have subscribers now, so that every socket sees the same order.
// The caller holds mu.
func (c *Channel) toShards(frame []byte, but exception) {
	h := c.app.hub
	c.handed++
	on := c.on.Load()
	h.count(on, len(frame))
	for ; on != 0; on &= on - 1 {
		h.shards[bits.TrailingZeros64(on)].put(c, c.handed, frame, but)
	}
}

// count adds n bytes to what is queued in each of these shards.
func (h *Hub) count(on uint64, n int) {
	for ; on != 0; on &= on - 1 {
		h.shards[bits.TrailingZeros64(on)].queued.Add(int64(n))
		h.queued.Add(int64(n))
	}
}
