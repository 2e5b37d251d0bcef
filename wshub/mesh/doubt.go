package mesh

import (
	"cmp"
	"sync/atomic"
	"time"
)

// An event that is lost on its way to the home has no serial yet, so it leaves no gap. Instead, its node tells the
// homes which channels it published to at that time. Those channels are "in doubt": their subscribers get
// pusher:missed.
//
// When a connection ends, these are the channels that the node published to over it since the last pong. When one
// begins, they are all that it published to while the two were apart. Channels may have moved meanwhile, so after a
// partition the node tells all homes once more, when the view is settled.
//
// Such a doubt can overtake a hand-over, since its sender hears status.Done over another connection. It then finds the
// channel at neither home. So a node that gets one before its own view is settled tells all channels that it inherits
// until then.

// buckets is the number of groups that channels are hashed into. A doubt affects all channels of a group.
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

// everyChannel is the set of all channels. It is the only set without bytes.
var everyChannel channelSet

func (s channelSet) has(hash uint64) bool {
	return len(s) == 0 || s[hash%buckets/8]&(1<<(hash%8)) != 0
}

// The caller of the next five methods holds mu.

// unconfirmed returns the first round whose events the node has not confirmed with a pong.
func (m *Mesh) unconfirmed(node string) uint32 { return max(m.lastPong[node], 1) }

// setStatus records a peer's status. Its first status shows whether both nodes were serving while they were apart.
func (m *Mesh) setStatus(p *peer, s status) {
	s.Eligible = s.Eligible && !p.disposable
	if p.status.Homes == nil && s.Eligible && m.serving {
		m.noteApart(p.node)
		m.died = m.died || p.isNew // neither knows which nodes have died on the other side
	}
	if mayLoseChannels(m.Node, p.status.Homes, s.Homes) {
		p.turns.Add(1)
	}
	p.status = s
}

// noteApart records since when this node has published without reaching node. That node's channels may have moved, or
// may be about to. So confirm tells all homes later, when the view is settled.
func (m *Mesh) noteApart(node string) {
	m.apartFrom = min(cmp.Or(m.apartFrom, m.round), m.unconfirmed(node))
}

// confirm handles a pong. A peer sends pongs only while its view is settled, so it has all of its channels.
func (m *Mesh) confirm(p *peer, round uint32) {
	m.lastPong[p.node] = round
	if m.apartFrom != 0 && m.view.Load().settled {
		apart := time.Duration(m.round-m.apartFrom+1) * roundEvery
		m.spreadDoubt(packet{body: m.published.since(m.apartFrom), age: uint64(apart)})
		m.apartFrom = 0
	}
}

// spreadDoubt sends the channelSet in k.body to all homes, including this node.
func (m *Mesh) spreadDoubt(k packet) {
	k.verb = sayDoubt
	m.doubts = append(m.doubts, k)
	for _, p := range m.peers {
		p.send(&k)
	}
}

// receiveDoubt handles a sayDoubt, and forwards it to the node that the sender has lost.
func (m *Mesh) receiveDoubt(p *peer, k *packet) {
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

// doubt sends pusher:missed on the channels of a sayDoubt whose home is this node. The sender has been connected
// since the round metAt.
//
// A sayDoubt with an age is about a partition that lasted so long. If the sender reached this node all that time, it
// sent here all events of the channels that prefer this node as their home. So those channels are spared, unless they
// have moved.
func (m *Mesh) doubt(k *packet, metAt uint32) {
	age := time.Duration(k.age)
	allHomes := len(m.view.Load().homes) == int(m.lasting.Load())
	m.mu.RLock()
	sameSide := age > 0 && time.Duration(m.round-max(metAt, m.ineligibleAt))*roundEvery > age
	m.mu.RUnlock()
	began := m.hub.Time() - int64(age+2*time.Second) // the hub's time is coarse

	for c := range m.allChannels() {
		if !channelSet(k.body).has(c.hash) {
			continue
		}
		c.Lock()
		stayed := c.home && m.view.Load().homeOf(c.app, c.hash) == nil && c.inheritedAt < began
		if spared := sameSide && allHomes && stayed; !spared && (c.home || c.inherited) {
			c.accept(c.missed())
		}
		c.Unlock()
	}
}
