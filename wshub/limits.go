package wshub

import (
	"strings"
	"sync"
	"time"
)

// A client that is refused at a limit seldom tells anybody. So the hub counts each such refusal, and each thing that it
// drops, for the log and for LimitsReached.

// Limit is a limit of the hub, together with what happens when it is reached.
type Limit int

// The limits. A broker can reach the exported ones.
const (
	limitConnections Limit = iota
	limitAppConnections
	limitVisitorConnections
	limitVisitorSubscriptions
	limitVisitorBytes
	limitMembers
	limitClientEvents
	limitEventBytes
	limitHTTPEventBytes
	limitBatchEvents
	limitEventChannels
	limitMessageBytes
	LimitPendingEvents
	limitPendingSockets
	limitCache
	limitWebhooks
	LimitHistory
	limitMemory
	limitOutgoing
	limitBacklog
	limitSocketChannels
	limitSubscriptionRate
	limitUserBytes
	limitWatchlist
	limitNames
	limitRequest
	limitCount
)

const (
	hubKey     = "[websocket] "
	appKey     = "[[websocket.app]] "
	pendingKey = hubKey + "max_pending_bytes"
)

// limits describes each Limit. The names are part of the API. A limit without a key cannot be raised.
var limits = [limitCount]struct{ name, key, effect string }{
	limitConnections: {
		"connections", hubKey + "max_connections",
		"a socket was refused, because the node has too many; the limit of open files counts too",
	},
	limitAppConnections: {
		"app_connections", appKey + "max_connections", "a socket was refused, because its app has too many",
	},
	limitVisitorConnections: {
		"visitor_connections", hubKey + "max_visitor_connections",
		"a socket was refused, because its address has too many; if that is a proxy, name it in [web] trusted_proxies",
	},
	limitVisitorSubscriptions: {
		"visitor_subscriptions", hubKey + "max_visitor_subscriptions",
		"a subscription was refused, because its address has too many",
	},
	limitVisitorBytes: {
		"visitor_bytes", hubKey + "max_visitor_bytes",
		"a socket was closed or a subscription refused, because too much is kept for its address",
	},
	limitMembers: {"members", appKey + "max_members", "a user was refused, because a presence channel is full"},
	limitClientEvents: {
		"client_events", appKey + "max_client_events",
		"a client's event was dropped, because it has sent more in a second than it may",
	},

	limitEventBytes: {
		"event_bytes", hubKey + "max_event_bytes", "an event from PHP was refused, because it is too large",
	},
	limitHTTPEventBytes: {
		"http_event_bytes", hubKey + "max_http_event_bytes",
		"an event from the HTTP API or from a client was refused, because it is too large",
	},
	limitBatchEvents: {
		"batch_events", hubKey + "max_batch_events", "a batch was refused, because it has too many events",
	},
	limitEventChannels: {
		"event_channels", hubKey + "max_event_channels", "an event was refused, because it has too many channels",
	},
	limitMessageBytes: {
		"message_bytes", hubKey + "max_http_event_bytes",
		"a socket was closed, because its message is too large; no message may have over 257 KiB",
	},

	LimitPendingEvents:  {"pending_events", pendingKey, "an event was refused or dropped, because too many wait"},
	limitPendingSockets: {"pending_sockets", pendingKey, "a socket was closed, because too much waits in the hub"},
	limitCache: {
		"cache", pendingKey, "a cache channel's last event was dropped early, because the cache is full",
	},
	limitWebhooks: {"webhooks", pendingKey, "a webhook's event was dropped, because too many wait for the queue"},
	LimitHistory: {
		"history", hubKey + "history, max_history_events or max_history_bytes",
		"a client or a node has missed events that the history no longer has",
	},

	limitMemory: {
		"memory", "",
		`a socket, a subscription or a large event was refused, because the node's memory is used up; "pogod ` +
			`doctor" says how much it needs`,
	},
	limitOutgoing: {
		"outgoing", "",
		"an event was refused, because too much goes to another node at once: over 32 MiB, or less in little memory",
	},
	limitBacklog: {
		"backlog", "", "a socket was closed, because its client is 4 MiB behind, or has read nothing for 30 seconds",
	},
	limitSocketChannels: {"socket_channels", "", "a subscription was refused, because its socket has 1,024"},
	limitSubscriptionRate: {
		"subscription_rate", "", "a subscription was refused, because its socket or address subscribes too often",
	},
	limitUserBytes: {
		"user_bytes", "",
		"a user was refused, because its id has over 128 bytes, its channel_data over 8 KiB, or its user_info over " +
			"21 KiB",
	},
	limitWatchlist: {"watchlist", "", "a watchlist was cut to 100 users"},
	limitNames: {
		"names", "", "a name was refused, because a channel's has at most 256 characters, and an event's 200",
	},
	limitRequest: {
		"request", hubKey + "max_http_event_bytes",
		"a request was refused, because its body is too large, or it has over 100,000 channels in all",
	},
}

