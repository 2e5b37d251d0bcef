package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/unauthenticated"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// Leader is what any node can ask of the leader. A *leader.Leader does the work, and returns errors while its node does
// not lead. A *Forwarder forwards to the node that does.
type Leader interface {
	proposer.Submitter
	// SetCredits records a node's credits.
	SetCredits(c leader.Credits)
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
	LogEnd    func() []byte    // the answer to LogEnds; may be nil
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
	Group   Group
	Leader  Leader
	Applied func() uint64 // the entry that this node applied last
	// WaitApplied waits until this node has applied an entry.
	WaitApplied func(ctx context.Context, index uint64) error
	// Standing must not wait.
	Standing func() Standing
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

// Cluster opens the port, connects the parts that use it, and passes each accepted connection to one of them.
type Cluster struct {
	Roster     *Roster
	Forwarder  *Forwarder
	Questions  *Questions
	Reads      *Reads
	Membership *Membership
	DataFiles  *DataFiles
	Hubs       *Hubs
	Seeds      *Seeds
	Renewal    *Renewal

	*thisNode
	cfg       Config
	services  *Services // empty until Serve
	table     *peerTable
	port      *port
	stream    *stream
	transport transport
	connector *connector
	admission *admission
	upkeep    *upkeep
	diskWatch *diskWatch
	copyCheck *copyCheck
	closing   sync.Once
}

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

	known, err := readPeers(cfg.Dir)
	if err != nil {
		cfg.Log.Warn("cannot read the members' addresses; this node will learn them again "+
			"from members that connect to it, and from [cluster] join", "error", err)
	}
	formerAddress := ""
	if i := slices.IndexFunc(known, func(p identity.Peer) bool { return p.ID == own.ID }); i >= 0 {
		formerAddress = known[i].Address
	}

	c := newCluster(cfg, own, formerAddress)
	c.table.learn(known...)
	cfg.Identity.Staple = func() []byte { return c.port.ownProcess().staple(cfg.Clock.Mono()) }
	c.transport = newTransport(c.stream, cfg.Log)

	c.spawn(c.accept)                  // ended by Close, which closes the listener
	c.spawn(c.Renewal.refresh)         // ended by Close
	c.spawn(c.copyCheck.watchOutdated) // ended by Close
	return c, nil
}

// newCluster connects the parts. Each uses only those that are made before it.
func newCluster(cfg Config, own identity.Peer, formerAddress string) *Cluster {
	node := &thisNode{self: own.ID, clock: cfg.Clock, log: cfg.Log, serving: make(chan struct{})}
	node.ctx, node.cancel = context.WithCancel(context.Background())
	services := &Services{}
	table := newPeerTable(own)
	table.now = cfg.Clock.Now
	c := &Cluster{thisNode: node, cfg: cfg, services: services, table: table}

	// Who is there, and who may connect.
	c.Roster = &Roster{
		thisNode: node, services: services, table: table,
		connected: make(chan struct{}, 1), peers: map[string]*peer{}, peerConns: map[*peerConn]struct{}{},
	}
	c.port = &port{
		thisNode: node, identity: cfg.Identity, table: table, roster: c.Roster,
		seeds: cfg.Seeds, disposal: cfg.Disposal, call: cfg.Call, conns: map[*conn]struct{}{},
		own:    nodeProcess{nonce: rand.Uint64() | 1, since: cfg.Clock.Mono()},
		claims: idClaims{byNode: map[string]*idClaim{}},
	}

	// Requests, and changes of the members.
	turns := newTurns(cfg.Clock)
	c.Questions = &Questions{roster: c.Roster}
	c.Reads = &Reads{thisNode: node, services: services, roster: c.Roster}
	c.Forwarder = &Forwarder{
		thisNode: node, services: services, table: table, roster: c.Roster,
		observed: make(chan raft.Observation, observations), turns: turns,
	}
	c.admission = &admission{
		thisNode: node, services: services, table: table, roster: c.Roster, port: c.port, forwarder: c.Forwarder,
		identity: cfg.Identity, tokens: cfg.Tokens, key: cfg.Key, advertise: cfg.Advertise,
		joining: unauthenticated.NewCrowd(joins), asking: unauthenticated.NewCrowd(handshakes),
	}
	c.Membership = &Membership{
		thisNode: node, services: services, table: table, roster: c.Roster, forwarder: c.Forwarder,
	}
	c.upkeep = &upkeep{
		thisNode: node, services: services, table: table, roster: c.Roster, port: c.port, membership: c.Membership,
		disposal: cfg.Disposal, holdLevel: cfg.HoldLevel,
		yielder: &yielder{thisNode: node, services: services, membership: c.Membership},
	}
	c.diskWatch = &diskWatch{thisNode: node, services: services, roster: c.Roster, membership: c.Membership}

	// Peer connections.
	c.connector = &connector{
		thisNode: node, services: services, table: table, roster: c.Roster, port: c.port,
		dir: cfg.Dir, holdLevel: cfg.HoldLevel,
		intake: newIntake(cfg.Dir.Path, func() bool { return services.LowSpace() }),
		responder: &responder{
			thisNode: node, services: services, admission: c.admission, membership: c.Membership, turns: turns,
		},
	}
	c.Seeds = &Seeds{
		thisNode: node, roster: c.Roster, port: c.port, connector: c.connector,
		seeds: cfg.Seeds, advertise: cfg.Advertise,
	}
	c.copyCheck = &copyCheck{
		thisNode: node, table: table, roster: c.Roster, port: c.port, connector: c.connector,
		dir: cfg.Dir, former: formerAddress, whyOutdated: make(chan error, 1),
	}

	// The other protocols of the port.
	c.stream = &stream{
		own: own, table: table, roster: c.Roster, port: c.port, closed: make(chan struct{}),
	}
	c.DataFiles = &DataFiles{
		thisNode: node, services: services, table: table, port: c.port,
		logEnd: cfg.LogEnd, sending: make(chan struct{}, sends),
	}
	c.Hubs = &Hubs{thisNode: node, table: table, port: c.port, hasHub: make(chan struct{})}
	c.Renewal = &Renewal{thisNode: node, port: c.port, identity: cfg.Identity, dir: cfg.Dir}
	return c
}

