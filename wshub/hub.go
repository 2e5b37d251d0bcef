package wshub

import (
	"cmp"
	"container/list"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
)

// Defaults of Config.
const (
	DefaultPing              = 30 * time.Second
	DefaultMaxEventBytes     = 256 << 10
	DefaultMaxHTTPEventBytes = 10 << 10
	DefaultMaxBatchEvents    = 10_000
	DefaultMaxEventChannels  = 100_000
	DefaultMaxPendingBytes   = 64 << 20
	DefaultMaxOutgoingBytes  = 32 << 20
	// DefaultMaxVisitorConnections lets everybody in an office have several pages open.
	DefaultMaxVisitorConnections   = 1000
	DefaultMaxVisitorSubscriptions = 20_000
	DefaultMaxVisitorBytes         = 8 << 20

	DefaultHistory          = 2 * time.Minute
	DefaultMaxHistoryEvents = 1000
	DefaultMaxHistoryBytes  = 1 << 20
)

// pongWait is how long a client may be silent beyond Config.Ping.
const pongWait = 30 * time.Second

// PauseLimit is how long the process may stand still before that counts as a pause.
const PauseLimit = 3 * time.Second

// Config of a hub. New copies it.
type Config struct {
	// Apps are the applications, at least one; IDs and keys are unique.
	Apps []App
	// Ping is activity_timeout: how long a client may be silent before it pings. Clients get it in whole seconds.
	// The hub pings after 1.25 times Ping, and closes the socket 30 s after Ping. 0: DefaultPing.
	Ping time.Duration
	// MaxEventBytes limits the data of an event. 0: DefaultMaxEventBytes.
	MaxEventBytes int
	// MaxHTTPEventBytes limits the data of an event from the HTTP API or from a client. 0: DefaultMaxHTTPEventBytes.
	MaxHTTPEventBytes int
	// MaxBatchEvents is how many events a batch of the HTTP API may have, and MaxEventChannels how many channels an
	// event of that API. 0: the defaults.
	MaxBatchEvents   int
	MaxEventChannels int
	// MaxPendingBytes is how many bytes may wait to be written. An event that waits for fan-out counts once for each
	// of its shards, and one shard may use half of the limit. When new events need the space, the hub closes the
	// sockets that are furthest behind. The last events of cache channels get an extra quarter, the bodies of
	// requests a half, and the work on them another half. 0: DefaultMaxPendingBytes.
	MaxPendingBytes int64
	// MaxOutgoingBytes is how many bytes publishers may give to the connection of another node at once. 0:
	// DefaultMaxOutgoingBytes.
	MaxOutgoingBytes int64
	// MaxConnections is how many sockets the hub accepts. 0: the process's limit of descriptors, minus a reserve.
	MaxConnections int
	// HasRoom reports whether the memory suffices for so many more sockets and subscriptions. nil: it always does.
	HasRoom func(sockets, subscriptions int) bool
	// HasMemory reports whether the memory suffices for so many more bytes of a large publish. nil: it always does.
	HasMemory func(bytes int64) bool
	// MaxVisitorConnections, MaxVisitorSubscriptions and MaxVisitorBytes limit a visitor: all sockets of one IPv4
	// address or IPv6 /64. They limit the number of sockets, their subscriptions, and the bytes that are kept only
	// for them. 0: the defaults. Loopback addresses have no such limits.
	MaxVisitorConnections   int
	MaxVisitorSubscriptions int
	MaxVisitorBytes         int64
	// History is how long a channel keeps its events for recovery. MaxHistoryEvents and MaxHistoryBytes limit each
	// channel's history. All histories together have a separate budget of MaxPendingBytes. 0: the defaults.
	History          time.Duration
	MaxHistoryEvents int
	MaxHistoryBytes  int
	// Broker joins this hub to the hubs of other nodes. nil: a single node.
	Broker Broker
	// PushWebhook stores a job durably. The node that runs the job must pass its payload to PostWebhook. After an
	// error, the hub calls PushWebhook again with the same key, and it makes one call at a time. It is required if
	// an App has a WebhookURL.
	PushWebhook func(ctx context.Context, key string, payload []byte) error
	// TrustedProxies are the proxies whose X-Forwarded-For header the hub believes.
	TrustedProxies []netip.Prefix
	// TLS makes the listener use TLS. Each socket then needs two goroutines and about 30 KB more. nil: no TLS.
	TLS *tls.Config
	// PollEvery makes readers sleep so long when no socket is ready, instead of waiting in the kernel. Under
	// testing/synctest, time passes only then. 0: they wait.
	PollEvery time.Duration
	// Clock measures time-outs. nil: the system's clock.
	Clock clock.Clock
	Log   *slog.Logger // nil: none
}

