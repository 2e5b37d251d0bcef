package wshub

import (
	"bytes"
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// stallLimit is how long a socket with a backlog may read nothing: a phone in a tunnel needs some time. Its
	// backlog costs little, and shed closes the socket sooner if memory runs out.
	stallLimit = 30 * time.Second
	// closeLimit is how long a client has to read the close frame and answer it.
	closeLimit = 5 * time.Second
)

// state of a socket. It only ever grows.
type state int

const (
	open    state = iota
	closing       // the close frame is sent, or is last in the backlog
	ended         // shut down; the shard's reader closes it
)

// conn is one socket. Only its reader, a goroutine of its shard, subscribes, unsubscribes and closes it. So these
// happen in the order in which the client asked.
type conn struct {
	id      uint64 // random: the socket id, one half before the dot and one behind
	shard   *shard
	app     *LiveApp
	visitor *visitor
	legacy  bool // it speaks protocol 5, which gets pusher:error before a close

	seen atomic.Int64 // the hub's time when the client last sent something

	mu       sync.Mutex // guards the rest of this group, and writes to fd
	fd       int        // non-blocking; valid until the state is ended
	state    state
	backlog  *backlog // nil: the kernel has taken all
	user     *user    // nil: nobody has signed in. Only the reader changes it
	pingedAt int64    // the hub's time when the kernel took the last ping
	since    int64    // the hub's time when closing began, or else when the kernel last took bytes

	// Only the reader uses the rest.
	in         []byte // the beginning of a frame
	text       []byte // the frames so far of a fragmented message
	charged    int    // bytes of both
	fragmented bool   // a fragmented message has begun
	gone       bool
	sent       int32 // events in the second that began at window
	window     int64
	subscribed pace
	channels   []*subscription
}

// socketID is the id as clients know it.
func (c *conn) socketID() string {
	b := strconv.AppendUint(make([]byte, 0, 21), c.id>>32, 10)
	return string(strconv.AppendUint(append(b, '.'), c.id&0xffffffff, 10))
}

// parseSocketID is the reverse of socketID; it returns 0 and false if b is not a socket id.
func parseSocketID(b []byte) (id uint64, ok bool) {
	before, after, found := bytes.Cut(b, []byte("."))
	if !found {
		return 0, false
	}
	high, err1 := strconv.ParseUint(string(before), 10, 32)
	low, err2 := strconv.ParseUint(string(after), 10, 32)
	if err1 != nil || err2 != nil {
		return 0, false
	}
	return high<<32 | low, true
}

// write sends whole frames, and keeps what the kernel does not take. A socket that is too far
// behind is closed instead, so its client never misses events without noticing.
func (c *conn) write(frames []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state != open {
		return
	}
	h := c.shard.hub
	overdrawn := h.freeBytes() < -h.cfg.MaxPendingBytes // shed comes only with the next event or tick
	noRoom := overdrawn || c.visitor.over(h.cfg.MaxVisitorBytes)
	limit := max(h.cfg.MaxVisitorBytes, maxBacklog) // for a socket whose visitor has none
	if c.backlogSize() > 0 && (noRoom || int64(c.backlog.own) > limit) {
		c.reachedForAnswer(overdrawn)
		c.closeSlow()
		return
	}

	rest := c.put(frames)
	if len(rest) > 0 && noRoom { // a close could only follow the rest, which may be megabytes
		c.reachedForAnswer(overdrawn)
		h.slow.Add(1)
		c.end()
		return
	}
	c.appendCopy(rest)
}

// send is write without bounds. The caller holds mu.
func (c *conn) send(frames []byte) { c.appendCopy(c.put(frames)) }

// put writes frames to the kernel, unless the socket has a backlog. It returns the unwritten rest, which the caller
// must append to the backlog. A broken socket leaves no rest. The caller holds mu.
func (c *conn) put(frames []byte) (rest []byte) {
	if c.backlog != nil || len(frames) == 0 {
		return frames
	}
	n, ok := c.outcome(unix.Write(c.fd, frames))
	if !ok || n == len(frames) {
		return nil
	}

	c.backlog = &backlog{cut: unfinished(frames, n)}
	c.since = c.shard.hub.time.Load()
	_ = c.epoll(unix.EPOLL_CTL_MOD) // it fails before register, which then sees the backlog
	return frames[n:]
}

// outcome interprets the result of a write, and ends the socket if it is broken.
func (c *conn) outcome(n int, err error) (int, bool) {
	if err == nil {
		return n, true
	}
	if errors.Is(err, unix.EAGAIN) || errors.Is(err, unix.EINTR) { // epoll says when to try again
		return 0, true
	}
	c.end()
	return 0, false
}

// close sends a close frame after everything that was written.
func (c *conn) close(code int, reason string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closeLocked(code, reason)
}

// closeLocked is close. The caller holds mu.
func (c *conn) closeLocked(code int, reason string) {
	if c.state != open {
		return
	}

	var frames []byte
	if c.legacy && code >= firstPusherCode {
		frames = errorFrame(code, reason)
	}
	c.sendClose(appendClose(frames, code, reason))
}

// closeWith is close for a caller that makes the last frames itself. They end with a close frame.
func (c *conn) closeWith(frames []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state == open {
		c.sendClose(frames)
	}
}

// sendClose sends the last frames of an open socket. The caller holds mu.
func (c *conn) sendClose(frames []byte) {
	c.send(frames)
	c.since = c.shard.hub.time.Load()
	c.state = max(c.state, closing)
}

// end shuts the socket down, which wakes its reader. The caller holds mu.
func (c *conn) end() {
	if c.state != ended {
		c.state = ended
		_ = unix.Shutdown(c.fd, unix.SHUT_RDWR) // even if this fails, the reader closes the socket
		c.dropBacklog()
	}
}

// cutOff is end for callers that do not hold mu.
func (c *conn) cutOff() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.end()
}

// checkTimeouts pings a client that was silent for longer than ping. It closes one that does not
// answer within pong, or has stopped reading. now is the hub's time.
func (c *conn) checkTimeouts(now int64, ping, pong time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	seen, stalled := c.seen.Load(), time.Duration(now-c.since)
	switch {
	case c.state == closing && stalled > closeLimit:
		c.end()
	case c.state != open:
	case c.backlog != nil: // it has enough to read, and the ping may be in the backlog
		if stalled > stallLimit {
			c.reached(limitBacklog)
			c.closeSlow()
		}
	case c.pingedAt > seen:
		if time.Duration(now-c.pingedAt) > pong {
			c.closeLocked(closePongMissed, "no pong in time")
		}
	case time.Duration(now-seen) > ping:
		c.pingedAt = now
		c.send(pingFrames)
	}
}

// pingFrames asks in both ways, and either answer will do. The SDKs for Java and Android answer only the ping frame,
// and a client with its own WebSocket code may answer only the event.
var pingFrames = appendEvent(appendFrame(nil, opPing, nil), "pusher:ping", "", "{}")
