package wshub

import (
	"encoding/json"
	"errors"
	"math/bits"
	"sync"
	"unicode/utf8"
)

// What Publish returns, in the order of its checks.
var (
	// ErrNoApp is returned when no application of the hub has the id.
	ErrNoApp = errors.New("no such application")
	// ErrChannelTooLong is returned for a channel of over MaxChannel characters.
	ErrChannelTooLong = errors.New("channel name too long")
	// ErrEventTooLong is returned for an event of over MaxEvent characters.
	ErrEventTooLong = errors.New("event name too long")
	// ErrTooLarge is returned for data of over Config.MaxEventBytes.
	ErrTooLarge = errors.New("data too large")
	// ErrNotJSON is returned for data that is not JSON in UTF-8.
	ErrNotJSON = errors.New("data is not JSON")
	// ErrClosed is returned when the hub has closed.
	ErrClosed = errors.New("hub closed")
	// ErrHubFull is returned when the hub's budget, or the connection to the event's home, has no space for it.
	ErrHubFull = errors.New("hub queue full")
	// ErrShardFull is returned when one shard has no space for the event.
	ErrShardFull = errors.New("shard queue full")
)

// Message is one event for the subscribers of channels. Publish keeps none of its bytes.
type Message struct {
	App      []byte   // an App's ID
	Channels [][]byte // any name within the limit is accepted
	Event    []byte
	Data     []byte // JSON; clients get it as a string
	Except   []byte // the id of a socket that does not get the event; any other text is ignored
}

// Has reports whether an application has the id.
func (h *Hub) Has(app []byte) bool { return h.apps[string(app)] != nil }

// maxShards is how many bits channel.on has.
const maxShards = 64

// post is an event for one channel.
type post struct {
	channel, event, data []byte
	except               uint64 // a socket that does not get it; 0: nobody is left out
	user                 string // who sent it, on a presence channel; "": the application
	origin               origin
}

// target is where a post goes: to a channel here, or to its home on another node.
type target struct {
	*post
	frame []byte
	hash  uint64
	home  *peer

	channel *channel
	on      uint64 // the shards that it was reserved for
	entered bool   // publish holds a reference to the channel, and must call leave
}

// scratch holds the reusable buffers of one Publish.
type scratch struct {
	posts   []post
	frames  []byte
	targets []target
}

var scratches = sync.Pool{New: func() any { return new(scratch) }}

// release drops all references to the publisher's bytes, and returns s to the pool unless it is large.
func (s *scratch) release() {
	if cap(s.frames) > maxBatch {
		return
	}
	clear(s.posts)
	clear(s.targets)
	s.posts, s.frames, s.targets = s.posts[:0], s.frames[:0], s.targets[:0]
	scratches.Put(s)
}

// Publish gives an event to the homes of all its channels, or, with an error, to none. It waits for no
// socket and no other node.
func (h *Hub) Publish(m Message) error {
	a := h.apps[string(m.App)]
	if a == nil {
		return ErrNoApp
	}

	for _, c := range m.Channels {
		if longer(c, MaxChannel) {
			return ErrChannelTooLong
		}
	}
	if longer(m.Event, MaxEvent) {
		return ErrEventTooLong
	}
	if len(m.Data) > h.cfg.MaxEventBytes {
		return ErrTooLarge
	}
	if !json.Valid(m.Data) || !utf8.Valid(m.Data) {
		return ErrNotJSON
	}

	except, _ := parseSocketID(m.Except)
	s := scratches.Get().(*scratch)
	defer s.release()
	for _, c := range m.Channels {
		s.posts = append(s.posts, post{channel: c, event: m.Event, data: m.Data, except: except})
	}
	return h.publish(a, s)
}

// publish publishes all posts of s, or none.
func (h *Hub) publish(a *app, s *scratch) error {
	h.mesh.mu.RLock()
	defer h.mesh.mu.RUnlock()
	if h.closed.Load() {
		return ErrClosed
	}

	err := h.addTargets(a, s)
	if err == nil {
		err = h.reserve(s.targets)
	}
	for i := range s.targets {
		t := &s.targets[i]
		if err == nil {
			h.send(a, t)
		}
		if t.entered {
			t.channel.leave()
		}
	}

	if err == nil {
		h.messages.Add(uint64(len(s.posts)))
	}
	return err
}

