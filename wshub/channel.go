package wshub

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"math/bits"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"
)

// App is one application: its channels are its own.
type App struct {
	ID     string // what the server side names it by
	Key    string // what clients name it by; public
	Secret string // signs subscriptions
	// AllowedOrigins are the hosts whose pages may connect, as "example.org" or
	// "*.example.org"; "*" is every host. Clients that send no Origin are not asked. Empty:
	// every host.
	AllowedOrigins []string
	// Disabled refuses sockets and requests.
	Disabled bool
	// MaxConnections is how many sockets the application may have. 0: as many as the hub.
	MaxConnections int
	// MaxMembers is how many users a presence channel may have. 0: DefaultMaxMembers.
	MaxMembers int
	// MaxClientEvents is how many events a client may send in a second. 0:
	// DefaultMaxClientEvents; negative: none.
	MaxClientEvents int
	// SubscriptionCount tells the subscribers of a channel how many they are, once a second at
	// most. Presence channels have their members instead.
	SubscriptionCount bool
}

// mac is the signature of a text with the application's secret.
func (a *App) mac(text string) string {
	mac := hmac.New(sha256.New, []byte(a.Secret))
	mac.Write([]byte(text))
	return hex.EncodeToString(mac.Sum(nil))
}

// sign returns "key:signature" of a text, as clients show it.
func (a *App) sign(text string) string { return a.Key + ":" + a.mac(text) }

// signed reports whether auth is the application's signature of a text.
func (a *App) signed(auth, text string) bool {
	return hmac.Equal([]byte(auth), []byte(a.sign(text))) // in constant time
}

// origin reports whether a page of this origin, "https://host:port", may connect.
func (a *App) origin(origin string) bool {
	if origin == "" || len(a.AllowedOrigins) == 0 {
		return true
	}
	host := origin
	if _, rest, ok := strings.Cut(host, "://"); ok {
		host = rest
	}
	if i := strings.LastIndexByte(host, ':'); i > strings.LastIndexByte(host, ']') {
		host = host[:i]
	}
	host = strings.ToLower(host)
	for _, pattern := range a.AllowedOrigins {
		pattern = strings.ToLower(pattern)
		if suffix, ok := strings.CutPrefix(pattern, "*"); pattern == "*" || pattern == host || ok && suffix != "" && strings.HasSuffix(host, suffix) {
			return true
		}
	}
	return false
}

// kind is what a channel's name says of it; one can be several.
type kind uint8

const (
	private   kind = 1 << iota // wants a signature
	presence                   // says who is there
	encrypted                  // its events are the publisher's and the clients' secret
	cached                     // keeps its last event for who comes
	personal                   // of one user, who has signed in
	nameless                   // no client can subscribe to such a name
)

// MaxChannel and MaxEvent are the longest names, in characters.
const (
	MaxChannel = 256
	MaxEvent   = 200
)

const (
	personalPrefix = "#server-to-user-"
	watchPrefix    = "#user-" // of the hub's own channels, which say whether a user is there
)

func kindOf[S ~string | ~[]byte](channel S) kind {
	if len(channel) == 0 || len(channel) > MaxChannel {
		return nameless
	}
	name := channel
	if hasPrefix(name, personalPrefix) {
		return personal
	}
	for i := range len(name) {
		c := name[i]
		word := 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
		if !word && strings.IndexByte("_-=@,.;", c) < 0 {
			return nameless
		}
	}
	return prefixes(name)
}

// prefixes is kindOf for a name that is known to be good.
func prefixes[S ~string | ~[]byte](name S) (k kind) {
	switch {
	case hasPrefix(name, "presence-"):
		k, name = private|presence, name[len("presence-"):]
	case hasPrefix(name, "private-encrypted-"):
		k, name = private|encrypted, name[len("private-encrypted-"):]
	case hasPrefix(name, "private-"):
		k, name = private, name[len("private-"):]
	}
	if hasPrefix(name, "cache-") {
		k |= cached
	}
	return k
}

func hasPrefix[S ~string | ~[]byte](s S, prefix string) bool {
	return len(s) >= len(prefix) && string(s[:len(prefix)]) == prefix
}

// longer reports whether a name has more than most characters.
func longer(name []byte, most int) bool { return len(name) > most && utf8.RuneCount(name) > most }

// app is an App and its channels.
type app struct {
	App
	connections atomic.Int64
	mu          sync.RWMutex        // guards channels, and users of each
	channels    map[string]*channel // those that somebody uses
}

// channel numbers its events. Its lock is the outermost of those that are held together: the
// channel's, a shard's, a socket's. No two channels are locked at once.
type channel struct {
	app   *app
	name  string
	kind  kind
	users int           // its subscriptions, and whoever else needs it to stay
	on    atomic.Uint64 // bit i: shard i has subscribers. Changes under mu

	mu          sync.Mutex // guards the rest, and the order in which shards get events
	number      uint64     // of the last event
	subscribers int
	members     map[string]*member // of a presence channel, by user id
	online      int                // sockets that have signed in as the user whom the channel is about
}

