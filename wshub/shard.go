package wshub

import (
	"errors"
	"maps"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/wake"
)

// maxBatch limits a batch, in bytes, so that a long burst on one channel neither starves the others
// nor overflows a backlog in one write. A single event may be larger.
const maxBatch = 128 << 10

// fewChannels is how many channels of a shard may wait with buffers that are larger than their frames. The budget
// counts only the frames.
const fewChannels = 16

// shard is a share of the sockets.
type shard struct {
	hub    *Hub
	index  int
	queued atomic.Int64 // bytes in the batches
	kick   chan struct{}
	stop   chan struct{}

	poll *os.File        // the epoll instance; Go's own poller waits for it
	raw  syscall.RawConn // of poll
	epfd int

	mu      sync.Mutex // guards the rest
	conns   map[uint64]*conn
	rosters map[*Channel]*roster
	dirty   []*roster // from first on: those with batches, each once
	first   int
	closed  bool
}

// roster holds the subscribers of a channel in one shard, and the batches that wait for them.
type roster struct {
	subscribers []*subscription
	batches     []*batch
}

// batch holds whole frames of consecutive events. All subscribers get them, except for the skips.
type batch struct {
	first  uint64 // the number of the first event
	frames []byte
	skips  []skip
	kept   *shared // the copy that backlogs refer to; the first socket that falls behind makes it
}

// exception says which subscribers do not get a frame. The zero value leaves nobody out.
type exception struct {
	socket uint64
	serial uint64 // subscribers whose position was at least this when they subscribed
}

func (e exception) covers(sub *subscription) bool {
	return e.socket == sub.conn.id || e.serial != 0 && e.serial <= sub.serial
}

// skip is a part of a batch that some subscribers do not get.
type skip struct {
	exception
	from, to int
}

var batches = sync.Pool{New: func() any { return new(batch) }}

func newShard(h *Hub, index int) (*shard, error) {
	epfd, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, err
	}
	if err := unix.SetNonblock(epfd, true); err != nil { // so that Go polls it
		return nil, errors.Join(err, unix.Close(epfd))
	}
	poll := os.NewFile(uintptr(epfd), "epoll")
	raw, err := poll.SyscallConn()
	if err != nil {
		return nil, errors.Join(err, poll.Close())
	}
	return &shard{
		hub: h, index: index, kick: make(chan struct{}, 1), stop: make(chan struct{}), poll: poll, raw: raw, epfd: epfd,
		conns: map[uint64]*conn{}, rosters: map[*Channel]*roster{},
	}, nil
}

// ---- sockets ----

// add greets a new socket and registers it. leftover is what its client has sent already. If the hub has closed or
// the client has gone, add closes the socket.
func (s *shard) add(c *conn, leftover []byte) {
	c.write(s.hub.greeting(c.socketID()))
	c.consume(leftover) // until register, this goroutine acts as the socket's reader
	if c.gone || !s.register(c) {
		s.remove(c)
	}
}

// register hands the socket to the reader.
func (s *shard) register(c *conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || s.conns[c.id] != nil { // two random ids can collide, though it is very unlikely
		return false
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.epoll(unix.EPOLL_CTL_ADD) != nil {
		return false
	}
	s.conns[c.id] = c
	return true
}

// epoll adds, changes or deletes what the reader waits for: input, and room to write while there is a backlog.
// The event carries the socket's id. The caller holds c.mu.
func (c *conn) epoll(op int) error {
	e := unix.EpollEvent{Events: unix.EPOLLIN | unix.EPOLLRDHUP, Fd: int32(c.id), Pad: int32(c.id >> 32)}
	if c.backlog != nil {
		e.Events |= unix.EPOLLOUT
	}
	return unix.EpollCtl(c.shard.epfd, op, c.fd, &e)
}

// read serves the sockets until poll is closed.
func (s *shard) read() {
	events := make([]unix.EpollEvent, 128)
	buf := make([]byte, 2*s.hub.maxMessage()) // a frame that is too large is known by its header
	n, pollEvery := 0, s.hub.cfg.PollEvery
	wait := func(fd uintptr) bool {
		n, _ = unix.EpollWait(int(fd), events, 0) // -1 if interrupted: the loop below asks again
		return n != 0 || pollEvery > 0
	}

	for s.raw.Read(wait) == nil {
		if n == 0 {
			time.Sleep(pollEvery)
		}
		for _, e := range events[:max(n, 0)] {
			s.mu.Lock()
			c := s.conns[uint64(uint32(e.Pad))<<32|uint64(uint32(e.Fd))]
			s.mu.Unlock()
			if c == nil {
				continue
			}

			if e.Events&unix.EPOLLOUT != 0 {
				c.flushBacklog()
			}
			if e.Events&^unix.EPOLLOUT != 0 {
				c.receive(buf)
			}
			if c.gone {
				s.remove(c)
			}
		}
	}
}

// remove closes a socket. Its reader calls it, once.
func (s *shard) remove(c *conn) {
	for _, sub := range c.channels {
		sub.end()
	}
	c.channels = nil
	c.signOut()

	s.mu.Lock()
	if s.conns[c.id] == c {
		delete(s.conns, c.id)
	}
	s.mu.Unlock()

	c.mu.Lock()
	c.state = ended
	c.dropBacklog()
	// Close alone would leave the socket in epoll while the process that handed it over still has it open.
	_ = c.epoll(unix.EPOLL_CTL_DEL)
	_ = unix.Close(c.fd) // an error here loses nothing
	c.mu.Unlock()

	c.text = nil
	c.keep(nil)
	s.hub.visitors.leave(c.visitor)
	s.hub.dismiss(c.app)
}

// allConns returns the sockets of all shards.
func (h *Hub) allConns() []*conn {
	list := make([]*conn, 0, h.connections.Load())
	for _, s := range h.shards {
		s.mu.Lock()
		list = slices.AppendSeq(list, maps.Values(s.conns))
		s.mu.Unlock()
	}
	return list
}

// ---- subscriptions, all by the socket's reader ----

// join puts a subscription on the shard's list. The caller holds the channel's lock.
func (s *shard) join(sub *subscription) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.rosters[sub.channel]
	if r == nil {
		r = &roster{}
		s.rosters[sub.channel] = r
		sub.channel.on.Or(1 << s.index)
	}
	sub.at = len(r.subscribers)
	r.subscribers = append(r.subscribers, sub)
}

