package wshub

import (
	"strconv"
	"sync"
)

// counts holds the channels whose number of subscribers has changed. The next tick sends each number once, however
// many changes there were.
type counts struct {
	mu      sync.Mutex
	changed map[*Channel]struct{}
}

// note notes that subscribers came or went.
func (c *counts) note(ch *Channel) {
	if !ch.app.SubscriptionCount && !ch.app.reports(hookCount) || ch.kind&presence != 0 || ch.Internal() {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.changed == nil {
		c.changed = map[*Channel]struct{}{}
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
		ch.part.TellCount()
		ch.mu.Unlock()
	}
}

// addSubscribers counts subscribers on this node. The caller holds the channel's lock, as for the rest of
// this file.
func (c *Channel) addSubscribers(n int) {
	was := c.subscribers > 0
	c.subscribers += n
	if was != (c.subscribers > 0) && !c.Internal() {
		c.app.hub.channels.Add(int64(n))
		c.part.TellOwnCount()
	}
	c.part.Recount()
}

// TellTotal tells the subscribers how many they are, if the application asks for that.
func (c *Channel) TellTotal(total int) {
	if c.app.SubscriptionCount {
		data := `{"subscription_count":` + strconv.Itoa(total) + `}`
		c.toShards(appendEvent(nil, "pusher_internal:subscription_count", c.name, data), exception{})
	}
}

// ReportTotal reports the number of subscribers by webhook, if it has changed.
func (c *Channel) ReportTotal(total int) {
	if total > 0 && total != c.reportedTotal {
		c.app.hub.hooks.report(c.app, hookEvent{Name: hookCount, Channel: c.name, Count: total})
	}
	c.reportedTotal = total
}
