package wshub

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"
)

// App is one application. Each application has its own channels.
type App struct {
	ID     string // identifies it to publishers
	Key    string // identifies it to clients; public
	Secret string // signs subscriptions
	// AllowedOrigins are the hosts whose pages may connect, such as "example.org" or "*.example.org". "*" or an empty
	// list allows every host. Clients that send no Origin header are always allowed.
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
	// SubscriptionCount sends the number of subscribers to the subscribers of a channel, at most once a second.
	// Presence channels get their members instead.
	SubscriptionCount bool
	// WebhookURL is where webhooks are posted; "": no webhooks. WebhookEvents names the events to report.
	WebhookURL    string
	WebhookEvents []string
}

// mac is the signature of a text with the application's secret.
func (a *App) mac(text string) string {
	mac := hmac.New(sha256.New, []byte(a.Secret))
	mac.Write([]byte(text))
	return hex.EncodeToString(mac.Sum(nil))
}

// sign returns "key:signature" of a text, as clients send it.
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

	host := strings.ToLower(origin)
	if _, rest, ok := strings.Cut(host, "://"); ok {
		host = rest
	}
	if i := strings.LastIndexByte(host, ':'); i > strings.LastIndexByte(host, ']') {
		host = host[:i]
	}

	return slices.ContainsFunc(a.AllowedOrigins, func(pattern string) bool {
		name, wildcard := strings.CutPrefix(strings.ToLower(pattern), "*")
		return host == name || wildcard && strings.HasSuffix(host, name)
	})
}

// kind is a set of flags that follow from a channel's name.
type kind uint8

const (
	private   kind = 1 << iota // needs a signature
	presence                   // has a list of members
	encrypted                  // only the publisher and the clients can read its events
	cached                     // keeps its last event for new subscribers
	personal                   // for one signed-in user
	nameless                   // an invalid name, or an internal channel: no client can subscribe
)

// MaxChannel and MaxEvent are the longest names, in characters.
const (
	MaxChannel = 256
	MaxEvent   = 200
)

const (
	personalPrefix = "#server-to-user-"
	watchPrefix    = "#user-" // of internal channels, which say whether a user is online
)

func kindOf[S ~string | ~[]byte](name S) (k kind) {
	if len(name) == 0 || len(name) > MaxChannel {
		return nameless
	}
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

	switch {
	case hasPrefix(name, "presence-"):
		k, name = private|presence, name[len("presence-"):]
	case hasPrefix(name, "private-encrypted-"):
		k, name = private|encrypted, name[len("private-encrypted-"):]
	case hasPrefix(name, "private-"):
		k, name = private, name[len("private-"):]
	case hasPrefix(name, "private"), hasPrefix(name, "presence"): // Reverb protects these too
		k = private
	}
	if hasPrefix(name, "cache-") {
		k |= cached
	}
	return k
}

func hasPrefix[S ~string | ~[]byte](s S, prefix string) bool {
	return len(s) >= len(prefix) && string(s[:len(prefix)]) == prefix
}

// longer reports whether a name has more than limit characters.
func longer(name []byte, limit int) bool { return len(name) > limit && utf8.RuneCount(name) > limit }

// LiveApp is an App in a running hub, with its channels.
type LiveApp struct {
	App
	hub         *Hub
	connections atomic.Int64
	mu          sync.RWMutex        // guards channels, and refs of each
	channels    map[string]*Channel // the channels with refs > 0
}

// find returns the channel, or nil if it does not exist. It takes no reference.
func (a *LiveApp) find(name []byte) *Channel {
	a.mu.RLock()
	c := a.channels[string(name)]
	a.mu.RUnlock()
	return c
}

// enter returns the channel, and creates it if necessary. It takes a reference, which leave gives back.
func (a *LiveApp) enter(name string) *Channel {
	a.mu.Lock()
	defer a.mu.Unlock()
	c := a.channels[name]
	if c == nil {
		var part Part
		c, part = a.hub.broker.Open(a, name)
		c.app, c.name, c.kind, c.part = a, name, kindOf(name), part
		a.channels[name] = c
	}
	c.refs++
	return c
}

func (c *Channel) leave() {
	c.app.mu.Lock()
	defer c.app.mu.Unlock()
	if c.refs--; c.refs == 0 {
		delete(c.app.channels, c.name)
	}
}

// Acquire returns the channel locked, and creates it if necessary. The caller must call Release.
func (a *LiveApp) Acquire(name string) *Channel {
	c := a.enter(name)
	c.mu.Lock()
	return c
}

// Release reviews the channel after a change, and undoes Acquire.
func (c *Channel) Release() {
	c.Review()
	c.mu.Unlock()
	c.leave()
}

func (a *LiveApp) appendChannels(list []*Channel) []*Channel {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return slices.AppendSeq(slices.Grow(list, len(a.channels)), maps.Values(a.channels))
}

// AllChannels returns the channels of all applications.
func (h *Hub) AllChannels() (list []*Channel) {
	for _, a := range h.apps {
		list = a.appendChannels(list)
	}
	return list
}
