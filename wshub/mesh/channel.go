package mesh

import (
	"iter"
	"sync/atomic"

	"pogod/wshub"
)

// app is an application of the hub.
type app struct {
	*wshub.LiveApp
	mesh *Mesh
	seed uint64 // of the hashes of its channels
}

// channel is a channel of the hub with the mesh's part of it. The node is either the home (home.go) or has a copy
// (follow.go). The channel's lock guards all of it, and is taken before those of facts and peers.
type channel struct {
	wshub.Channel
	app  *app
	hash uint64

	following

	// Of the home, and of a node that may become it.
	home        bool
	inherited   bool // the former home has handed it over
	dropped     bool // there were more events than could be held
	held        []publication
	heldFrom    []*atomic.Uint32 // the nodes (see publication.turns) whose events are held even at the home
	followers   []*follower
	inheritedAt int64 // the hub's time
}

// Open implements wshub.Broker.
func (m *Mesh) Open(of *wshub.LiveApp, name string) (*wshub.Channel, wshub.Part) {
	a := m.apps[of.ID]
	c := &channel{app: a, hash: hashOf(a.seed, name)}
	return &c.Channel, c
}

func partOf(c *wshub.Channel) *channel { return c.Part().(*channel) }

// lock returns the channel locked. The caller must call Release.
func (a *app) lock(name string) *channel { return partOf(a.Acquire(name)) }

func (m *Mesh) allChannels() iter.Seq[*channel] {
	return func(yield func(*channel) bool) {
		for _, c := range m.hub.AllChannels() {
			if !yield(partOf(c)) {
				return
			}
		}
	}
}

// Place makes sure that this node follows the channel's home, or becomes the home.
func (c *channel) Place() {
	if c.home {
		return
	}

	v := c.app.mesh.view.Load()
	home := v.homeOf(c.app, c.hash)

	if c.app.mesh.Disposable {
		if home != c.source {
			c.follow(home)
		}
		return
	}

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
		c.Review() // the channel may have been needed only for its held events
	}
}

func (c *channel) Home() bool    { return c.home }
func (c *channel) Follows() bool { return c.source != nil }

func (c *channel) Needed() bool {
	if len(c.followers)+len(c.held) > 0 || c.inherited || c.dropped {
		return true
	}
	if !c.home {
		return false
	}
	cached, _ := c.Cached()
	return cached != nil // the cached event must move with the home
}

func (c *channel) Clogged() bool {
	home := c.app.mesh.view.Load().homeOf(c.app, c.hash)
	return home != nil && home.clogged()
}

// Sweep drops what has expired, and asks the home to check this node's members.
func (c *channel) Sweep(now int64) {
	c.dropLostFollowers(now)
	c.dropStrays(c.app.mesh.view.Load())
	if c.synced && c.HasMembers() {
		c.toHome(packet{verb: sayDigest, digest: c.digest((*wshub.Member).Here)})
	}
}

func (c *channel) Forget() {
	if !c.home {
		c.SetCached(nil, 0) // nobody would keep it up to date
	}
	c.unfollow()
	c.home = false
}

// TellMiss is false on a node that cannot tell the home.
func (c *channel) TellMiss() bool {
	return c.source != nil && c.source.offer(c.address(&packet{verb: sayMiss}))
}

func (c *channel) missed() publication { return publication{Event: c.Missed()} }

// packetsAfter returns the result of After as packets, for another node.
func (c *channel) packetsAfter(serial uint64) (events []packet) {
	now := c.app.mesh.hub.Time()
	for _, e := range c.After(serial) {
		at := wshub.Position{Serial: e.Serial}
		events = append(events, packet{Position: at, body: e.Frame, except: e.Except, age: uint64(now - e.At)})
	}
	return events
}

// merge adds the events of a snapshot that the history lacks.
func (c *channel) merge(packets []packet) {
	now, events := c.app.mesh.hub.Time(), make([]wshub.PastEvent, len(packets))
	for i, k := range packets {
		events[i] = wshub.PastEvent{Frame: k.body, Serial: k.Serial, Except: k.except, At: now - int64(k.age)}
	}
	c.Merge(events)
}
