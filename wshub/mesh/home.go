package mesh

import (
	"bytes"
	"slices"
	"sync/atomic"
	"time"

	"pogod/wshub"
)

// A channel at its home. The caller of each method here holds the channel's lock, unless it says otherwise.

// followerGrace is how long the members of a lost node stay. The node may come back, or its clients may reconnect to
// another node.
const followerGrace = 6 * time.Second

// publication is an event on its way to its serial.
type publication struct {
	wshub.Event
	rerouted bool // earlier events of its publisher may still be on their way to another home

	from        *peer          // the connection that brought it; nil: it was published here
	turns       *atomic.Uint32 // its node's peer.turns or mesh.turns, so it identifies the node too; may be nil
	turnsAtHold uint32         // the value of turns when the event was put on hold
}

// overtaken reports whether the publisher of a held event may have sent later events to another home.
func (e publication) overtaken() bool { return e.turns != nil && e.turns.Load() != e.turnsAtHold }

// follower is another node that has subscribers.
type follower struct {
	peer           *peer
	ticket         uint64
	wshub.Position      // of the last event that it was sent
	behind         bool // it gets nothing until it gets a snapshot
	subscribers    int
	members        map[string]bool // the users that have sockets on that node
	rescued        []packet        // its history from a lost home, kept until claim; the follower's budget bounds it
}

func (f *follower) has(m *wshub.Member) bool { return f.members[m.ID()] }

// accept numbers or holds an event that was published here or on another node. It keeps no reference to the frame.
func (c *channel) accept(e publication) {
	switch {
	case !c.home || slices.Contains(c.heldFrom, e.turns):
		c.hold(e)
	case e.rerouted && !c.app.mesh.view.Load().settled:
		c.heldFrom = append(c.heldFrom, e.turns)
		c.hold(e)
	default:
		c.number(e)
	}
}

// number makes an event the channel's next one, on all nodes.
func (c *channel) number(e publication) {
	if e.Payload != nil && !c.Wanted() { // most channels of a wide broadcast
		return
	}

	before, to := c.Serial, c.Position
	if e.Origin == wshub.FromHub {
		to.Epoch = wshub.NewEpoch()
	} else {
		to.Serial = c.NextSerial()
	}

	// A pause may begin at any moment. So only a check after the serial was taken shows that it is not too late.
	if e.from != nil && e.from.gone() {
		c.number(c.missed())
		return
	}

	c.Deliver(e.Event, to)
	if len(c.followers) > 0 {
		c.toFollowers(&packet{
			verb: sayEvent, Position: to, before: before, origin: e.Origin, except: e.Except,
			body: e.Frame, payload: e.Payload,
		})
	}
}

// toFollowers sends a packet to the followers that are not behind. A follower whose connection is full falls behind.
func (c *channel) toFollowers(k *packet) {
	c.address(k)
	for _, f := range c.followers {
		switch {
		case f.behind:
		case f.peer.offer(k):
			f.Position = c.Position
		default:
			c.app.mesh.drops.Add(1)
			f.behind = true
			f.peer.owe(c)
		}
	}
}

func (c *channel) address(k *packet) *packet {
	k.app, k.channel = c.app.ID, c.Name()
	return k
}

// claim makes this node the home. If no former home has handed the channel over, a new epoch begins.
func (c *channel) claim() {
	if !c.inherited {
		c.TellGap(wshub.NewEpoch())
		for _, f := range c.followers {
			c.merge(f.rescued)
		}
		c.Serial = c.NextSerial()
	}
	c.setListed(nil) // the followers have said who is there
	c.home, c.inherited = true, false
	c.AdmitWaiting()
	c.Recount()
	c.app.mesh.ledger.noteAll(c)

	// Followers must learn a new epoch before they get its first event.
	held := c.takeHeld()
	for _, f := range c.followers {
		f.rescued = nil
		if len(held) > 0 && !f.peer.full() {
			c.sendSnapshot(f, f.peer.send)
		} else {
			f.peer.owe(c)
		}
	}
	for _, e := range held {
		c.number(e)
	}
}

// move hands the channel over if the view has another home for it. It takes the lock itself, and reports whether held
// events were released.
func (c *channel) move(v *view) (released bool) {
	c.Lock()
	defer c.Unlock()
	if v != c.app.mesh.view.Load() {
		return false // moveChannels comes again, and first tells the doubts that the newer view has brought
	}
	held := len(c.held)

	if home := v.homeOf(c.app, c.hash); c.home && home != nil && v.agreed {
		home.send(c.snapshot(sayHandOver, wshub.Position{}))
		c.home = false
		for _, m := range c.Members() {
			m.Listed = true // until the new home says who is there
		}
		c.dismissFollowers()
	}

	if c.home && v.settled {
		for _, f := range c.followers {
			if c.hadAnotherHome(f) {
				f.peer.owe(c)
			}
		}
		for _, e := range c.takeHeld() {
			c.number(e)
		}
	}
	c.dropStrays(v)
	c.Review()

	if c.owesFollow { // the writer would say it after status.Done, when the new home has dropped this node's members
		c.sendFollow()
	}
	return len(c.held) < held
}

// inherit takes the channel from its former home, epoch and all, if no event can have passed it by.
func (c *channel) inherit(k *packet) {
	m := c.app.mesh
	v := m.view.Load()
	switch home := v.homeOf(c.app, c.hash); {
	case c.home || c.inherited:
		c.unite(k)
		return
	case home != nil && !v.self: // this node has begun to leave meanwhile
		home.send(k)
	case !v.settled && home == nil:
		c.restore(k)
		c.inheritedAt = c.app.mesh.hub.Time()
		c.inherited, c.Recoverable = true, c.Recoverable || k.recoverable
	}

	if m.doubted.Load() { // while the channel was on its way, neither home could tell it
		c.accept(c.missed())
	}
}