// logLimitEvery is how often the log tells of one limit at most.
const logLimitEvery = time.Minute

// LimitReached says how often a limit has refused or dropped something.
type LimitReached struct {
	Name   string
	Effect string // what was refused or dropped, and why
	Key    string // of pogod.toml, which raises the limit; "": there is none
	Count  uint64

	// Of the last time.
	LastAt  time.Time
	App     string
	Subject string // a channel, an event or an address; may be ""
}

// tally counts the times that one limit was reached.
type tally struct {
	mu           sync.Mutex // guards the rest; no other lock is taken under it
	count        uint64
	lastAt       int64 // the hub's time
	app, subject string

	logged   uint64 // count at the last line of the log
	loggedAt int64  // the hub's time
}

// Reached counts that a limit has refused or dropped something of this application. subject is the channel, the event
// or the address that it was about, or "". The caller may hold any lock.
func (a *LiveApp) Reached(l Limit, subject string) {
	t := &a.hub.tallies[l]
	t.mu.Lock()
	defer t.mu.Unlock()
	t.count++
	t.lastAt, t.app, t.subject = a.hub.time.Load(), a.ID, clip(subject)
}

// reached is Reached for a socket's address.
func (c *conn) reached(l Limit) {
	address := ""
	if p := c.visitor.address; p.IsValid() {
		address = p.Addr().String()
	}
	c.app.Reached(l, address)
}

// reachedBudget is reached for a socket that needs bytes from both its visitor's budget and the hub's.
func (c *conn) reachedBudget() {
	if c.visitor.over(c.shard.hub.cfg.MaxVisitorBytes) {
		c.reached(limitVisitorBytes)
	} else {
		c.reached(limitPendingSockets)
	}
}

// reachedForAnswer is reached for a socket whose answer finds no room, in the hub or else at its visitor.
func (c *conn) reachedForAnswer(overdrawn bool) {
	if overdrawn {
		c.reached(limitPendingSockets)
	} else {
		c.reached(limitVisitorBytes)
	}
}

// noteLongName counts a name that was refused, if the reason is its length.
func (a *LiveApp) noteLongName(name string, limit int) {
	if len(name) > limit {
		a.Reached(limitNames, name)
	}
}

// LimitsReached returns the limits that were reached since New.
func (h *Hub) LimitsReached() (all []LimitReached) {
	for l, about := range limits {
		t := &h.tallies[l]
		t.mu.Lock()
		count, lastAt, app, subject := t.count, t.lastAt, t.app, t.subject
		t.mu.Unlock()

		if count > 0 {
			all = append(all, LimitReached{
				Name: about.name, Effect: about.effect, Key: about.key, Count: count,
				LastAt: h.cfg.Clock.Now().Add(time.Duration(lastAt) - h.cfg.Clock.Boot()),
				App:    app, Subject: strings.ToValidUTF8(subject, ""),
			})
		}
	}
	return all
}

// logLimits writes a line for each limit that was reached since its last line, unless that line is too recent. now is
// the hub's time.
func (h *Hub) logLimits(now int64) {
	for l, about := range limits {
		times, app, subject := h.tallies[l].takeUnlogged(now)
		if times == 0 {
			continue
		}

		attrs := []any{"limit", about.name, "times", times, "app", app}
		if subject != "" {
			attrs = append(attrs, "subject", subject)
		}
		if about.key != "" {
			attrs = append(attrs, "raise", about.key)
		}
		h.cfg.Log.Warn("websocket: "+about.effect, attrs...)
	}
}

// takeUnlogged returns how many times the next line of the log must tell of; 0: no line is due.
func (t *tally) takeUnlogged(now int64) (times uint64, app, subject string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	tooSoon := t.logged > 0 && time.Duration(now-t.loggedAt) < logLimitEvery
	if t.count == t.logged || tooSoon {
		return 0, "", ""
	}

	times = t.count - t.logged
	t.logged, t.loggedAt = t.count, now
	return times, t.app, t.subject
}
