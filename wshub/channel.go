package wshub

import (
	"math/bits"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// channelCost is about how many bytes an empty channel takes.
	channelCost = 512
	// sweepEvery is how often the hub checks all channels for things that have expired.
	sweepEvery = 4 * time.Second
)

// channel is this node's state of a channel. The node is either the home (home.go) or has a copy (follow.go). The
// channel's lock is taken before those of shards, sockets and peers. No two channels are locked at once.
type channel struct {
	app  *app
	name string
	kind kind
	hash uint64
	refs int           // references that keep it in app.channels
	on   atomic.Uint64 // bit i: shard i has subscribers. Changes under mu

	mu sync.Mutex // guards the rest, and the order in which shards get frames

	// The same on all nodes.
	position // where the home is
	history  history
	members  map[string]*member // by user id

	// Of this node's sockets.
	handed      uint64 // how many frames the shards were given: events, and news of members and counts
	subscribers int
	signedIn    int                         // on an internal channel: the sockets that are signed in as its user
	waiting     map[*subscription]*recovery // subscribers that have no answer yet
	delivered   uint64                      // the serial of the last event that the shards were given
	furthest    uint64                      // the highest subscription.serial
	recoverable bool                        // a client has asked for recovery
	kept        bool                        // the channel holds a reference to itself: see review

	following

	// Of the home, and of a node that may become it.
	home      bool
	inherited bool // the former home has handed it over
	dropped   bool // there were more events than could be held
	held      []publication
	heldFrom  []*atomic.Uint32 // the nodes (see publication.turns) whose events are held even at the home
	followers []*follower
	keptUntil int64 // the hub's time, while it is kept only for clients that may come back; else 0

	inheritedAt   int64 // the hub's time
	reportedTotal int   // the number of subscribers that a webhook last reported
}

// internal reports whether this is one of the hub's own channels, which no client can name.
func (c *channel) internal() bool { return c.kind == nameless }

// public reports whether a subscription needs no signature. Anybody can create such channels.
func (c *channel) public() bool { return c.kind&(private|personal) == 0 }

// review must run after every change. It forgets a channel that is no longer needed. Otherwise it makes sure that
// this node follows the channel's home, or becomes the home. The caller holds mu.
func (c *channel) review() {
	if c.inUse() {
		c.keepUntil(0)
	} else if !c.awaitsReturn() {
		c.forget()
		return
	}
	if !c.kept {
		c.kept = true
		c.app.enter(c.name)
	}
	if c.home {
		return
	}

	v := c.app.hub.mesh.view.Load()
	home := v.homeOf(c.app, c.hash)

	// While homes move, the home of the last settled view still serves, even a channel that is new to it. So it
	// claims the channel for an event that was routed by that view. If the channel moves, the event moves with it.
	// The publisher used that view if the new one names another home, or if it did not reroute the event.
	sentByFormer := len(c.held) > 0 && (home != nil || !c.held[0].rerouted)
	stillHome := sentByFormer && v.former != nil && v.former.homeOf(c.app, c.hash) == nil
	if stillHome {
		home = nil // this node
	}

	if home != c.source {
		c.follow(home)
	}
	if stillHome || home == nil && v.settled {
		c.claim()
		c.review() // the channel may have been needed only for its held events
	}
}

func (c *channel) inUse() bool {
	h := c.app.hub
	return c.subscribers+c.signedIn+len(c.followers)+len(c.held) > 0 || c.inherited || c.dropped ||
		c.home && h.clustered() && h.cache.last(c) != nil // the cached event must move with the home
}

// awaitsReturn reports whether a channel without subscribers is kept for clients that may come back.
func (c *channel) awaitsReturn() bool {
	h := c.app.hub
	if !c.home || !c.recoverable {
		return false
	}

	limit := h.cfg.MaxPendingBytes / channelCost
	if c.public() {
		limit /= 2
	}
	if c.keptUntil == 0 && h.deserted.Load() < limit {
		c.keepUntil(h.time.Load() + int64(h.cfg.History))
	}
	return c.keptUntil != 0 && h.time.Load() <= c.keptUntil
}

func (c *channel) keepUntil(end int64) {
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
func (c *channel) forget() {
	if !c.kept {
		return
	}
	if !c.home {
		c.app.hub.cache.set(c, nil, 0) // nobody would keep it up to date
	}

	c.unfollow()
	c.forgetHistory()
	c.keepUntil(0)
	c.position, c.members = position{}, nil
	c.home, c.recoverable, c.kept = false, false, false
	c.leave()
}

// sweep drops what has expired, and asks the home to check this node's members.
func (c *channel) sweep(now int64) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.trimHistory()
	c.dropLostFollowers(now)
	c.dropStrays(c.app.hub.mesh.view.Load())
	if c.synced && (c.kind&presence != 0 || c.internal()) {
		c.toHome(packet{verb: sayDigest, digest: c.digest((*member).here)})
	}
	c.review()
}

// toShards gives a frame to all shards that have subscribers now, so that every socket sees the same order.
// The caller holds mu.
func (c *channel) toShards(frame []byte, but exception) {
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
