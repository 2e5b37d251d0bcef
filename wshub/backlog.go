package wshub

import (
	"bytes"
	"slices"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// maxBacklog is how many bytes of events may wait for a socket whose client does not read. Answers do not count:
// a client that is closed for a long list of members would come back and ask for it again.
//
// The kernel also buffers for a client that does not read: about 100 KB on a network, up to 4 MB on loopback
// (tcp_wmem). TCP_NOTSENT_LOWAT would lower that. But the bytes then wait here and leave the processor's cache, so a
// long burst costs 1.8 times the processor time for clients that do read.
const maxBacklog = 4 << 20

// refCost is what a socket's reference to shared frames takes, in a list that may be half empty. With many
// sockets and small events that is more than the frames do.
const refCost = 64

// shared holds the frames of a batch that some sockets could not take at once. Their backlogs refer
// to the same bytes, which count once in the hub's budget until the last reference is dropped.
type shared struct {
	hub    *Hub
	frames []byte
	refs   atomic.Int32
}

// share keeps a copy of frames; the caller has the first reference.
func (h *Hub) share(frames []byte) *shared {
	k := &shared{hub: h, frames: bytes.Clone(frames)}
	k.refs.Store(1)
	h.backlogBytes.Add(int64(len(frames) + refCost))
	return k
}

func (k *shared) drop() {
	k.hub.backlogBytes.Add(-refCost)
	if k.refs.Add(-1) == 0 {
		k.hub.backlogBytes.Add(-int64(len(k.frames)))
	}
}

// backlog is what the kernel has not yet taken for one socket, in order.
type backlog struct {
	parts []part
	size  int // of all parts
	own   int // of those that are not shared: answers
	cut   int // bytes at their beginning that end a frame of which the client has a part already
}

// part is a piece of a backlog. If shared is nil, its bytes belong only to this socket.
type part struct {
	shared *shared
	bytes  []byte
}

// appendShared appends frames that are part of k.
func (l *backlog) appendShared(k *shared, frames []byte) {
	k.refs.Add(1)
	k.hub.backlogBytes.Add(refCost)
	l.parts = append(l.parts, part{k, frames})
	l.size += len(frames)
}

// appendCopy appends a copy of bytes that only this socket gets. The caller holds c.mu.
func (c *conn) appendCopy(b []byte) {
	if len(b) == 0 {
		return
	}
	l := c.backlog
	if last := len(l.parts) - 1; last >= 0 && l.parts[last].shared == nil {
		l.parts[last].bytes = append(l.parts[last].bytes, b...)
	} else {
		l.parts = append(l.parts, part{nil, bytes.Clone(b)})
	}
	l.size += len(b)
	l.own += len(b)
	c.charge(len(b))
}

// trimBacklog removes the first n bytes.
func (c *conn) trimBacklog(n int) {
	for l := c.backlog; n > 0; {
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
			l.own -= some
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

// dropBacklog drops all that waits. The caller holds c.mu.
func (c *conn) dropBacklog() {
	if c.backlog == nil {
		return
	}
	for _, p := range c.backlog.parts {
		if p.shared != nil {
			p.shared.drop()
		} else {
			c.charge(-len(p.bytes))
		}
	}
	c.backlog = nil
}

// charge counts bytes that are kept only for this socket, in the hub's budget and in its visitor's.
func (c *conn) charge(n int) {
	c.shard.hub.backlogBytes.Add(int64(n))
	c.visitor.bytes.Add(int64(n))
}

// backlogSize is how many bytes wait for the socket.
func (c *conn) backlogSize() int {
	if c.backlog == nil {
		return 0
	}
	return c.backlog.size
}

// flushBacklog writes as much of the backlog as the kernel accepts. The reader calls it.
func (c *conn) flushBacklog() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state == ended || c.backlog == nil {
		return
	}

	now := c.shard.hub.time.Load()
	for len(c.backlog.parts) > 0 {
		var some [8][]byte // a longer list would need an allocation
		all, size := some[:0], 0
		for _, p := range c.backlog.parts[:min(len(c.backlog.parts), len(some))] {
			all = append(all, p.bytes)
			size += len(p.bytes)
		}

		n, ok := c.outcome(unix.Writev(c.fd, all))
		if !ok {
			return
		}
		c.trimBacklog(n)
		if n > 0 && c.state == open {
			c.since = now
		}
		if n < size {
			return
		}
	}

	c.backlog = nil
	if c.pingedAt > c.seen.Load() {
		c.pingedAt = now // the ping has only now been sent
	}
	_ = c.epoll(unix.EPOLL_CTL_MOD) // the socket is registered and open
}

// closeSlow closes a socket whose client does not read. The backlog is replaced by the rest of the
// frame that is half sent, and a close frame. The caller holds c.mu.
func (c *conn) closeSlow() {
	c.shard.hub.slow.Add(1)
	if c.backlog != nil {
		rest := &backlog{cut: c.backlog.cut}
		var tail []byte
		if first := c.backlog.parts[0]; first.shared != nil && rest.cut > len(first.shared.frames)/16 {
			rest.appendShared(first.shared, first.bytes[:rest.cut]) // thousands may be closed at the same frame
		} else {
			tail = first.bytes[:rest.cut] // copy them: a reference would keep the whole batch in memory
		}

		c.dropBacklog()
		c.backlog = rest
		c.appendCopy(tail)
	}
	c.closeLocked(closeReconnect, "too slow: reconnect")
}

// freeBytes is how much of the budget is left for sockets that are behind.
func (h *Hub) freeBytes() int64 {
	return h.cfg.MaxPendingBytes - h.queued.Load() - h.backlogBytes.Load()
}

// shed acts when the budget is used up: it closes the sockets that are furthest behind until a quarter is free.
func (h *Hub) shed() {
	if h.freeBytes() >= 0 || h.backlogBytes.Load() <= 0 {
		return
	}
	if !h.shedding.TryLock() {
		return // another goroutine is shedding
	}
	defer h.shedding.Unlock()

	type laggard struct {
		conn        *conn
		backlogSize int
	}
	var all []laggard
	for _, c := range h.allConns() {
		c.mu.Lock()
		if n := c.backlogSize(); n > 0 {
			all = append(all, laggard{c, n})
		}
		c.mu.Unlock()
	}

	slices.SortFunc(all, func(a, b laggard) int { return b.backlogSize - a.backlogSize })
	for range 2 { // the first pass sends a close; the second cuts off sockets that still hold too much
		for _, o := range all {
			if h.freeBytes() >= h.cfg.MaxPendingBytes/4 || h.backlogBytes.Load() == 0 {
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
		c.reached(limitPendingSockets)
		c.closeSlow()
	case closing:
		c.end()
	}
}
