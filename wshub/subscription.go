package wshub

import (
	"maps"
	"slices"
)

// subscription is a socket's place among the subscribers of a channel.
type subscription struct {
	conn     *conn
	channel  *Channel
	after    uint64 // channel.handed when it was answered: it gets only later frames
	serial   uint64 // its client's position then: it gets only later events
	at       int    // in the roster's list; the shard's lock guards it
	left     bool   // conn.mu guards it
	recovers bool
	charged  int32   // bytes, for its member
	member   *Member // nil except on a presence channel
}

// subscription returns the socket's subscription to a channel, or nil.
func (c *conn) subscription(name string) *subscription {
	for _, sub := range c.channels {
		if sub.channel.name == name {
			return sub
		}
	}
	return nil
}

// subscribeTo subscribes the socket to a channel. m is its member on a presence channel, else nil. Subscribing twice
// is not an error. The client gets its answer as soon as the home knows about this node. If a limit is reached,
// refused says which.
func (c *conn) subscribeTo(name string, m *Member, from *recoverData) (refused string) {
	h := c.shard.hub
	ch := c.app.Acquire(name)
	defer ch.Release()
	if sub := c.subscription(name); sub != nil {
		if _, waits := ch.waiting[sub]; !waits {
			c.write(ch.greeting())
		}
		return ""
	}

	switch {
	case !ch.kept && ch.part.Clogged():
		c.reached(limitPendingSockets)
		c.close(closeOverfull, "too many subscriptions wait for another node")
		return ""
	case m != nil && c.visitor.over(h.cfg.MaxVisitorBytes):
		c.reached(limitVisitorBytes)
		return "too much is kept for the sockets of this address"
	case m != nil && ch.members[m.id] == nil && len(ch.members) >= c.app.MaxMembers:
		c.app.Reached(limitMembers, name)
		return "the channel has as many members as it may have"
	case len(c.channels) >= maxChannels:
		c.reached(limitSocketChannels)
		return "too many channels on this socket, or on those of its address"
	case !h.hasRoom(0, 1):
		c.reached(limitMemory)
		c.close(closeOverfull, "the server has no memory for more subscriptions") // no client repeats a refused one
		return ""
	case !c.visitor.subscribes(1, h.cfg.MaxVisitorSubscriptions):
		c.reached(limitVisitorSubscriptions)
		return "too many channels on this socket, or on those of its address"
	}

	var r *recovery
	if from != nil {
		r = ch.newRecovery(from)
		if !ch.Recoverable {
			ch.Recoverable = true
			ch.part.TellOwnCount()
		}
	}

	sub := &subscription{conn: c, channel: ch, recovers: r != nil}
	c.channels = append(c.channels, sub)
	ch.addSubscribers(1)
	h.subscriptions.Add(1)
	if m != nil {
		sub.member = ch.addSockets(m.id, m.info, 1)
		sub.charged = int32(sub.member.size())
		c.charge(int(sub.charged))
	}

	ch.Review()
	if !ch.admit(sub, r) {
		if ch.waiting == nil {
			ch.waiting = map[*subscription]*recovery{}
		}
		ch.waiting[sub] = r
	}
	return ""
}

// admit answers a subscription, which gets all frames from now on. It returns false if the subscription must wait for
// the home. The caller holds the channel's lock, so no event overtakes the answer, and no later event is missed.
func (c *Channel) admit(sub *subscription, r *recovery) bool {
	if c.Epoch == 0 {
		return false
	}
	h, socket := c.app.hub, sub.conn
	ahead := c.fromAhead(r)
	from, recovered := c.resume(r)
	sub.after, sub.serial, c.furthest = c.handed, from, max(c.furthest, from)
	socket.shard.join(sub)

	switch {
	case r == nil:
		socket.write(h.cache.appendLast(c.greeting(), c))
	case ahead:
		socket.close(closeOverfull, "the clock of this node is behind that of your last one: come back later")
	case r.validPass && (h.freeBytes() < 0 || socket.visitor.over(h.cfg.MaxVisitorBytes)):
		socket.reachedBudget()
		socket.close(closeOverfull, "no room for missed events: come back later")
	default:
		socket.write(c.replay(r, from, recovered))
	}
	return true
}

// tellSkipped tells a client that uses recovery the serial of an event that excluded it.
func (s *subscription) tellSkipped(serial uint64) {
	s.conn.mu.Lock()
	left := s.left
	s.conn.mu.Unlock()
	if s.recovers && serial > s.serial && !left {
		s.conn.write(s.channel.skipped(serial))
	}
}

// AdmitWaiting answers the subscriptions that have waited for the channel to get an epoch.
func (c *Channel) AdmitWaiting() {
	maps.DeleteFunc(c.waiting, c.admit)
	if len(c.waiting) == 0 {
		c.waiting = nil
	}
}

// greeting returns the frames that confirm a subscription. The caller holds the channel's lock.
func (c *Channel) greeting() (frames []byte) {
	const succeeded = "pusher_internal:subscription_succeeded"
	switch {
	case c.Internal():
		for _, m := range c.members {
			frames = c.memberFrame(m)
		}
		return frames
	case c.kind&presence != 0:
		return appendEvent(nil, succeeded, c.name, string(c.listing()))
	default:
		return appendEvent(nil, succeeded, c.name, "{}")
	}
}

func (c *conn) unsubscribe(name string) {
	if sub := c.subscription(name); sub != nil && !sub.channel.Internal() {
		i := slices.Index(c.channels, sub)
		c.channels = slices.Delete(c.channels, i, i+1)
		sub.end()
	}
}

// end removes a subscription. The socket's reader calls it, once.
func (s *subscription) end() {
	ch := s.channel
	ch.mu.Lock()
	defer ch.mu.Unlock()

	if _, waits := ch.waiting[s]; waits {
		delete(ch.waiting, s)
	} else {
		s.conn.shard.leave(s)
	}

	if s.member != nil {
		s.conn.charge(-int(s.charged))
		ch.addSockets(s.member.id, nil, -1)
	}
	ch.addSubscribers(-1)
	ch.app.hub.subscriptions.Add(-1)
	s.conn.visitor.subscribes(-1, 0)
	ch.Review()
}
