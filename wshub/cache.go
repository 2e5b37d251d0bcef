package wshub

import (
	"bytes"
	"container/list"
	"sync"
	"time"
)

// cacheFor is how long the last event of a cache channel is kept.
const cacheFor = 30 * time.Minute

// cache keeps the last event of each cache channel, also while nobody subscribes.
type cache struct {
	hub   *Hub
	limit int // bytes; the oldest go first

	mu     sync.Mutex // guards the rest
	by     map[cacheKey]*list.Element
	order  list.List // of *lastEvent, the oldest first
	size   int
	misses map[cacheKey]int64 // the hub's time when a webhook said that the channel is empty: see misses.go
}

type cacheKey struct {
	app     *LiveApp
	channel string
}

type lastEvent struct {
	cacheKey
	frame []byte
	at    int64 // the hub's time
}

// size is about how many bytes the event uses.
func (l *lastEvent) size() int { return len(l.channel) + len(l.frame) + 200 }

// is reports whether a frame of the history is this event: it has the same fields, and then its serial.
func (l *lastEvent) is(frame []byte) bool {
	object := payload(l.frame)
	return bytes.HasPrefix(payload(frame), object[:len(object)-1])
}

// set stores the last frame of a cache channel; nil removes it. at is the hub's time of the event. The caller holds
// the channel's lock, so the cached frame is the one that subscribers got last.
func (c *cache) set(ch *Channel, frame []byte, at int64) {
	if ch.kind&cached == 0 {
		return
	}
	l := &lastEvent{cacheKey{ch.app, ch.name}, bytes.Clone(frame), at}

	c.mu.Lock()
	defer c.mu.Unlock()
	if e := c.by[l.cacheKey]; e != nil {
		c.remove(e)
	}
	if frame == nil {
		return
	}

	delete(c.misses, l.cacheKey)
	c.by[l.cacheKey] = c.order.PushBack(l)
	c.size += l.size()
	for c.size > c.limit {
		if oldest := c.order.Front().Value.(*lastEvent); c.ttl(oldest) > 0 {
			oldest.app.Reached(limitCache, oldest.channel)
		}
		c.remove(c.order.Front())
	}
}

func (c *cache) remove(e *list.Element) {
	l := c.order.Remove(e).(*lastEvent)
	delete(c.by, l.cacheKey)
	c.size -= l.size()
}

// last returns the channel's last event, or nil.
func (c *cache) last(ch *Channel) *lastEvent {
	if ch.kind&cached == 0 {
		return nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	for e := c.order.Front(); e != nil && c.ttl(e.Value.(*lastEvent)) <= 0; e = c.order.Front() {
		c.remove(e)
	}

	// An event from another node may be older than those before it in the list, so check its age too.
	if e := c.by[cacheKey{ch.app, ch.name}]; e != nil && c.ttl(e.Value.(*lastEvent)) > 0 {
		return e.Value.(*lastEvent)
	}
	return nil
}

// ttl is how long an event will be kept.
func (c *cache) ttl(l *lastEvent) time.Duration {
	return cacheFor - time.Duration(c.hub.time.Load()-l.at)
}

// appendLast appends what a new subscriber gets: the last event, or pusher:cache_miss.
func (c *cache) appendLast(b []byte, ch *Channel) []byte {
	if ch.kind&cached == 0 {
		return b
	}
	if l := c.last(ch); l != nil {
		return append(b, l.frame...)
	}
	ch.noteMiss()
	return appendEvent(b, "pusher:cache_miss", ch.name, "{}")
}

// Cached returns the frame of a cache channel's last event, or nil, and the hub's time of that event.
func (c *Channel) Cached() (frame []byte, at int64) {
	if l := c.app.hub.cache.last(c); l != nil {
		return l.frame, l.at
	}
	return nil, 0
}

// SetCached replaces what Cached returns. The caller holds the channel's lock.
func (c *Channel) SetCached(frame []byte, at int64) { c.app.hub.cache.set(c, frame, at) }
