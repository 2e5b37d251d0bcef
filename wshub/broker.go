package wshub

import "time"

// Broker gives the events of each channel one order, and knows who is subscribed beyond this node's sockets. A single
// node is its own broker (alone.go). Package mesh is the broker of a cluster.
type Broker interface {
	// Start is called once, by New, before any other method.
	Start(*Hub)
	// Open allocates a channel, which the hub fills in, together with the broker's part of it. It must not block.
	Open(a *LiveApp, name string) (*Channel, Part)
	// Publish takes all posts or, with an error, none. It calls Posts.Address and Hub.Reserve, and then Target.Arrive
	// for each target on this node. It does not wait: after a Shortage, the hub calls it again.
	Publish(*Posts) error
	// Ask adds up LiveApp.OwnCensus of all nodes.
	Ask(*LiveApp, Question) Census
	// LacksPeer reports whether there is a node that this one does not reach. It takes no lock.
	LacksPeer() bool
	// Status returns Peers, Drops, and the broker's share of Pending. It takes no lock.
	Status() Status

	// EndDue reports the ends of facts that have waited long enough. now is Config.Clock.Boot.
	EndDue(now time.Duration)
	// Retire says that the hub takes no new sockets. It may be called again.
	Retire()
	// Flush follows when Drain has closed the sockets. The last hub to leave ends all facts.
	Flush()
	// Close follows when no socket is left.
	Close()
}

// Part is a broker's part of one channel. The hub holds the channel's lock when it calls a method.
type Part interface {
	Order
	Membership
}

// Order knows which node numbers the events of a channel: its home.
type Order interface {
	// Place runs after each change of a channel that is kept. It finds the home, and sees to it that the channel gets
	// an epoch. Subscriptions wait until then: see Channel.AdmitWaiting.
	Place()
	// Home reports whether this node is the home, and Follows whether another node is known to be.
	Home() bool
	Follows() bool
	// Needed reports whether the channel must be kept although it has no socket here.
	Needed() bool
	// Clogged reports whether so many channels wait for the home that this one should not begin to.
	Clogged() bool
	// Sweep drops what has expired. now is the hub's time.
	Sweep(now int64)
	// Forget resets the part, because the channel is no longer kept. It may be used again.
	Forget()
}

// Membership is told who comes and goes.
type Membership interface {
	// TellOwnCount says that the first subscriber here has come, the last has gone, or recovery has begun.
	TellOwnCount()
	// Recount says that the number of subscribers has changed. It calls Channel.NoteCount, and so the next tick calls
	// TellCount, which passes the total to Channel.TellTotal and Channel.ReportTotal.
	Recount()
	TellCount()
	// TellOwnMember says that a member's first socket here has come, or its last has gone.
	TellOwnMember(m *Member, info []byte)
	// TellMember says that a member has joined or left the channel.
	TellMember(m *Member, info []byte)
	// TellMiss passes a miss of the cache on to the home. If it returns false, this node reports the miss.
	TellMiss() bool
}

// What a broker reads of its hub.

// Config returns the hub's configuration, with the defaults.
func (h *Hub) Config() Config { return h.cfg }

// Apps returns the applications by their ids. Nobody changes the map.
func (h *Hub) Apps() map[string]*LiveApp { return h.apps }

// Time returns "the hub's time": Config.Clock.Boot at the last tick, in nanoseconds.
func (h *Hub) Time() int64 { return h.time.Load() }

// Serials returns the clock that gives serials.
func (h *Hub) Serials() *SerialClock { return h.serials }

// Closed reports whether Close has begun.
func (h *Hub) Closed() bool { return h.closed.Load() }

// Mark returns a signature that shows whether two secrets are the same.
func (a *LiveApp) Mark() string { return a.mac("mark") }

// Part returns what Broker.Open has made for the channel.
func (c *Channel) Part() Part { return c.part }

// Name returns the channel's name.
func (c *Channel) Name() string { return c.name }

// HasMembers reports whether the channel is of a kind that has members.
func (c *Channel) HasMembers() bool { return c.kind&presence != 0 || c.Internal() }

// Lock takes the channel's lock, which guards its Part too. The methods below need it.
func (c *Channel) Lock() { c.mu.Lock() }

// Unlock undoes Lock.
func (c *Channel) Unlock() { c.mu.Unlock() }

// Subscribers returns the number of subscribers on this node.
func (c *Channel) Subscribers() int { return c.subscribers }

// Members returns the members by their ids. Only ChangeMember adds and removes one.
func (c *Channel) Members() map[string]*Member { return c.members }

// NoteCount makes the next tick call Membership.TellCount, if the application asks for counts.
func (c *Channel) NoteCount() { c.app.hub.counts.note(c) }
