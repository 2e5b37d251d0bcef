package mesh

import "pogod/wshub"

// A channel on a node that is not its home: a copy, which the home keeps up to date. The caller of each
// method here holds the channel's lock.

// following is what a copy knows of its home.
type following struct {
	source     *peer  // the home; nil: none, or this node
	ticket     uint64 // of the sayFollow that the source was sent; 0: none yet
	synced     bool   // the snapshot with that ticket has arrived; packets before it were for an earlier copy
	owesFollow bool   // a sayFollow with the whole state will be sent, so single changes are not
	moved      bool   // a former source may still count this node as a follower
	orphan     bool   // the former source was lost, so the new one may lack its events
}

// follow makes a peer the source; nil: no source. It does not tell the former source, which keeps this node's members
// until it hands the channel over.
func (c *channel) follow(source *peer) {
	orphan := c.source != nil && c.source.lostAt.Load() != 0
	c.following = following{source: source, moved: c.moved || c.ticket != 0, orphan: orphan}
	if source == nil {
		return
	}

	if c.inherited { // it moves on before this node has become its home
		source.send(c.snapshot(sayHandOver, wshub.Position{}))
		c.giveUpHeld(source)
		c.inherited = false
	}
	if source.full() {
		c.followAgain()
	} else {
		c.sendFollow()
	}
}

// followAgain makes the source's writer send sayFollow when it has time.
func (c *channel) followAgain() {
	if !c.owesFollow {
		c.owesFollow = true
		c.source.owe(c)
	}
}

// sendFollow tells the source all that this node has of the channel.
func (c *channel) sendFollow() {
	if c.ticket == 0 {
		c.ticket = c.app.mesh.tickets.Add(1)
	}
	k := c.ownCount()
	k.verb, k.ticket, k.Position, k.reached = sayFollow, c.ticket, c.Position, c.Latest()
	if c.orphan && !c.synced {
		k.events = c.packetsAfter(0)
	}
	for _, m := range c.Members() {
		if m.Here() {
			k.members = append(k.members, packet{user: m.ID(), body: m.Info()})
		}
	}

	c.source.send(c.address(&k))
	c.owesFollow = false
}

func (c *channel) ownCount() packet {
	return packet{verb: sayCount, subscribers: uint64(c.Subscribers()), recoverable: c.Recoverable}
}

// toHome sends a change to the source, if the channel has a source.
func (c *channel) toHome(k packet) {
	if c.source != nil && !c.owesFollow && !c.source.offer(c.address(&k)) {
		c.followAgain()
	}
}

func (c *channel) unfollow() {
	switch {
	case c.moved:
		c.app.mesh.view.Load().broadcast(c.address(&packet{verb: sayUnfollow}))
	case c.ticket != 0:
		c.source.send(c.address(&packet{verb: sayUnfollow}))
	}
	c.following = following{}
}

// fromHome handles what the source says.
func (c *channel) fromHome(k *packet) {
	switch {
	case k.verb == sayAgain:
		c.followAgain()
	case k.verb == saySnapshot && k.ticket == c.ticket:
		c.synced = true
		c.restore(k)
	case !c.synced:
	case k.verb == sayEvent && k.before != c.Serial:
		c.synced = false
		c.followAgain()
	case k.verb == sayEvent:
		c.Deliver(k.event(), k.Position)
	case k.verb == sayMember && k.present:
		c.ChangeMember(k.user, k.body, func(m *wshub.Member) { m.List(k.body) })
	case k.verb == sayMember:
		c.ChangeMember(k.user, nil, func(m *wshub.Member) { m.Listed = false })
	case k.verb == sayTotal:
		c.TellTotal(int(k.subscribers))
	}
	c.AdmitWaiting()
}

// restore updates the copy from a snapshot. Subscribers get the events that they lack, or pusher:missed.
func (c *channel) restore(k *packet) {
	if k.Epoch == c.Epoch && k.before > c.Serial {
		c.app.Reached(wshub.LimitHistory, c.Name())
	}
	if k.Epoch != c.Epoch || k.before > c.Serial {
		c.TellGap(k.Epoch)
		c.RaiseFloor(k.before)
	}
	c.merge(k.events)
	c.Serial = k.Serial

	c.setListed(k.members)
	c.SetCached(k.body, c.app.mesh.hub.Time()-int64(k.age))
}