// unite merges the events of a second home, which the channel had during a partition.
func (c *channel) unite(k *packet) {
	c.TellGap(wshub.NewEpoch())
	c.merge(k.events)
	c.Serial, c.Recoverable = c.Latest(), c.Recoverable || k.recoverable

	for _, f := range c.followers {
		f.behind = true
		f.peer.owe(c)
	}
}

// dropStrays drops the followers and held events that came here for a move that did not happen. It does not forward
// the events, because later events of their publishers may have reached the home already.
func (c *channel) dropStrays(v *view) {
	home := v.homeOf(c.app, c.hash)
	if c.home || home == nil || !v.settled {
		return
	}

	c.dismissFollowers()
	c.giveUpHeld(home)
}

// giveUpHeld drops the held events, and makes the home send pusher:missed.
func (c *channel) giveUpHeld(home *peer) {
	if len(c.takeHeld()) > 0 {
		home.send(c.address(&packet{verb: sayPublish, origin: wshub.FromHub, body: c.missed().Frame}))
	}
}

func (c *channel) dismissFollowers() {
	for len(c.followers) > 0 {
		c.followers[0].peer.send(c.address(&packet{verb: sayAgain}))
		c.removeFollower(c.followers[0])
	}
}

// fromFollower handles a packet that another node sent to the home. This node may not be the home yet.
func (c *channel) fromFollower(p *peer, k *packet) {
	f := c.follower(p.node)
	switch {
	case k.verb == sayPublish:
		c.accept(publication{
			Event: k.event(), rerouted: k.rerouted, from: p, turns: &p.turns,
		})
	case k.verb == sayHandOver:
		c.inherit(k)
	case k.verb == sayMiss:
		c.ReportMiss()
	case k.verb == sayFollow:
		c.addFollower(p, k)
	case k.verb == sayDigest && (f == nil || k.digest != c.digest(f.has)):
		p.offer(c.address(&packet{verb: sayAgain}))
	case f == nil:
	case k.verb == sayCount:
		c.setCount(f, k)
	case k.verb == sayOwn:
		c.setMemberOf(f, k.user, k.body, k.present)
	case k.verb == sayUnfollow:
		c.removeFollower(f)
	}
}

func (c *channel) follower(node string) *follower {
	for _, f := range c.followers {
		if f.peer.node == node {
			return f
		}
	}
	return nil
}

// addFollower handles a sayFollow. The packet replaces everything that the channel knew about that node.
func (c *channel) addFollower(p *peer, k *packet) {
	f := c.follower(p.node)
	if f == nil {
		f = &follower{}
		c.followers = append(c.followers, f)
	}
	if c.home && (!f.behind || f.peer != p) {
		p.owe(c)
	}
	if !c.home {
		f.rescued = k.events
		for i, e := range f.rescued {
			f.rescued[i].body = bytes.Clone(e.body)
		}
	}

	f.peer, f.ticket, f.Position, f.behind = p, k.ticket, k.Position, true
	c.setCount(f, k)
	c.setMembersOf(f, k.members)
}

func (c *channel) setCount(f *follower, k *packet) {
	f.subscribers, c.Recoverable = int(k.subscribers), c.Recoverable || k.recoverable
	c.Recount()
}

func (c *channel) removeFollower(f *follower) {
	c.followers = slices.DeleteFunc(c.followers, func(other *follower) bool { return other == f })
	c.setMembersOf(f, nil)
	c.Recount()

	if owesFollow := c.source == f.peer && c.owesFollow; !owesFollow {
		f.peer.oweNothing(c)
	}
}

// dropLostFollowers removes the followers whose connection ended at least followerGrace ago.
func (c *channel) dropLostFollowers(now int64) {
	for i := len(c.followers) - 1; i >= 0; i-- {
		if lost := c.followers[i].peer.lostAt.Load(); lost != 0 && now-lost >= int64(followerGrace) {
			c.removeFollower(c.followers[i])
		}
	}
}

// catchUp sends a peer what the channel owes it. The peer's writer calls it, without the lock.
func (c *channel) catchUp(p *peer) {
	c.Lock()
	defer c.Unlock()
	if f := c.follower(p.node); c.home && f != nil && f.peer == p && f.behind {
		if !c.hadAnotherHome(f) || c.app.mesh.view.Load().settled {
			c.sendSnapshot(f, p.pay)
		}
	}
	if c.source == p && c.owesFollow {
		c.sendFollow()
	}
}

// hadAnotherHome reports whether a follower may know members whose nodes do not follow this home yet. Its
// snapshot waits until the view is settled, or they would seem to leave.
func (c *channel) hadAnotherHome(f *follower) bool { return f.Epoch != 0 && f.Epoch != c.Epoch }

func (c *channel) sendSnapshot(f *follower, send func(*packet)) {
	k := c.snapshot(saySnapshot, f.Position)
	k.ticket = f.ticket
	send(k)
	f.Position, f.behind = c.Position, false
	c.NoteCount() // it may have missed the last total
}

// snapshot returns the whole state of the channel, without the events that the receiver already has.
func (c *channel) snapshot(verb verb, has wshub.Position) *packet {
	now := c.app.mesh.hub.Time()
	k := c.address(&packet{
		verb: verb, Position: c.Position, before: c.Floor(), reached: c.Latest(), recoverable: c.Recoverable,
	})

	if has.Epoch != c.Epoch {
		has.Serial = 0
	}
	k.events = c.packetsAfter(has.Serial)

	for _, m := range c.Members() {
		k.members = append(k.members, packet{user: m.ID(), body: m.Info()})
	}
	if frame, at := c.Cached(); frame != nil {
		k.body, k.age = frame, uint64(now-at)
	}
	return k
}
