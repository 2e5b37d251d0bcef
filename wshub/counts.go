package wshub

import (
	"strconv"
	"sync"
)

// counts holds the channels whose number of subscribers has changed. The next tick sends each number once, however
// many changes there were.
type counts struct {
	mu      sync.Mutex
	changed map[*channel]struct{}
}

// note notes that subscribers came or went.
func (c *counts) note(ch *channel) {
	if !ch.app.SubscriptionCount && !ch.app.reports(hookCount) || ch.kind&presence != 0 || ch.internal() {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.changed == nil {
		c.changed = map[*channel]struct{}{}
	}
	c.changed[ch] = struct{}{}
}

func (c *counts) tell() {
	c.mu.Lock()
	changed := c.changed
	c.changed = nil
	c.mu.Unlock()

	for ch := range changed {
		ch.mu.Lock()
		ch.tellCount()
		ch.mu.Unlock()
	}
}

// addSubscribers counts subscribers on this node. The caller holds the channel's lock, as for the rest of
// this file.
func (c *channel) addSubscribers(n int) {
	was := c.subscribers > 0
	c.subscribers += n
	if was != (c.subscribers > 0) && !c.internal() {
		c.app.hub.channels.Add(int64(n))
		c.toHome(c.ownCount())
	}
	c.recount()
}

// recount must run after the number of subscribers has changed, here or at a follower.
func (c *channel) recount() {
	c.app.hub.counts.note(c)
	if c.home {
		c.app.hub.hooks.note(c, "", c.total() > 0)
	}
}

// total returns, at the home, the number of subscribers on all nodes. It may lag, except in whether it is 0.
func (c *channel) total() int {
	n := c.subscribers
	for _, f := range c.followers {
		n += f.subscribers
	}
	return n
}

// tellCount sends a follower's count to the home, and the home's total to all.
func (c *channel) tellCount() {
	if !c.home {
		c.toHome(c.ownCount())
		return
	}

	total := c.total()
	if total > 0 {
		c.tellTotal(total)
		c.toFollowers(&packet{verb: sayTotal, subscribers: uint64(total)})
	}
	if total > 0 && total != c.reportedTotal {
		c.app.hub.hooks.report(c.app, hookEvent{Name: hookCount, Channel: c.name, Count: total})
	}
	c.reportedTotal = total
}

func (c *channel) tellTotal(total int) {
	if c.app.SubscriptionCount {
		data := `{"subscription_count":` + strconv.Itoa(total) + `}`
		c.toShards(appendEvent(nil, "pusher_internal:subscription_count", c.name, data), exception{})
	}
}
