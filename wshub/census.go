package wshub

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"
)

// The HTTP API answers for the cluster: each node counts its own sockets, and the one that was asked adds up.

// Question is what each node is asked.
type Question struct {
	Channels  []string `json:",omitempty"`
	Prefix    *string  `json:",omitempty"` // all channels with subscribers whose names have this prefix
	Users     bool     `json:",omitempty"` // with their members
	Cache     bool     `json:",omitempty"` // with their last events
	Terminate string   `json:",omitempty"` // a user whose sockets are to be closed

	// With Prefix, for a Survey.
	Largest int    `json:",omitempty"` // only so many channels, those with the most subscribers
	Match   string `json:",omitempty"` // of those whose names in lower case contain this
}

// Census is the answer of one node, or of all.
type Census struct {
	Connections int64                    `json:"Connections"`
	Channels    map[string]channelCensus `json:"Channels"`
	Unanswered  []string                 `json:"-"` // names of nodes

	// Only for a question with Largest.
	Matching int      `json:",omitempty"` // how many channels match on one node
	Sample   []uint64 `json:",omitempty"` // the lowest hashes of their names
	spread   bool     // other nodes have channels too
}

type channelCensus struct {
	Subscribers int        `json:"s,omitempty"`
	Users       []string   `json:"u,omitempty"` // sorted
	Cache       *cacheInfo `json:"c,omitempty"`
}

type cacheInfo struct {
	Data string `json:"data"`
	TTL  int    `json:"ttl"` // seconds
}

// ask asks all nodes.
func (a *LiveApp) ask(q Question) Census { return a.hub.broker.Ask(a, q) }

// Add adds the answer of another node.
func (c *Census) Add(other Census) {
	c.Connections += other.Connections
	c.Sample, c.spread = append(c.Sample, other.Sample...), c.spread || len(other.Channels) > 0
	for name, theirs := range other.Channels {
		sum := c.Channels[name]
		sum.Subscribers += theirs.Subscribers
		sum.Users = append(sum.Users, theirs.Users...)
		slices.Sort(sum.Users)
		sum.Users = slices.Compact(sum.Users)
		sum.Cache = cmp.Or(sum.Cache, theirs.Cache)
		c.Channels[name] = sum
	}
}

// OwnCensus is the answer of this node.
func (a *LiveApp) OwnCensus(q Question) Census {
	if q.Terminate != "" {
		a.hub.terminate(a, q.Terminate)
	}

	own := Census{Connections: a.connections.Load(), Channels: map[string]channelCensus{}}
	for _, name := range q.Channels {
		c := a.enter(name)
		own.Channels[name] = c.census(q)
		c.leave()
	}
	if q.Prefix == nil {
		return own
	}
	if q.Largest > 0 {
		a.ownLargest(q, &own)
		return own
	}

	for _, c := range a.appendChannels(nil) {
		if c.Internal() || !strings.HasPrefix(c.name, *q.Prefix) {
			continue
		}
		if one := c.census(q); one.Subscribers > 0 || one.Cache != nil {
			own.Channels[c.name] = one
		}
	}
	return own
}

func (c *Channel) census(q Question) channelCensus {
	c.mu.Lock()
	defer c.mu.Unlock()

	one := channelCensus{Subscribers: c.subscribers}
	for id, m := range c.members {
		if q.Users && m.Here() {
			one.Users = append(one.Users, id)
		}
	}
	slices.Sort(one.Users)

	cache := &c.app.hub.cache
	if last := cache.last(c); q.Cache && last != nil && !c.part.Follows() { // the home has the newest
		one.Cache = &cacheInfo{TTL: int(cache.ttl(last) / time.Second)}
		_ = json.Unmarshal(payload(last.frame), one.Cache) // takes its "data"
	}
	return one
}
