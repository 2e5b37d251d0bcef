package wshub

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"sync"
	"time"
	"unicode/utf8"
)

// What Publish returns, in the order of its checks.
var (
	// ErrNoApp is returned when no application of the hub has the id.
	ErrNoApp = errors.New("no such application")
	// ErrNoList is returned for a Message.List that is no JSON list of strings.
	ErrNoList = errors.New("channels are not a JSON list")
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

// ErrTooWide comes with ErrHubFull or ErrShardFull if even an idle hub would refuse the events.
var ErrTooWide = errors.New("publish to fewer channels at once, or less data")

// TooWide returns ErrTooWide with an error of that kind, for events that need more bytes than a limit allows.
func TooWide(kind error, need, limit int64) error {
	return fmt.Errorf("%w: it needs %d bytes at once, and may have %d: %w", kind, need, limit, ErrTooWide)
}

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
	List     []byte   // in place of Channels: their names as JSON
	Event    []byte
	Data     []byte // JSON; clients get it as a string
	Except   []byte // the id of a socket that does not get the event; any other text is ignored
}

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

	// Of a frame that Encode must make.
	of   *Posts
	post *post
	size int // about
}

// Encode makes the target's frame, if Address has left that for later. Such a frame is valid until the next Encode.
func (t *Target) Encode() {
	if t.post != nil {
		t.Frame = t.of.draft(t.post)
	}
}

// FrameBytes returns about how long the target's frame is, or will be.
func (t *Target) FrameBytes() int {
	switch {
	case t.Payload != nil:
		return len(t.Payload.frame) + len(t.Name)
	case t.post != nil:
		return t.size
	}
	return len(t.Frame)
}

// Posts are the events of one Publish. Their buffers are used again.
type Posts struct {
	App     *LiveApp
	Targets []Target // see Address

	body   claim // of the request that they come from, if any
	claim  claim // of all else
	posts  []post
	frames []byte
	bare   int // for Address: the bytes of the present event's frame without its channel; 0: not measured
}

// maxPooledPosts keeps the lists of a very wide broadcast out of the pool.
const maxPooledPosts = 1 << 10

var scratches = sync.Pool{New: func() any { return new(Posts) }}

// newPosts returns no posts yet. The caller must call release.
func (h *Hub) newPosts() *Posts {
	s := scratches.Get().(*Posts)
	s.claim = claim{of: h.work}
	return s
}

// release frees the claim, drops all references to the publisher's bytes, and returns s to the pool unless it is large.
func (s *Posts) release() {
	s.claim.free()
	if cap(s.frames) > maxBatch || cap(s.posts) > maxPooledPosts {
		return
	}
	clear(s.posts)
	clear(s.Targets)
	s.App, s.claim.of = nil, nil
	s.posts, s.frames, s.Targets = s.posts[:0], s.frames[:0], s.Targets[:0]
	scratches.Put(s)
}

// Publish gives an event to the homes of all its channels, or, with an error, to none. It may wait for memory, but for
// no socket. Only a large one waits for the connection to another node.
func (h *Hub) Publish(m Message) error {
	a := h.apps[string(m.App)]
	if a == nil {
		return ErrNoApp
	}
	s := h.newPosts()
	defer s.release()
	s.App = a

	err := s.takeToDecode(len(m.List), countItems(m.List)+len(m.Channels))
	if err == nil {
		err = s.add(m)
	}
	if err == nil {
		err = s.publish()
	}
	if err != nil {
		return a.noteFull(err, string(m.Event))
	}
	return nil
}

// add checks a message, and makes a post for each of its channels.
func (s *Posts) add(m Message) error {
	except, _ := parseSocketID(m.Except)
	addPost := func(channel []byte) {
		p := post{channel: channel, event: m.Event, data: m.Data, except: except, sameEvent: len(s.posts) > 0}
		s.posts = append(s.posts, p)
	}

	for _, name := range m.Channels {
		addPost(name)
	}
	if m.List != nil {
		var list []*string // null is not a valid name
		if err := json.Unmarshal(m.List, &list); err != nil || list == nil || slices.Contains(list, nil) {
			return ErrNoList
		}
		for _, name := range list {
			addPost([]byte(*name))
		}
	}

	a := s.App
	for i := range s.posts {
		if c := s.posts[i].channel; longer(c, MaxChannel) {
			a.Reached(limitNames, string(c))
			return ErrChannelTooLong
		}
	}
	if longer(m.Event, MaxEvent) {
		a.Reached(limitNames, string(m.Event))
		return ErrEventTooLong
	}
	if len(m.Data) > a.hub.cfg.MaxEventBytes {
		a.Reached(limitEventBytes, string(m.Event))
		return ErrTooLarge
	}
	if !json.Valid(m.Data) || !utf8.Valid(m.Data) {
		return ErrNotJSON
	}
	return nil
}

// publish publishes all posts, or none. It waits for its claim, and while there is a Shortage.
func (s *Posts) publish() error {
	if err := s.takeToPublish(); err != nil {
		return err
	}

	if err := s.offer(); err != nil {
		return s.offerAgain(err)
	}
	return nil
}