// Hub is a Pusher server. Its methods are safe from any goroutine.
type Hub struct {
	cfg    Config
	apps   map[string]*LiveApp // by ID
	keys   map[string]*LiveApp
	shards []*shard
	next   atomic.Uint64 // the shard of the next socket

	time          atomic.Int64 // "the hub's time": Config.Clock.Boot at the last tick, in nanoseconds
	queued        atomic.Int64 // bytes in the batches of all shards
	backlogBytes  atomic.Int64 // bytes in backlogs, and other bytes that are kept for a single socket
	shedding      sync.Mutex   // held by the goroutine that closes sockets when the budget is used up
	bodies        *allowance   // for the bodies of requests
	work          *allowance   // for what publishes make of them; it is taken after bodies
	visitors      visitors
	tallies       [limitCount]tally
	subscriptions atomic.Int64
	cache         cache
	counts        counts
	channels      atomic.Int64 // that have subscribers
	connections   atomic.Int64
	messages      atomic.Uint64
	slow          atomic.Uint64
	closed        atomic.Bool
	leaving       atomic.Bool

	broker       Broker
	hooks        *webhooks
	serials      *SerialClock
	historyBytes atomic.Int64
	histories    atomic.Int64 // channels that have a history
	deserted     atomic.Int64 // channels that are kept only for clients that may come back
	gaps         atomic.Uint64
	sweptAt      atomic.Int64 // the hub's time

	server  *fasthttp.Server
	running sync.WaitGroup // two goroutines a shard, and one for webhooks

	mu       sync.Mutex // guards the rest
	listener net.Listener
	handed   net.Listener          // of TakeFrom
	bridges  map[net.Conn]struct{} // connections without a descriptor of their own
	timer    clock.Timer           // of tick; nil when closed
}

// Status holds the statistics of a hub. Counters start at New.
type Status struct {
	Connections int    // sockets that are connected
	Channels    int    // channels that have subscribers
	Messages    uint64 // events accepted, counted once for each channel
	Slow        uint64 // sockets closed because their client did not read
	Pending     int64  // bytes that wait to be written

	Subscriptions int

	Peers        int    // hubs of other nodes that are connected
	History      int64  // bytes of events that are kept for recovery
	Gaps         uint64 // times that a channel's subscribers were told that they may have missed events
	Drops        uint64 // times that a peer could not take a channel's events, and got them from the history
	WebhooksLost uint64 // webhook events that were dropped because the queue did not accept jobs
	Unpushed     int    // bytes of webhook events that are not in the queue yet
}