// leave removes a subscription from the list. The caller holds the channel's lock.
func (s *shard) leave(sub *subscription) {
	sub.conn.mu.Lock()
	sub.left = true // fan-out may be about to write
	sub.conn.mu.Unlock()

	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.rosters[sub.channel]
	last := len(r.subscribers) - 1
	moved := r.subscribers[last]
	r.subscribers[sub.at], moved.at = moved, sub.at
	r.subscribers[last] = nil
	if r.subscribers = r.subscribers[:last]; last == 0 {
		delete(s.rosters, sub.channel)
		sub.channel.on.And(^uint64(1 << s.index))
	}
}

// subscribers returns the shard's subscribers of a channel. The caller holds the channel's lock, and may be any
// goroutine. The list is valid while it does.
func (s *shard) subscribers(ch *Channel) []*subscription {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.rosters[ch]; r != nil {
		return r.subscribers
	}
	return nil
}

// ---- fan-out ----

// put adds the frame of an event to the channel's batch; its bytes are counted as queued
// already. The caller holds the channel's lock, and the shard has subscribers.
func (s *shard) put(ch *Channel, number uint64, frame []byte, but exception) {
	s.mu.Lock()
	r := s.rosters[ch]
	if len(r.batches) == 0 {
		s.dirty = append(s.dirty, r)
	}

	var b *batch
	if n := len(r.batches); n > 0 && len(r.batches[n-1].frames)+len(frame) <= maxBatch {
		b = r.batches[n-1]
	} else {
		b = batches.Get().(*batch)
		b.first = number
		if cap(b.frames) > 2*len(frame) && len(s.dirty)-s.first > fewChannels {
			b.frames = nil
		}
		r.batches = append(r.batches, b)
	}

	if but.serial != 0 || but.socket != 0 && s.conns[but.socket] != nil {
		b.skips = append(b.skips, skip{but, len(b.frames), len(b.frames) + len(frame)})
	}
	b.frames = append(b.frames, frame...)

	s.mu.Unlock()
	wake.Signal(s.kick)
}

// fanOut writes batches until stop is closed.
func (s *shard) fanOut() {
	var subscribers []*subscription
	for {
		select {
		case <-s.kick:
		case <-s.stop:
			return
		}

		for {
			var b *batch
			if b, subscribers = s.take(subscribers); b == nil {
				break
			}

			for _, sub := range subscribers {
				b.write(sub)
			}
			if b.kept != nil {
				b.kept.drop()
			}
			clear(subscribers)
			s.hub.count(1<<s.index, -len(b.frames))
			b.release()
		}
	}
}

// take returns the batch that has waited longest, and who gets it.
func (s *shard) take(subscribers []*subscription) (*batch, []*subscription) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.first == len(s.dirty) {
		return nil, subscribers
	}

	r := s.dirty[s.first]
	s.first++
	b := r.batches[0]
	r.batches = slices.Delete(r.batches, 0, 1) // which clears the last place, or that would keep the frames
	if len(r.batches) > 0 {
		s.dirty = append(s.dirty, r) // behind the other channels
	}

	if 2*s.first >= len(s.dirty) {
		kept := copy(s.dirty, s.dirty[s.first:])
		clear(s.dirty[kept:])
		s.dirty, s.first = s.dirty[:kept], 0
	}
	return b, append(subscribers[:0], r.subscribers...)
}

// write sends a subscriber its part of the batch.
func (b *batch) write(sub *subscription) {
	from := 0
	for n := b.first; n <= sub.after && from < len(b.frames); n++ { // skip frames from before it subscribed
		from += frameSize(b.frames[from:])
	}
	for _, k := range b.skips {
		if k.covers(sub) && k.from >= from {
			b.send(sub, from, k.from)
			sub.tellSkipped(k.serial)
			from = k.to
		}
	}
	b.send(sub, from, len(b.frames))
}

func (b *batch) send(sub *subscription, from, to int) {
	if from == to {
		return
	}

	c := sub.conn
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state != open || sub.left {
		return
	}

	if c.backlog != nil && c.backlog.size-c.backlog.own+to-from > maxBacklog {
		c.reached(limitBacklog)
		c.closeSlow()
		return
	}

	if rest := c.put(b.frames[from:to]); len(rest) > 0 {
		if b.kept == nil {
			b.kept = c.shard.hub.share(b.frames)
		}
		c.backlog.appendShared(b.kept, b.kept.frames[to-len(rest):to])
	}
}

// release returns the batch to the pool, unless a large event has made its buffer too big.
func (b *batch) release() {
	if cap(b.frames) > maxBatch {
		return
	}
	*b = batch{frames: b.frames[:0], skips: b.skips[:0]}
	batches.Put(b)
}
