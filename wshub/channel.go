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
	// sweepEvery is how often all channels are looked at, for what ends by time.
	sweepEvery = 4 * time.Second
)

// channel is what this node has of a channel: its home (home.go), or a copy of that (follow.go). Its lock
// comes before those of shards, sockets and peers. No two channels are locked at once.
type channel struct {
	app  *app
	name string
	kind kind
	hash uint64
	refs int           // how many need it to stay in app.channels
	on   atomic.Uint64 // bit i: shard i has subscribers. Changes under mu

	mu sync.Mutex // guards the rest, and the order in which shards get frames

	// The same on all nodes.
	position // where the home is
	history  history
	members  map[string]*member // by user id

	// Of this node's sockets.
	handed      uint64 // how many frames the shards were given: events, and news of members and counts
	subscribers int
	signedIn    int                         // as the user whom one of the hub's own channels is about
	waiting     map[*subscription]*recovery // subscribers that have no answer yet
	delivered   uint64                      // the serial of the last event that the shards were given
	furthest    uint64                      // the highest subscription.serial
	recoverable bool                        // a client has asked for recovery
	kept        bool                        // the channel has one of its refs itself

	following

	// Of the home, and of a node that may become it.
	home      bool
	inherited bool // the former home has handed it over
	dropped   bool // there were more events than could be held
	held      []publication
	heldFrom  []*atomic.Uint32 // the publishers, by their turns, whose events are held although this is the home
	followers []*follower
	keptUntil int64 // the hub's time, while it is kept only for clients that may come back; else 0

	inheritedAt   int64 // the hub's time
	reportedTotal int   // of subscribers, by a webhook
}

// internal reports whether this is one of the hub's own channels, which no client can name.
func (c *channel) internal() bool { return c.kind == nameless }

// public reports whether a subscription needs no signature, so that anybody can make up such channels.
func (c *channel) public() bool { return c.kind&(private|personal) == 0 }

// review follows every change: it forgets a channel that nobody needs, and finds a home for one that
// somebody does. The caller holds mu.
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
	mine := home == nil && v.settled

	// An event that was sent by the former view need not wait. It is handed over with the rest, if the channel moves.
	sentByFormer := len(c.held) > 0 && (home != nil || !c.held[0].rerouted)
	if sentByFormer && v.former != nil && v.former.homeOf(c.app, c.hash) == nil {
		home, mine = nil, true
	}

	if home != c.source {
		c.follow(home)
	}
	if mine {
		c.claim()
		c.review() // it may have been needed for held events alone
	}
}

func (c *channel) inUse() bool {
	h := c.app.hub
	return c.subscribers+c.signedIn+len(c.followers)+len(c.held) > 0 || c.inherited || c.dropped ||
		c.home && h.clustered() && h.cache.last(c) != nil // which is to move with its home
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

// forget makes the channel as good as new: somebody may have entered it just now.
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

// sweep ends what has had its time, and has the home check this node's members.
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