func (h *Hub) send(a *app, t *target) {
	rerouted := h.mesh.rerouted(a, t)
	if t.home != nil {
		t.home.sent.note(t.hash, h.mesh.round)
		t.home.send(&packet{
			verb: sayPublish, app: a.ID, channel: string(t.post.channel),
			origin: t.origin, except: t.except, rerouted: rerouted, body: t.frame,
		})
		h.outgoing.Add(-int64(len(t.frame)))
		return
	}

	c := t.channel
	c.mu.Lock()
	defer c.mu.Unlock()
	h.count(t.on, -len(t.frame)) // toShards counts what the shards really get
	if c.kept || t.entered {     // otherwise its last subscriber has left since addTarget
		c.accept(publication{
			frame: t.frame, except: t.except, origin: t.origin, rerouted: rerouted, turns: &h.mesh.turns,
		})
		c.review()
	}
}

// addTargets makes the frames of all posts. It gives up when they are more than shards and peers could ever take.
func (h *Hub) addTargets(a *app, s *scratch) error {
	for i := range s.posts {
		h.addTarget(a, s, &s.posts[i])
		if int64(len(s.frames)) > h.cfg.MaxPendingBytes+overdraft/2 {
			return ErrHubFull
		}
	}
	return nil
}

// addTarget makes a target of a post, unless it is certain that nobody listens and nothing keeps it.
func (h *Hub) addTarget(a *app, s *scratch, p *post) {
	kind, v := kindOf(p.channel), h.mesh.view.Load()
	if kind == nameless {
		return
	}

	t := target{post: p}
	if h.clustered() {
		t.hash = hashOf(a.seed, p.channel)
		t.home = v.homeOf(a, t.hash)
		h.mesh.published.note(t.hash, h.mesh.round)
	}
	if t.home == nil {
		if t.entered = kind&cached != 0 || !v.settled; t.entered {
			t.channel = a.enter(string(p.channel))
		} else if t.channel = a.find(p.channel); t.channel == nil {
			return
		}
		t.on = t.channel.on.Load()
	}

	from := len(s.frames)
	s.frames = appendEventOf(s.frames, p.event, p.channel, p.data, p.user)
	t.frame = s.frames[from:] // the bytes stay when s.frames moves
	s.targets = append(s.targets, t)
}

// reserve counts all frames, as outgoing or as queued, or none.
func (h *Hub) reserve(targets []target) error {
	if len(targets) == 0 {
		return nil
	}

	var remote int64
	for _, t := range targets {
		if t.home != nil {
			remote += int64(len(t.frame))
		}
	}
	if remote == 0 {
		return h.reserveQueued(targets)
	}

	// Many publishers may find a connection free at once. Together they must not exceed its overdraft.
	err := ErrHubFull
	if h.outgoing.Add(remote) <= overdraft/2 {
		err = h.reserveQueued(targets)
	}
	if err != nil {
		h.outgoing.Add(-remote)
	}
	return err
}

// reserveQueued counts the frames as queued in every shard that they are for, unless a shard or a home is full.
func (h *Hub) reserveQueued(targets []target) error {
	var need [maxShards]int64
	var total int64
	for _, t := range targets {
		if t.home != nil && t.home.full() || t.entered && h.heldFull() {
			return ErrHubFull
		}
		n := int64(len(t.frame))
		for on := t.on; on != 0; on &= on - 1 {
			need[bits.TrailingZeros64(on)] += n
			total += n
		}
	}

	if h.queued.Add(total) > h.cfg.MaxPendingBytes {
		h.queued.Add(-total)
		return ErrHubFull
	}
	for i, s := range h.shards {
		if need[i] > 0 && s.queued.Add(need[i]) > h.cfg.MaxPendingBytes/2 {
			for j, s := range h.shards[:i+1] {
				s.queued.Add(-need[j])
			}
			h.queued.Add(-total)
			return ErrShardFull
		}
	}

	h.shed()
	return nil
}

// awaitShards pauses the reader of a peer while too much is queued. The pause is short, because fan-out waits for no
// socket. Meanwhile the peer drops or refuses events.
func (h *Hub) awaitShards() {
	h.shed()
	if free := func() bool { return h.queued.Load() <= h.cfg.MaxPendingBytes }; !free() {
		await(silenceLimit/2, free)
	}
}