// Transport connects raft to the other members. Its addresses are those of raftAddress.
func (c *Cluster) Transport() raft.Transport { return c.transport }

// Disposable reports whether this node is disposable, by its certificate.
func (c *Cluster) Disposable() bool { return c.cfg.Identity.Credential != "" }

// Removed returns a channel that is closed when this node learns that it was removed from
// the cluster.
func (c *Cluster) Removed() <-chan struct{} { return c.table.gone }

// Outdated returns a channel that gets the reason why this node must stop, when its peers reveal
// that its data directory is an old copy.
func (c *Cluster) Outdated() <-chan error { return c.copyCheck.whyOutdated }

// Serve starts peer connections and forwarding. Call it only once.
func (c *Cluster) Serve(s Services) {
	*c.services = s
	o := raft.NewObserver(c.Forwarder.observed, false, func(o *raft.Observation) bool {
		_, ok := o.Data.(raft.LeaderObservation)
		return ok
	})
	s.Raft.RegisterObserver(o)
	close(c.serving)

	// All are ended by Close.
	c.spawn(func() {
		c.Forwarder.watchLeader()
		s.Raft.DeregisterObserver(o)
	})
	c.spawn(c.connector.sharePeers)
	c.spawn(c.upkeep.run)
	c.spawn(c.diskWatch.run)
	c.spawn(c.copyCheck.reopen)
	c.spawn(c.Seeds.searchNames)
	for _, address := range c.cfg.Seeds {
		c.spawn(func() { c.Seeds.dialSeed(address) })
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
		c.port.closeConns()
	})
	c.wg.Wait()
	return err
}

// thisNode is what the parts of a Cluster share: the node's id, clock and log, their lifetime, and one lock.
type thisNode struct {
	self  string // the node's id
	clock clock.Clock
	log   *slog.Logger

	ctx     context.Context // ended by Close
	cancel  context.CancelFunc
	wg      sync.WaitGroup
	serving chan struct{} // closed by Serve; no part may use the Services before

	// mu guards closed, and the fields of the parts that say so. It is never held during network or file I/O, or while
	// logging.
	mu     sync.Mutex
	closed bool
}

// spawn starts a goroutine that Close stops and waits for. It does nothing once Close has begun.
func (n *thisNode) spawn(f func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.closed {
		n.wg.Go(f)
	}
}

// enter makes Close wait until the caller has called wg.Done. It returns false once Close has begun.
func (n *thisNode) enter() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.closed {
		n.wg.Add(1)
	}
	return !n.closed
}

// pause waits for d, a signal on early, or Close.
func (n *thisNode) pause(d time.Duration, early <-chan struct{}) (woken bool) {
	over := make(chan struct{})
	defer n.clock.AfterFunc(d, func() { close(over) }).Stop()
	select {
	case <-over:
	case <-early:
		return true
	case <-n.ctx.Done():
	}
	return false
}
