package wshub

import (
	"encoding/json"
	"errors"
	"fmt"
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

// The kinds of ErrHubFull that only a cluster has. Nothing was published, and the publisher may try again.
var (
	// ErrOutgoingFull is returned at Config.MaxOutgoingBytes.
	ErrOutgoingFull = fmt.Errorf("%w", ErrHubFull)
	// ErrNoHome is returned by a node that is never a home, and does not reach that of a channel.
	ErrNoHome = fmt.Errorf("%w: this worker node does not reach the home of the channel", ErrHubFull)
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

// Origin says who published an event.
type Origin uint8

// The origins.
const (
	FromApp    Origin = iota
	FromClient        // a cache channel does not keep it
	FromHub           // pusher:missed, which begins a new epoch
)

// Event is an event on its way to the subscribers of one channel.
type Event struct {
	Frame  []byte
	Except uint64 // a socket that does not get it; 0: none
	Origin Origin

	// Payload is set in place of Frame if the event shares it with other channels: see Posts.Share.
	Payload *Payload
}

// post is an event for one channel.
type post struct {
	channel, event, data []byte
	except               uint64 // a socket that does not get it; 0: nobody is left out
	user                 string // who sent it, on a presence channel; "": the application
	origin               Origin

	sameEvent bool     // only the channel differs from the post before
	payload   *Payload // see Posts.Share
}

// Route is where the broker sends the events of a channel. The zero value is this node.
type Route struct {
	Home any    // the broker's name for another node; nil: this node
	Hash uint64 // for the broker's own use

	// The broker needs the event even if this node does not have the channel.
	Always bool
}

// Target is an event for one channel, and where it goes.
type Target struct {
	Event
	Route
	Name    []byte   // of the channel
	Channel *Channel // nil if the event goes to another node
	Entered bool     // the hub holds a reference to the channel, which may be new

	on uint64 // the shards that it was reserved for
}

// frameBytes returns about how long the target's frame is, or will be.
func (t *Target) frameBytes() int {
	if t.Payload != nil {
		return len(t.Payload.frame) + len(t.Name)
	}
	return len(t.Frame)
}

// Posts are the events of one Publish. Their buffers are used again.
type Posts struct {
	App     *LiveApp
	Targets []Target // see Address

	posts  []post
	frames []byte
}

// maxPooledPosts keeps the lists of a very wide broadcast out of the pool.
const maxPooledPosts = 1 << 15

var scratches = sync.Pool{New: func() any { return new(Posts) }}

// release drops all references to the publisher's bytes, and returns s to the pool unless it is large.
func (s *Posts) release() {
	if cap(s.frames) > maxBatch || cap(s.posts) > maxPooledPosts {
		return
	}
	clear(s.posts)
	clear(s.Targets)
	s.App = nil
	s.posts, s.frames, s.Targets = s.posts[:0], s.frames[:0], s.Targets[:0]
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
			a.Reached(limitNames, string(c))
			return ErrChannelTooLong
		}
	}
	if longer(m.Event, MaxEvent) {
		a.Reached(limitNames, string(m.Event))
		return ErrEventTooLong
	}
	if len(m.Data) > h.cfg.MaxEventBytes {
		a.Reached(limitEventBytes, string(m.Event))
		return ErrTooLarge
	}
	if !json.Valid(m.Data) || !utf8.Valid(m.Data) {
		return ErrNotJSON
	}

	except, _ := parseSocketID(m.Except)
	s := scratches.Get().(*Posts)
	defer s.release()
	for i, c := range m.Channels {
		s.posts = append(s.posts, post{channel: c, event: m.Event, data: m.Data, except: except, sameEvent: i > 0})
	}
	return h.publish(a, s)
}

// publish publishes all posts of s, or none.
func (h *Hub) publish(a *LiveApp, s *Posts) error {
	s.App = a
	err := h.broker.Publish(s)
	for i := range s.Targets {
		if t := &s.Targets[i]; t.Entered {
			t.Channel.leave()
		}
	}

	switch {
	case err == nil:
		h.messages.Add(uint64(len(s.posts)))
	case errors.Is(err, ErrNoHome): // no limit
	case errors.Is(err, ErrOutgoingFull):
		a.Reached(limitOutgoing, string(s.posts[0].event))
	case errors.Is(err, ErrHubFull), errors.Is(err, ErrShardFull):
		a.Reached(LimitPendingEvents, string(s.posts[0].event))
	}
	return err
}

// Address makes the targets, with their frames. It gives up when they are more than shards and other nodes could ever
// take.
func (s *Posts) Address(route func(channel []byte) Route) error {
	h := s.App.hub
	if h.closed.Load() {
		return ErrClosed
	}

	for i := range s.posts {
		p := &s.posts[i]
		if kind := kindOf(p.channel); kind != nameless {
			s.addTarget(p, kind, route(p.channel))
		}
		if int64(len(s.frames)) > h.cfg.MaxPendingBytes+h.cfg.MaxOutgoingBytes {
			return ErrHubFull
		}
	}
	return nil
}

// addTarget makes a target of a post, unless it is certain that nobody listens and nothing keeps it.
func (s *Posts) addTarget(p *post, kind kind, r Route) {
	t := Target{Event: Event{Except: p.except, Origin: p.origin, Payload: p.payload}, Route: r, Name: p.channel}
	if t.Home == nil {
		if t.Entered = kind&cached != 0 || r.Always; t.Entered {
			t.Channel = s.App.enter(string(p.channel))
		} else if t.Channel = s.App.find(p.channel); t.Channel == nil {
			return
		}
		t.on = t.Channel.on.Load()
	}

	if p.payload == nil {
		from := len(s.frames)
		s.frames = appendEventOf(s.frames, p.event, p.channel, p.data, p.user)
		t.Frame = s.frames[from:] // the bytes stay when s.frames moves
	}
	s.Targets = append(s.Targets, t)
}

// Arrive calls accept under the lock of a target's channel, unless the channel is gone. It must follow Reserve, once
// for each target on this node.
func (t *Target) Arrive(accept func()) {
	c := t.Channel
	c.mu.Lock()
	defer c.mu.Unlock()
	c.app.hub.count(t.on, -t.frameBytes()) // toShards counts what the shards really get
	if c.kept || t.Entered {               // otherwise its last subscriber has left since addTarget
		accept()
		c.Review()
	}
}

// Reserve counts the frames as queued in every shard that they are for, unless the hub or a shard is full.
func (h *Hub) Reserve(targets []Target) error {
	if len(targets) == 0 {
		return nil
	}

	var need [maxShards]int64
	var total int64
	for i := range targets {
		t := &targets[i]
		n := int64(t.frameBytes())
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

// AwaitShards pauses while too much is queued. It is for those who deliver events without Reserve: the reader of a
// peer, and whoever releases held events. The pause is short, because fan-out waits for no socket. Meanwhile the peer
// drops or refuses events. The caller holds no channel's lock.
func (h *Hub) AwaitShards() {
	h.shed()
	if free := func() bool { return h.queued.Load() <= h.cfg.MaxPendingBytes }; !free() {
		Await(PauseLimit/2, free)
	}
}
