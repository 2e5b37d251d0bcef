package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/stranger"
	"pogod/internal/wake"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// Leader is what any node can ask of the leader. A *leader.Leader does the work, and returns errors while its node does
// not lead. A *Cluster forwards to the node that does.
type Leader interface {
	proposer.Submitter
	// Offer records a node's credits.
	Offer(c leader.Credits)
	// ReadIndex returns the index of an entry that covers everything answered before the call.
	ReadIndex(ctx context.Context) (uint64, error)
	// ResetTime sets cluster time back to the median of the voters' clocks.
	ResetTime(ctx context.Context) (leader.Reset, error)
	// Redefine replaces the definitions of the queues, if the current ones still have the hash base.
	Redefine(ctx context.Context, definitions []byte, hash, base string) error
}

// Raft is the part of *raft.Raft that a Cluster needs.
type Raft interface {
	LeaderWithID() (raft.ServerAddress, raft.ServerID)
	LastIndex() uint64
	RegisterObserver(o *raft.Observer)
	DeregisterObserver(o *raft.Observer)
	GetConfiguration() raft.ConfigurationFuture
	AddNonvoter(id raft.ServerID, address raft.ServerAddress, prevIndex uint64, timeout time.Duration) raft.IndexFuture
	AddVoter(id raft.ServerID, address raft.ServerAddress, prevIndex uint64, timeout time.Duration) raft.IndexFuture
	DemoteVoter(id raft.ServerID, prevIndex uint64, timeout time.Duration) raft.IndexFuture
	RemoveServer(id raft.ServerID, prevIndex uint64, timeout time.Duration) raft.IndexFuture
	LeadershipTransferToServer(id raft.ServerID, address raft.ServerAddress) raft.Future
}

// Config of a Cluster.
type Config struct {
	Identity  *identity.Identity
	Tokens    *identity.Tokens // the tokens with which nodes may join here
	Listener  net.Listener     // plain TCP; the Cluster puts TLS over it and closes it
	Advertise string           // host:port at which the members reach this node
	Name      string           // what people call this node
	Seeds     []string         // more addresses to look for members at
	Dir       *datadir.Dir     // counts the node's openings, and stores the members' addresses
	Standing  func() []byte    // the answer to Standings; may be nil
	HoldLevel uint64           // the cluster's feature level must not rise above it; 0: no limit
	Key       *forming.Key     // of the shared secret; nil: nodes join only by tokens
	// Call tells the empty node at an address that this member exists. It may be nil.
	Call     func(ctx context.Context, address string, self identity.Peer) error
	Disposal func() Disposal
	Clock    clock.Clock
	Log      *slog.Logger
}

// Services handle the cluster's messages. All except SendState and Differs must be set.
type Services struct {
	Raft    Raft
	Leader  Leader
	Applied func() uint64 // the entry that this node applied last
	// LeaderChanged is called, from one goroutine, when the leader changes or is lost, and when the connection to it is
	// up again. The node must then send its batches and credits again. It must return soon.
	LeaderChanged func()
	// Reaches reports whether this node's log has all entries after applied. If not, a node that
	// has only applied that far must get the data file first.
	Reaches func(applied uint64) bool
	// SendState writes this node's data file for the node with that id. If it is nil, no file is sent.
	SendState func(node string, w io.Writer) error
	// Level is the cluster's feature level, and Raise raises it, when this node leads.
	Level func() uint64
	Raise func(level uint64) error
	// Measured gets a reading of a peer's wall clock, taken between two readings of this node's Mono.
	Measured func(node string, wall time.Time, sent, received time.Duration)
	// LowSpace reports whether this node's disk is nearly full, so that another node should lead.
	LowSpace func() bool
	// Reload starts new PHP hosts, and returns when they have taken over.
	Reload func(ctx context.Context) error
	// Unwanted returns those of the queues from which this node takes no jobs. known is false while it starts.
	Unwanted func(queues []string) (unwanted []string, known bool)
	// Report returns what this node says about itself, in at most MaxReport bytes.
	Report func() ([]byte, error)
	// Pages answers a question about this node's pages, in at most MaxReport bytes.
	Pages func(question []byte) ([]byte, error)
	// Inquire answers a question about what this node's PHP does now.
	Inquire func(ctx context.Context, question []byte) ([]byte, error)
	// Compare has this node, which leads, compare the members' states. It does not wait.
	Compare func(after uint64, trusted string)
	// Digest says how far this node is with hashing its state at an entry. It does not wait.
	Digest func(entry uint64) []byte
	// Differs reports whether a member's state was last found to differ, so that another should lead. It does not wait.
	Differs func(node string) bool
}

