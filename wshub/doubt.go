package wshub

import "sync/atomic"

// An event that is lost on its way to the home has no serial yet, so no gap shows. Its node tells the
// homes instead which channels it has published to at the time, and they tell the subscribers.

// buckets is how many groups of channels are told apart. A channel may be told of another's loss.
const buckets = 1 << 16

// traffic is, for each bucket, the last round in which something was published to it.
type traffic [buckets]atomic.Uint32

func (t *traffic) note(hash uint64, round uint32) { t[hash%buckets].Store(round) }

// since returns the channels that were published to in this round or later. Round 0 gives all channels.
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

func (s channelSet) has(hash uint64) bool { return s[hash%buckets/8]&(1<<(hash%8)) != 0 }

// doubt tells the subscribers of those channels of a set that are at home here.
func (h *Hub) doubt(set channelSet) {
	for _, c := range h.allChannels() {
		if !set.has(c.hash) {
			continue
		}
		c.mu.Lock()
		if c.home || c.inherited {
			c.accept(c.missed())
		}
		c.mu.Unlock()
	}
}

// missed is the event that says that others may be missing before it.
func (c *channel) missed() publication {
	return publication{origin: fromHub, frame: appendEvent(nil, "pusher:missed", c.name, "{}")}
}