// New starts a hub without a listener. Close ends it.
func New(cfg Config) (*Hub, error) {
	cfg.setDefaults()
	h := &Hub{cfg: cfg, apps: map[string]*LiveApp{}, keys: map[string]*LiveApp{}, bridges: map[net.Conn]struct{}{}}
	h.visitors = visitors{
		limit: cfg.MaxVisitorConnections, here: visitor{unlimited: true}, by: map[netip.Prefix]*visitor{},
	}
	h.cache = cache{
		hub: h, limit: int(cfg.MaxPendingBytes / 4), by: map[cacheKey]*list.Element{}, misses: map[cacheKey]int64{},
	}
	h.bodies, h.work = newAllowance(&cfg), newAllowance(&cfg)
	if err := h.addApps(); err != nil {
		return nil, err
	}

	for i := range min(runtime.GOMAXPROCS(0), maxShards) {
		s, err := newShard(h, i)
		if err != nil {
			for _, s := range h.shards {
				_ = s.poll.Close() // nothing uses it
			}
			return nil, err
		}
		h.shards = append(h.shards, s)
	}

	h.serials = newSerialClock(cfg.Clock.Now())
	h.hooks = startWebhooks(h)
	h.broker = cmp.Or[Broker](cfg.Broker, new(alone))
	h.broker.Start(h)
	h.server = h.newServer()
	for _, s := range h.shards {
		h.running.Go(s.read)   // ended by Close, which closes poll
		h.running.Go(s.fanOut) // ended by Close, which closes stop
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	h.time.Store(int64(cfg.Clock.Boot()))
	h.timer = cfg.Clock.AfterFunc(h.tickEvery(), h.tick)
	return h, nil
}

func (c *Config) setDefaults() {
	c.Ping = cmp.Or(c.Ping, DefaultPing)
	c.MaxEventBytes = cmp.Or(c.MaxEventBytes, DefaultMaxEventBytes)
	c.MaxHTTPEventBytes = cmp.Or(c.MaxHTTPEventBytes, DefaultMaxHTTPEventBytes)
	c.MaxBatchEvents = cmp.Or(c.MaxBatchEvents, DefaultMaxBatchEvents)
	c.MaxEventChannels = cmp.Or(c.MaxEventChannels, DefaultMaxEventChannels)
	c.MaxPendingBytes = cmp.Or(c.MaxPendingBytes, DefaultMaxPendingBytes)
	c.MaxOutgoingBytes = cmp.Or(c.MaxOutgoingBytes, DefaultMaxOutgoingBytes)
	c.MaxVisitorConnections = cmp.Or(c.MaxVisitorConnections, DefaultMaxVisitorConnections)
	c.MaxVisitorSubscriptions = cmp.Or(c.MaxVisitorSubscriptions, DefaultMaxVisitorSubscriptions)
	c.MaxVisitorBytes = cmp.Or(c.MaxVisitorBytes, DefaultMaxVisitorBytes)
	c.History = cmp.Or(c.History, DefaultHistory)
	c.MaxHistoryEvents = cmp.Or(c.MaxHistoryEvents, DefaultMaxHistoryEvents)
	c.MaxHistoryBytes = cmp.Or(c.MaxHistoryBytes, DefaultMaxHistoryBytes)
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	c.Clock = cmp.Or(c.Clock, clock.System())

	if c.MaxConnections <= 0 {
		c.MaxConnections = descriptors()
		if c.TLS != nil {
			c.MaxConnections = max(c.MaxConnections/3, 1) // each has a socket pair beside its own
		}
	}
}

func (h *Hub) addApps() error {
	if len(h.cfg.Apps) == 0 {
		return errors.New("a hub needs at least one application")
	}
	for _, one := range h.cfg.Apps {
		if h.apps[one.ID] != nil || h.keys[one.Key] != nil || one.ID == "" || one.Key == "" || one.Secret == "" {
			return fmt.Errorf("application %q needs a unique id, a unique key and a secret", one.ID)
		}
		one.MaxMembers = cmp.Or(one.MaxMembers, DefaultMaxMembers)
		one.MaxClientEvents = cmp.Or(one.MaxClientEvents, DefaultMaxClientEvents)

		a := &LiveApp{App: one, hub: h, channels: map[string]*Channel{}}
		h.apps[one.ID], h.keys[one.Key] = a, a
	}
	return nil
}

// descriptors returns how many descriptors sockets may use. An eighth of the process's limit, at most 1,024, is
// reserved for everything else.
func descriptors() int {
	var r unix.Rlimit
	if err := unix.Getrlimit(unix.RLIMIT_NOFILE, &r); err != nil {
		return 1024
	}
	n := int(min(r.Cur, 1<<30))
	return max(n-min(n/8, 1024), 1)
}

// newID returns 64 random bits.
func newID() uint64 {
	var b [8]byte
	_, _ = rand.Read(b[:]) // it never fails
	return binary.LittleEndian.Uint64(b[:])
}

// greeting tells a client its socket id, and how long it may be silent.
func (h *Hub) greeting(socketID string) []byte {
	seconds := max(int(h.cfg.Ping/time.Second), 1)
	return appendEvent(nil, "pusher:connection_established",
		"", `{"socket_id":"`+socketID+`","activity_timeout":`+strconv.Itoa(seconds)+`}`)
}

// Status returns the current statistics.
func (h *Hub) Status() Status {
	h.hooks.mu.Lock()
	defer h.hooks.mu.Unlock()
	broker := h.broker.Status()
	return Status{
		Connections: int(h.connections.Load()), Channels: int(h.channels.Load()), Messages: h.messages.Load(),
		Slow: h.slow.Load(), Pending: h.queued.Load() + h.backlogBytes.Load() + broker.Pending,
		Peers: broker.Peers, History: h.historyBytes.Load(), Subscriptions: int(h.subscriptions.Load()),
		Gaps: h.gaps.Load(), Drops: broker.Drops, WebhooksLost: h.hooks.lost, Unpushed: h.hooks.size,
	}
}

// tickEvery is the precision of time-outs.
func (h *Hub) tickEvery() time.Duration { return min(h.cfg.Ping/8, time.Second) }

// tick advances the hub's time, does all periodic work, and sets its own timer again.
//
// It pings a quarter later than Config.Ping, because pusher-js pings first unless it has events to read. The time for
// the answer counts from when the kernel took the ping, so a backlog does not count against the client.
func (h *Hub) tick() {
	now := int64(h.cfg.Clock.Boot())
	paused := time.Duration(now-h.time.Swap(now)) > PauseLimit
	ping := h.cfg.Ping + h.cfg.Ping/4
	pong := max(pongWait-h.cfg.Ping/4, pongWait/3)
	for _, c := range h.allConns() {
		c.checkTimeouts(now, ping, pong)
	}
	h.shed()

	if time.Duration(now-h.sweptAt.Load()) >= sweepEvery {
		h.sweptAt.Store(now)
		for _, c := range h.AllChannels() {
			if c.sweep(now) {
				h.AwaitShards()
			}
		}
	}
	h.counts.tell()
	h.logLimits(now)
	h.cache.forgetMisses(now)
	if !paused { // during a pause, other nodes may have reported these ends
		h.broker.EndDue(time.Duration(now))
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	if h.timer != nil {
		h.timer.Reset(h.tickEvery())
	}
}

// Drain stops accepting sockets and closes the open ones, so that their clients go to other nodes. It spreads the
// closes over up to five seconds, or until ctx ends. It also hands the channels over to the other nodes, and pushes
// the last webhooks. The hub accepts events until Close.
//
// The closes are spread because the clients reconnect at once, and the other nodes must keep up.
func (h *Hub) Drain(ctx context.Context) {
	h.stopListening()

	all := h.allConns()
	for i, c := range all {
		if wait := drainPause(i, len(all)); wait > 0 && ctx.Err() == nil {
			clock.Sleep(h.cfg.Clock, wait, ctx.Done())
		}
		c.close(closeReconnect, "the server leaves: reconnect")
	}

	h.broker.Flush()
	h.hooks.flush()
}

const (
	drainStep = 50 * time.Millisecond
	drainOver = 5 * time.Second
)

// drainPause is how long Drain waits before it closes socket i of n. Each step closes at least five sockets, which is
// a hundred a second.
func drainPause(i, n int) time.Duration {
	group := max(5, (n+int(drainOver/drainStep)-1)/int(drainOver/drainStep))
	if i > 0 && i%group == 0 {
		return drainStep
	}
	return 0
}

// stopListening refuses new connections, and lets handshakes that are under way end within
// a second.
func (h *Hub) stopListening() {
	h.leaving.Store(true)
	h.broker.Retire()

	h.mu.Lock()
	ln := h.listener
	h.listener = nil
	h.mu.Unlock()
	if ln == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = h.server.ShutdownWithContext(ctx) // the remaining connections time out
	_ = ln.Close()                        // Serve may not have passed it to the server yet
}

// Close stops the hub. It closes the sockets that Drain has not closed, gives their clients a second to answer, and
// then cuts off the rest. It is idempotent.
func (h *Hub) Close() {
	h.stopListening()
	if h.closed.Swap(true) {
		h.running.Wait()
		return
	}

	for _, s := range h.shards {
		s.mu.Lock()
		s.closed = true // no more sockets
		s.mu.Unlock()
	}
	for _, c := range h.allConns() {
		c.close(closeReconnect, "the server leaves: reconnect")
	}

	if gone := func() bool { return h.connections.Load() == 0 }; !Await(time.Second, gone) {
		for _, c := range h.allConns() {
			c.cutOff()
		}
		Await(time.Minute, gone) // a reader only needs its turn
	}
	h.broker.Close()
	h.hooks.stop()
	h.logLimits(h.time.Load())

	h.mu.Lock()
	if h.handed != nil {
		_ = h.handed.Close() // this also fails the connections that wait there
	}
	for c := range h.bridges {
		_ = c.Close() // the copy may be blocked on a client that does not read
	}
	h.timer.Stop()
	h.timer = nil
	h.mu.Unlock()

	for _, s := range h.shards {
		close(s.stop)
		_ = s.poll.Close() // which ends its reader
	}
	h.running.Wait()
}

// Await polls done for at most d, and reports whether it became true.
func Await(d time.Duration, done func() bool) bool {
	for end := time.Now().Add(d); !done(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}