// Cluster is this node's port to the others. It implements proposer.Submitter.
type Cluster struct {
	cfg       Config
	table     *peerTable
	stream    *stream
	transport transport

	ctx         context.Context // ended by Close
	cancel      context.CancelFunc
	wg          sync.WaitGroup
	closing     sync.Once
	serving     chan struct{} // closed by Serve
	services    Services      // set before serving is closed
	observed    chan raft.Observation
	connected   chan struct{}   // holds one signal: the connection to the leader is up
	whyOutdated chan error      // holds the reason why this node must not take part: see outdated.go
	joining     *stranger.Crowd // the nodes that want to join
	asking      *stranger.Crowd // those that look for their cluster
	sending     chan struct{}   // the data files that are being sent

	hub    func(node string, conn net.Conn)
	hasHub chan struct{} // closed when hub is set

	own      holder // this process
	holders  holders
	former   string // the address at which this node last ran; "": none
	disposal disposal
	foreign  sync.Map // has the addresses of [cluster] join at which another cluster answers

	offering sync.Mutex // keeps credits in their order; taken before mu

	mu          sync.Mutex // guards the rest; never held during network or file I/O, or while logging
	closed      bool
	conns       map[*conn]struct{}
	peerConns   map[*peerConn]struct{} // all that are up, dialed or accepted
	peers       map[string]*peer       // the other nodes, by id
	leader      string                 // as raft last reported it; "": nobody
	lastLeader  string                 // leader, or the one before it while none is known
	credits     *leader.Credits        // they wait to be sent with the next batch
	offers      offers
	lastRefused time.Time     // when a refused connection was last logged
	yieldAt     time.Duration // by Mono: the earliest time for the next yield
	unrenewed   error         // why the node's certificate could not be loaded or renewed
}

// observations bounds the queue of leader changes. If more come at once, watchLeader asks raft for
// the current leader.
const observations = 64

// Open starts accepting connections. Raft may start at once; peer connections and forwarding start with Serve.
func Open(cfg Config) (*Cluster, error) {
	own := identity.Peer{ID: cfg.Identity.Node, Address: cfg.Advertise, Name: cfg.Name}
	if err := checkPeer(own); err != nil {
		return nil, fmt.Errorf("[cluster] advertise: %w", err)
	}
	var err error
	if own.Version, err = cfg.Dir.Announce(); err != nil {
		return nil, err
	}

	c := &Cluster{
		cfg: cfg, table: newPeerTable(own), serving: make(chan struct{}), hasHub: make(chan struct{}),
		observed: make(chan raft.Observation, observations), connected: make(chan struct{}, 1),
		joining: stranger.NewCrowd(joins), asking: stranger.NewCrowd(handshakes), sending: make(chan struct{}, sends),
		whyOutdated: make(chan error, 1),
		conns:       map[*conn]struct{}{}, peerConns: map[*peerConn]struct{}{}, peers: map[string]*peer{},
	}
	c.table.now = cfg.Clock.Now
	c.own = holder{process: rand.Uint64() | 1, since: cfg.Clock.Mono()}
	cfg.Identity.Staple = func() []byte { return c.self().staple(cfg.Clock.Mono()) }
	c.holders.byNode = map[string]*hold{}
	known, err := readPeers(cfg.Dir)
	if err != nil {
		cfg.Log.Warn("cannot read the members' addresses; this node will learn them again "+
			"from members that connect to it, and from [cluster] join", "error", err)
	}
	c.table.learn(known...)
	if i := slices.IndexFunc(known, func(p identity.Peer) bool { return p.ID == own.ID }); i >= 0 {
		c.former = known[i].Address
	}

	c.ctx, c.cancel = context.WithCancel(context.Background())
	c.stream = &stream{c: c, conns: make(chan *conn), closed: make(chan struct{})}
	c.transport = newTransport(c.stream, cfg.Log)

	c.spawn(c.accept)        // ended by Close, which closes the listener
	c.spawn(c.refresh)       // ended by Close
	c.spawn(c.watchOutdated) // ended by Close
	return c, nil
}

// Transport connects raft to the other members. Its addresses are those of raftAddress.
func (c *Cluster) Transport() raft.Transport { return c.transport }

// Serve starts peer connections and forwarding. Call it only once.
func (c *Cluster) Serve(s Services) {
	c.services = s
	o := raft.NewObserver(c.observed, false, func(o *raft.Observation) bool {
		_, ok := o.Data.(raft.LeaderObservation)
		return ok
	})
	s.Raft.RegisterObserver(o)
	close(c.serving)

	// All are ended by Close.
	c.spawn(func() {
		c.watchLeader()
		s.Raft.DeregisterObserver(o)
	})
	c.spawn(c.sharePeers)
	c.spawn(c.promote)
	c.spawn(c.reopen)
	c.spawn(c.searchNames)
	for _, address := range c.cfg.Seeds {
		c.spawn(func() { c.dialSeed(address) })
	}
}

