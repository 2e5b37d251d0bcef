package wshub

import (
	"maps"
	"time"
)

// The webhook cache_miss asks the application to fill a channel. It is asked once, however many clients subscribe.
// A miss is no fact: it has no end, and a second report does no harm. It is remembered apart from the channel, so
// clients that come and go cause no more reports.

// missAgainAfter is how long the application has to fill a channel, before a new subscriber makes the hub ask again.
const missAgainAfter = 10 * time.Second

// noteMiss notes that a subscriber has found the cache empty. The home reports that, for all nodes. A node that cannot
// tell the home reports it itself. The caller holds the channel's lock.
func (c *Channel) noteMiss() {
	if c.app.reports(hookCacheMiss) && !c.part.TellMiss() {
		c.ReportMiss()
	}
}

// ReportMiss reports that the cache is empty, unless the application knows. The caller holds the channel's lock.
func (c *Channel) ReportMiss() {
	h := c.app.hub
	if h.cache.last(c) == nil && h.cache.firstMiss(c) {
		h.hooks.report(c.app, hookEvent{Name: hookCacheMiss, Channel: c.name})
	}
}

// firstMiss remembers a miss, and reports whether it is news. It remembers one for each EndingCost bytes of the
// budget; public channels, which anybody can make up, get half of that. Beyond the limit every miss is news.
func (c *cache) firstMiss(ch *Channel) bool {
	limit := c.hub.cfg.MaxPendingBytes / EndingCost
	if ch.Public() {
		limit /= 2
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	key := cacheKey{ch.app, ch.name}
	_, known := c.misses[key]
	if !known && int64(len(c.misses)) < limit {
		c.misses[key] = c.hub.time.Load()
	}
	return !known
}

func (c *cache) forgetMisses(now int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.misses, func(_ cacheKey, at int64) bool { return time.Duration(now-at) >= missAgainAfter })
}