// find returns the channel, nil when nobody uses it.
func (a *app) find(name []byte) *channel {
	a.mu.RLock()
	c := a.channels[string(name)]
	a.mu.RUnlock()
	return c
}

// enter returns the channel, which stays until leave.
func (a *app) enter(name string) *channel {
	a.mu.Lock()
	defer a.mu.Unlock()
	c := a.channels[name]
	if c == nil {
		c = &channel{app: a, name: name, kind: kindOf(name)}
		a.channels[name] = c
	}
	c.users++
	return c
}

func (c *channel) leave() {
	c.app.mu.Lock()
	defer c.app.mu.Unlock()
	if c.users--; c.users == 0 {
		delete(c.app.channels, c.name)
	}
}

// hand numbers an event and gives its frame to all shards that have subscribers now, so that
// every socket sees the same order. reserved are the shards in which the frame is counted as
// queued already. The caller holds mu.
func (c *channel) hand(h *Hub, frame []byte, reserved, except uint64) {
	c.number++
	on := c.on.Load()
	h.count(on&^reserved, len(frame))
	h.count(reserved&^on, -len(frame))
	for rest := on; rest != 0; rest &= rest - 1 {
		h.shards[bits.TrailingZeros64(rest)].put(c, c.number, frame, except)
	}
}

// count adds n bytes to what is queued in each of these shards.
func (h *Hub) count(on uint64, n int) {
	for ; on != 0; on &= on - 1 {
		h.shards[bits.TrailingZeros64(on)].queued.Add(int64(n))
		h.queued.Add(int64(n))
	}
}

// subscribeTo subscribes to a channel, as the member m of it or nil, and answers the client; again
// is no error. refused says why it cannot be.
func (c *conn) subscribeTo(name string, m *member) (refused string) {
	for _, sub := range c.channels {
		if sub.channel.name == name {
			sub.channel.mu.Lock()
			defer sub.channel.mu.Unlock()
			c.write(sub.channel.greeting(nil))
			return ""
		}
	}
	h := c.shard.hub
	if m != nil && c.visitor.over(h.cfg.MaxVisitorBytes) {
		return "too much is kept for the sockets of this address"
	}
	if len(c.channels) >= maxChannels || !c.visitor.subscribes(1, h.cfg.MaxVisitorSubscriptions) {
		return "too many channels on this socket, or on those of its address"
	}
	ch := c.app.enter(name)
	ch.mu.Lock()
	defer ch.mu.Unlock()
	sub := &subscription{conn: c, channel: ch}
	if m != nil && !ch.arrive(h, sub, m) {
		c.visitor.subscribes(-1, 0)
		ch.leave()
		return "the channel has as many members as it may have"
	}
	c.join(sub)
	// The client may have the next event published as soon as it reads this: it is on the list
	// before. No event overtakes the answer: the next one waits for the lock.
	answer := ch.greeting(nil)
	if ch.kind&cached != 0 {
		answer = h.cache.appendLast(answer, ch)
	}
	c.write(answer)
	return ""
}

// join makes a subscription count from the channel's next event on. The caller holds the
// channel's lock.
func (c *conn) join(sub *subscription) {
	ch := sub.channel
	sub.after = ch.number
	c.channels = append(c.channels, sub)
	c.shard.join(sub)
	if ch.subscribers++; ch.subscribers == 1 && !ch.internal() {
		c.shard.hub.channels.Add(1)
	}
	c.shard.hub.counts.note(ch)
}

// internal tells the hub's own channels: no client can name them.
func (c *channel) internal() bool { return c.kind == nameless }

// greeting appends the frame that says that a subscription is made. The caller holds the
// channel's lock.
func (c *channel) greeting(b []byte) []byte {
	data := "{}"
	if c.kind&presence != 0 {
		data = string(c.listing())
	}
	return appendEvent(b, "pusher_internal:subscription_succeeded", c.name, data)
}

func (c *conn) unsubscribe(name string) {
	if kindOf(name) == nameless { // the hub's own channels among them
		return
	}
	for i, sub := range c.channels {
		if sub.channel.name == name {
			last := len(c.channels) - 1
			c.channels[i], c.channels[last] = c.channels[last], nil
			c.channels = c.channels[:last]
			sub.end()
			return
		}
	}
}

// end takes a subscription back. The socket's reader calls it, once.
func (s *subscription) end() {
	h, ch := s.conn.shard.hub, s.channel
	ch.mu.Lock()
	s.conn.shard.leave(s)
	if ch.subscribers--; ch.subscribers == 0 && !ch.internal() {
		h.channels.Add(-1)
	}
	if s.member != nil {
		ch.depart(h, s)
	}
	h.counts.note(ch)
	ch.mu.Unlock()
	s.conn.visitor.subscribes(-1, 0)
	ch.leave()
}
