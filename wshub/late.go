package wshub

import (
	"bytes"
	"slices"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// maxLate is how many bytes may wait for a socket whose client does not read. Most of them are
// shared with others.
const maxLate = 4 << 20

// refCost is what a socket's reference to shared frames takes, in a list that may be half empty. With many
// sockets and small events that is more than the frames do.
const refCost = 64

// shared are the frames of a batch that some sockets could not take at once. They all refer to
// the same bytes, which count once in the hub's budget and are gone with the last of them.
type shared struct {
	hub    *Hub
	frames []byte
	refs   atomic.Int32
}

// share keeps a copy of frames; the caller has the first reference.
func (h *Hub) share(frames []byte) *shared {
	k := &shared{hub: h, frames: bytes.Clone(frames)}
	k.refs.Store(1)
	h.late.Add(int64(len(frames) + refCost))
	return k
}

func (k *shared) drop() {
	k.hub.late.Add(-refCost)
	if k.refs.Add(-1) == 0 {
		k.hub.late.Add(-int64(len(k.frames)))
	}
}

// late is what the kernel did not take yet of a socket that is behind: parts in their order.
type late struct {
	parts []part
	size  int // of all parts
	cut   int // bytes at their beginning that end a frame of which the client has a part already
}

// part are bytes that are shared with other sockets, or, without shared, this one's own.
type part struct {
	shared *shared
	bytes  []byte
}

// refer appends frames that are part of k.
func (l *late) refer(k *shared, frames []byte) {
	k.refs.Add(1)
	k.hub.late.Add(refCost)
	l.parts = append(l.parts, part{k, frames})
	l.size += len(frames)
}

// own appends a copy of bytes that only this socket gets. The caller holds c.mu.
func (c *conn) own(b []byte) {
	if len(b) == 0 {
		return
	}
	l := c.late
	if last := len(l.parts) - 1; last >= 0 && l.parts[last].shared == nil {
		l.parts[last].bytes = append(l.parts[last].bytes, b...)
	} else {
		l.parts = append(l.parts, part{nil, bytes.Clone(b)})
	}
	l.size += len(b)
	c.charge(len(b))
}

// took removes the first n bytes.
func (c *conn) took(n int) {
	for l := c.late; n > 0; {
		p := &l.parts[0]
		some := min(n, len(p.bytes))
		if some < l.cut {
			l.cut -= some
		} else {
			l.cut = unfinished(p.bytes[l.cut:], some-l.cut) // a frame lies in one part
		}
		p.bytes = p.bytes[some:]
		l.size -= some
		n -= some
		if p.shared == nil {
			c.charge(-some)
		}
		if len(p.bytes) == 0 {
			if p.shared != nil {
				p.shared.drop()
			}
			*p = part{}
			l.parts = l.parts[1:]
		}
	}
}

// forget drops all that waits. The caller holds c.mu.
func (c *conn) forget() {
	if c.late == nil {
		return
	}
	for _, p := range c.late.parts {
		if p.shared != nil {
			p.shared.drop()
		} else {
			c.charge(-len(p.bytes))
		}
	}
	c.late = nil
}

// charge counts bytes that are kept for this socket alone, in the hub's budget and among those
// of its visitor.
func (c *conn) charge(n int) {
	c.shard.hub.late.Add(int64(n))
	c.visitor.bytes.Add(int64(n))
}

// behind is how many bytes wait for the socket.
func (c *conn) behind() int {
	if c.late == nil {
		return 0
	}
	return c.late.size
}

// fall notes that the kernel took n bytes of these frames and no more. The caller holds c.mu,
// and appends the rest.
func (c *conn) fall(frames []byte, n int) {
	c.late = &late{cut: unfinished(frames, n)}
	c.since = c.shard.hub.time.Load()
	c.shard.watch(c, unix.EPOLLIN|unix.EPOLLRDHUP|unix.EPOLLOUT)
}

// drain gives what waits to the kernel, as far as it takes it. The reader calls it.
func (c *conn) drain() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state == ended || c.late == nil {
		return
	}
	now := c.shard.hub.time.Load()
	for len(c.late.parts) > 0 {
		var some [8][]byte // more at once need memory of their own
		all, size := some[:0], 0
		for _, p := range c.late.parts[:min(len(c.late.parts), len(some))] {
			all = append(all, p.bytes)
			size += len(p.bytes)
		}
		n, ok := c.putAll(all)
		if !ok {
			return
		}
		c.took(n)
		if n > 0 && c.state == open {
			c.since = now
		}
		if n < size {
			return
		}
	}
	c.late = nil
	if c.asked > c.seen.Load() {
		c.asked = now // what asked it has only now left
	}
	c.shard.watch(c, unix.EPOLLIN|unix.EPOLLRDHUP)
}

// tooSlow closes a socket whose client does not read: in place of all that waits it gets the
// close, behind the frame that it has the beginning of. The caller holds c.mu.
func (c *conn) tooSlow() {
	c.shard.hub.slow.Add(1)
	if c.late != nil {
		rest := &late{cut: c.late.cut}
		var own []byte
		if first := c.late.parts[0]; first.shared != nil && rest.cut > len(first.shared.frames)/16 {
			rest.refer(first.shared, first.bytes[:rest.cut]) // thousands may be closed at the same frame
		} else {
			own = first.bytes[:rest.cut] // a few bytes would hold a whole batch
		}

		c.forget()
		c.late = rest
		c.own(own)
	}
	c.finish(closeReconnect, "too slow: reconnect")
}

// room is how much of the budget is left for sockets that are behind.
func (h *Hub) room() int64 { return h.cfg.MaxPendingBytes - h.queued.Load() - h.late.Load() }

// shed closes the sockets that are furthest behind until a quarter of the budget is free.
func (h *Hub) shed() {
	if !h.shedding.TryLock() {
		return // another goroutine is at it
	}
	defer h.shedding.Unlock()
	type one struct {
		conn   *conn
		behind int
	}
	var all []one
	for _, s := range h.shards {
		for _, c := range s.all() {
			c.mu.Lock()
			if n := c.behind(); n > 0 {
				all = append(all, one{c, n})
			}
			c.mu.Unlock()
		}
	}
	slices.SortFunc(all, func(a, b one) int { return b.behind - a.behind })
	for range 2 { // who is told in the first round and keeps too much is cut off in the second
		for _, o := range all {
			if h.room() >= h.cfg.MaxPendingBytes/4 || h.late.Load() == 0 {
				return
			}
			o.conn.shed()
		}
	}
}

func (c *conn) shed() {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch c.state {
	case open:
		c.tooSlow()
	case closing:
		c.end()
	}
}