// offerAgain follows an offer that has failed with err. It repeats the offer while there is a Shortage, and patience.
func (s *Posts) offerAgain(err error) error {
	for end := time.Now().Add(patience - s.claim.waited); time.Now().Before(end); err = s.offer() {
		short, ok := errors.AsType[*Shortage](err)
		if !ok {
			break
		}
		Await(time.Until(end), func() bool { return short.IsOver() || s.App.hub.Closed() })
		s.frames, s.Targets = s.frames[:0], slices.Delete(s.Targets, 0, len(s.Targets))
	}
	return err
}

// offer gives the posts to the broker once.
func (s *Posts) offer() error {
	h := s.App.hub
	err := h.broker.Publish(s)
	for i := range s.Targets {
		if t := &s.Targets[i]; t.Entered {
			t.Channel.leave()
		}
	}

	if err == nil {
		h.messages.Add(uint64(len(s.posts)))
	}
	return err
}

// noteFull counts an event that was refused for lack of memory. It returns err.
func (a *LiveApp) noteFull(err error, event string) error {
	switch {
	case err == nil, errors.Is(err, ErrNoHome): // no limit
	case errors.Is(err, errNoMemory):
		a.Reached(limitMemory, event)
	case errors.Is(err, ErrOutgoingFull):
		a.Reached(limitOutgoing, event)
	case errors.Is(err, ErrHubFull), errors.Is(err, ErrShardFull):
		a.Reached(LimitPendingEvents, event)
	}
	return err
}

// Address makes the targets. It makes the frames of only the first few, because nothing has counted frames yet.
func (s *Posts) Address(route func(channel []byte) Route) error {
	if s.App.hub.closed.Load() {
		return ErrClosed
	}

	for i := range s.posts {
		p := &s.posts[i]
		if !p.sameEvent {
			s.bare = 0
		}
		if kind := kindOf(p.channel); kind != nameless {
			s.addTarget(p, kind, route(p.channel))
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

	switch {
	case p.payload != nil:
	case len(s.frames) < uncounted/2:
		t.Frame = s.draft(p)
		s.frames = s.frames[:len(s.frames)+len(t.Frame)] // the bytes stay when s.frames moves
	default:
		if s.bare == 0 {
			s.bare = len(s.draft(p)) - len(p.channel)
		}
		t.of, t.post, t.size = s, p, s.bare+len(p.channel)
	}
	s.Targets = append(s.Targets, t)
}

// draft makes the frame of a post behind the end of s.frames, where the next draft replaces it.
func (s *Posts) draft(p *post) []byte {
	end := len(s.frames)
	all := appendEventOf(s.frames, p.event, p.channel, p.data, p.user)
	s.frames = all[:end]
	return all[end:]
}

// Arrive calls accept under the lock of a target's channel, unless the channel is gone. It must follow Reserve, once
// for each target on this node.
func (t *Target) Arrive(accept func()) {
	t.Encode()
	c := t.Channel
	c.mu.Lock()
	defer c.mu.Unlock()
	c.app.hub.count(t.on, -t.FrameBytes()) // toShards counts what the shards really get
	if c.kept || t.Entered {               // otherwise its last subscriber has left since addTarget
		accept()
		c.Review()
	}
}

// Shortage is the error of a Broker.Publish that is worth a wait.
type Shortage struct {
	Kind   error       // ErrHubFull, one of its kinds, or ErrShardFull
	IsOver func() bool // reports whether another try may succeed
}

func (e *Shortage) Error() string { return e.Kind.Error() }
func (e *Shortage) Unwrap() error { return e.Kind }

// shortage lasts until the shards have space for what Reserve needs in each, and in all.
func (h *Hub) shortage(kind error, need []int64, total int64) error {
	limit := h.cfg.MaxPendingBytes
	isFull := func(s *shard) bool { return need[s.index] > 0 && s.queued.Load()+need[s.index] > limit/2 }
	return &Shortage{kind, func() bool {
		return h.queued.Load()+total <= limit && !slices.ContainsFunc(h.shards, isFull)
	}}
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
		n := int64(t.FrameBytes())
		for on := t.on; on != 0; on &= on - 1 {
			need[bits.TrailingZeros64(on)] += n
			total += n
		}
	}

	limit := h.cfg.MaxPendingBytes
	if total > limit {
		return TooWide(ErrHubFull, total, limit)
	}
	if most := slices.Max(need[:len(h.shards)]); most > limit/2 {
		return TooWide(ErrShardFull, most, limit/2)
	}

	if h.queued.Add(total) > limit {
		h.queued.Add(-total)
		return h.shortage(ErrHubFull, slices.Clone(need[:]), total)
	}
	for i, s := range h.shards {
		if need[i] > 0 && s.queued.Add(need[i]) > limit/2 {
			for j, s := range h.shards[:i+1] {
				s.queued.Add(-need[j])
			}
			h.queued.Add(-total)
			return h.shortage(ErrShardFull, slices.Clone(need[:]), total)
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
