package wshub

import (
	"cmp"
	"sync/atomic"
	"time"
)

// An event that is lost on its way to the home has no serial yet, so no gap shows. Its node tells the
// homes instead which channels it has published to at the time, and they tell the subscribers.

// buckets is how many groups of channels are told apart. A channel may be told of another's loss.
const buckets = 1 << 16

// traffic is, for each bucket, the last round in which something was published to it.
type traffic [buckets]atomic.Uint32

func (t *traffic) note(hash uint64, round uint32) { t[hash%buckets].Store(round) }

// since returns the channels that were published to in this round or later.
func (t *traffic) since(round uint32) channelSet {
	set := make(channelSet, buckets/8)
	for i := range t {
		if t[i].Load() >= round {
			set[i/8] |= 1 << (i % 8)
		}
	}
	return set
}

// channelSet has a bit for each bucket.
type channelSet []byte

// everyChannel is the one set without bytes.
var everyChannel channelSet

func (s channelSet) has(hash uint64) bool {
	return len(s) == 0 || s[hash%buckets/8]&(1<<(hash%8)) != 0
}

// The caller of the next five methods holds mu.

// unconfirmed is the first round whose events a node has not confirmed.
func (m *mesh) unconfirmed(node string) uint32 { return max(m.confirmed[node], 1) }

// setStatus takes a peer's status. The first one says whether the two have served apart.
func (m *mesh) setStatus(p *peer, s status) {
	if p.status.Homes == nil && s.Eligible && m.serving {
		m.noteApart(p.node)
		m.died = m.died || p.isNew // neither knows who has ended on the other side
	}
	if turnsFrom(m.Node, p.status.Homes, s.Homes) {
		p.turns.Add(1)
	}
	p.status = s
}

// noteApart notes since when this node has published without another. The channels of that one may have moved,
// or be about to, so all homes are told, and only when the view is settled.
func (m *mesh) noteApart(node string) {
	m.apartFrom = min(cmp.Or(m.apartFrom, m.round), m.unconfirmed(node))
}

// confirm takes a pong, which also says that the peer has all its channels.
func (m *mesh) confirm(p *peer, round uint32) {
	m.confirmed[p.node] = round
	if m.apartFrom != 0 && m.view.Load().settled {
		apart := time.Duration(m.round-m.apartFrom+1) * roundEvery
		m.spreadDoubt(packet{body: m.published.since(m.apartFrom), age: uint64(apart)})
		m.apartFrom = 0
	}
}

// spreadDoubt tells all homes, this one too, of the channelSet in the body.
func (m *mesh) spreadDoubt(k packet) {
	k.verb = sayDoubt
	m.doubts = append(m.doubts, k)
	for _, p := range m.peers {
		p.send(&k)
	}
}

// receiveDoubt takes a sayDoubt, and passes it on to the node that its sender has lost.
func (m *mesh) receiveDoubt(p *peer, k *packet) {
	if len(k.body) == len(everyChannel) {
		m.change(m.absencesTold)
	}
	if forAllHomes := len(k.body) == len(everyChannel) || k.age > 0; forAllHomes {
		m.change(func() { m.doubted.Store(true) }) // it may have overtaken a hand-over: see inherit
	}
	m.doubt(k, p.metAt)

	for _, other := range m.view.Load().peers {
		if other.node == k.node {
			other.send(&packet{verb: sayDoubt, body: k.body})
		}
	}
}

// doubt tells the subscribers of the channels in a sayDoubt that are at home here. Its sender has been
// connected since the round metAt.
//
// One with an age is about a partition of so long. If its sender has reached this node all that time, it has
// sent here all events of the channels whose first choice this node is: those that did not move are spared.
func (m *mesh) doubt(k *packet, metAt uint32) {
	age := time.Duration(k.age)
	allHomes := len(m.view.Load().homes) == int(m.others.Load())
	m.mu.RLock()
	sameSide := age > 0 && time.Duration(m.round-max(metAt, m.ineligibleAt))*roundEvery > age
	m.mu.RUnlock()
	began := m.hub.time.Load() - int64(age+2*time.Second) // the hub's time is coarse

	for _, c := range m.hub.allChannels() {
		if !channelSet(k.body).has(c.hash) {
			continue
		}
		c.mu.Lock()
		stayed := c.home && m.view.Load().homeOf(c.app, c.hash) == nil && c.inheritedAt < began
		if spared := sameSide && allHomes && stayed; !spared && (c.home || c.inherited) {
			c.accept(c.missed())
		}
		c.mu.Unlock()
	}
}

// missed is the event that says that others may be missing before it.
func (c *channel) missed() publication {
	return publication{origin: fromHub, frame: appendEvent(nil, "pusher:missed", c.name, "{}")}
}