// Close stops everything. It waits for the entries that other nodes have asked for, until they are
// applied or raft is shut down. Requests that arrive meanwhile are refused.
func (c *Cluster) Close() error {
	var err error
	c.closing.Do(func() {
		c.cancel()
		err = errors.Join(c.cfg.Listener.Close(), c.transport.Close())
		c.transport.CloseStreams()
		c.mu.Lock()
		c.closed = true
		c.mu.Unlock()
		c.closeConns()
	})
	c.wg.Wait()
	return err
}

// spawn starts a goroutine that Close stops and waits for. It does nothing once Close has begun.
func (c *Cluster) spawn(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.wg.Go(f)
	}
}

// enter makes Close wait until the caller has called wg.Done. It returns false once Close has begun.
func (c *Cluster) enter() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.wg.Add(1)
	}
	return !c.closed
}

// pause waits for d, a signal on early, or Close.
func (c *Cluster) pause(d time.Duration, early <-chan struct{}) (woken bool) {
	over := make(chan struct{})
	defer c.cfg.Clock.AfterFunc(d, func() { close(over) }).Stop()
	select {
	case <-over:
	case <-early:
		return true
	case <-c.ctx.Done():
	}
	return false
}

// run serves a connection until it ends, and returns why it did. up reports whether it got past the greeting.
func (c *Cluster) run(k *conn) (up bool, err error) {
	defer func() { _ = k.Close() }()
	if k.node == c.cfg.Identity.Node {
		return false, errSelf
	}

	r := bufio.NewReaderSize(paced{k}, 64<<10)
	if err := c.awaitHolder(k, c.holders.claim); err != nil {
		c.turnAway(k, r, err)
		return false, err
	}
	defer c.holders.release(k.node, k.holder)
	h, err := c.meet(k, r)
	if err != nil {
		return false, err
	}

	pc := newPeerConn(k)
	pc.level, pc.dialed = h.level, k.dialed
	if !c.attach(pc) {
		return false, errSecond
	}
	c.heard(pc.node, h.applied)

	c.spawn(pc.write)                                               // ended by the end of the connection
	c.spawn(func() { c.pings(pc) })                                 // ended by the end of the connection
	pc.post(appendPeers(newFrame(opPeers, 1024), c.table.all()), 0) // it may have changed since the hello

	err = c.logMalformed(k, pc.read(r, c.handle))
	pc.end()
	c.detach(pc, err)
	c.withdraw(pc)
	return true, err
}

// withdraw cancels the credits that a peer offered over a connection that has ended, unless the
// peer has another connection. So a dead node gets no more jobs, although its session still lives.
func (c *Cluster) withdraw(pc *peerConn) {
	if o := pc.offered; o.Session != 0 && c.connFrom(pc.node) == nil {
		o.Workers = nil
		c.services.Leader.Offer(o)
	}
}

var (
	errSelf   = errors.New("this node itself answers at that address")
	errSecond = errors.New("there is a connection to that node already")
)

// logMalformed logs err if the peer broke the protocol, and returns it.
func (c *Cluster) logMalformed(k *conn, err error) error {
	if errors.Is(err, errMalformed) {
		c.cfg.Log.Warn("a connection was closed", "node", k.node, "from", k.RemoteAddr(), "error", err)
	}
	return err
}

// sharePeers stores the peer table in the data directory and sends it to the peers, whenever it changes.
func (c *Cluster) sharePeers() {
	for {
		peers := c.table.all()
		if err := WritePeers(c.cfg.Dir, peers); err != nil {
			c.cfg.Log.Warn("after a restart this node may not find the others", "error", err)
		}
		c.sendPeers(peers)
		if !wake.Wait(c.ctx, c.table.changed) {
			return
		}
	}
}

// sendPeers wakes the dialer of each known node, sends the peer table to all peers, and ends the
// connections of nodes that were removed.
func (c *Cluster) sendPeers(peers []identity.Peer) {
	for _, p := range peers {
		if p.ID != c.cfg.Identity.Node && p.Version != removed {
			wake.Signal(c.peer(p.ID).wake)
		}
	}

	for _, pc := range c.connections() {
		pc.post(appendPeers(newFrame(opPeers, 1024), peers), 0)
	}
	c.dropOutsiders()
}

// connections returns all peer connections that are up, dialed or accepted.
func (c *Cluster) connections() []*peerConn {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Collect(maps.Keys(c.peerConns))
}
