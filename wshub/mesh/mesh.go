package mesh

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/wshub"
)

// Cluster is how a hub reaches the hubs of the other nodes.
type Cluster struct {
	// Node is the id of this node.
	Node string
	// Others returns the names of the other nodes by their ids, including nodes that are down.
	Others func() map[string]string
	// Lasting is Others without the disposable nodes.
	Lasting func() map[string]string
	// Disposable says that this node is never the home of a channel: see disposable.go.
	Disposable bool
	// ToDisposable reports the same of the node at the other end of a connection. It must not rely on that node's word.
	ToDisposable func(net.Conn) bool
	// Dial connects to a node, which passes its end of the connection to ServePeer. Dial returns within seconds. The
	// connection's Close must not block.
	Dial func(node string) (net.Conn, error)
	// KnowsLeader reports whether this node knows a leader of the cluster. It must not block.
	KnowsLeader func() bool
	// Features returns those of the cluster's feature level. Other packets and fields are not sent. It must not block.
	Features func() *command.Features
}

const (
	// roundEvery is how often peers are pinged. Time among peers is counted in such rounds.
	roundEvery  = 500 * time.Millisecond
	redialAfter = 200 * time.Millisecond
	// meetWithin is how long a node waits for its peers when it joins and when it leaves.
	meetWithin = time.Second
)

// Mesh is the wshub.Broker of a node in a cluster. It holds the hub's connections to the other hubs.
type Mesh struct {
	Cluster
	hub    *wshub.Hub
	cfg    wshub.Config    // the hub's
	apps   map[string]*app // by ID
	ledger *ledger

	held     heldBytes     // of events that wait for their home to be known
	outgoing atomic.Int64  // bytes that publishers are about to give to peers: see reserve
	drops    atomic.Uint64 // see wshub.Status

	process   uint64               // see hello.Process
	view      atomic.Pointer[view] // replaced under mu
	published *traffic             // by this node
	turns     atomic.Uint32        // as peer.turns, for this node's own events
	lasting   atomic.Int32         // len(Lasting()) in the last round
	doubted   atomic.Bool          // a doubt for all homes has come since the view was last settled
	maxPause  time.Duration        // see wasSilent
	tickets   atomic.Uint64
	pingedAt  atomic.Pointer[time.Time]
	pingedIn  atomic.Uint32 // a copy of round, for callers that cannot take mu
	questions sync.Map      // ticket to chan []byte: the questions that wait for an answer

	wake    chan struct{} // holds one signal: there is a new view
	life    context.Context
	end     context.CancelFunc // called under mu
	running sync.WaitGroup

	// mu guards the rest. Publishers hold it for reading. It is taken before every other lock.
	mu          sync.RWMutex
	peers       map[string]*peer    // by node
	dialing     map[string]bool     // nodes that a goroutine keeps connected
	absent      map[string]*absence // by node
	died        bool                // a node may have died with unsent events, and the channels were not told yet
	doubts      []packet            // sayDoubt packets that moveChannels has yet to apply to this node's channels
	status      status              // the last one sent to the peers
	lastSettled *view               // the last settled view since Join; nil: none yet
	serving     bool                // between Join and Drain; never on a disposable node
	done        bool                // see status.Done
	hasLeader   bool                // KnowsLeader() in the last round

	// The keys are the known hubs: every lasting node that was a peer, until it says bye or is removed.
	// The value is the round of the node's last pong, or 1 before its first. The node has received everything
	// that this node sent it before that round.
	lastPong map[string]uint32

	round        uint32 // the current round
	completeAt   uint32 // the last round in which this node had all peers that others have
	ineligibleAt uint32 // the last round in which this node took no channels
	settledAt    uint32 // the last round in which the view was settled by agreement
	aloneFrom    uint32 // the first round in which this node may go on without any peer
	apartFrom    uint32 // the first round whose events the other side of a partition may lack; 0: none to tell
}

// New returns the broker for the Config of one hub. Call Join when that hub exists. The hub's Close ends it.
func New(cluster Cluster) *Mesh {
	m := &Mesh{
		Cluster: cluster, published: new(traffic), apps: map[string]*app{},
		process: rand.Uint64() | 1, maxPause: silenceLimit, round: 1, wake: make(chan struct{}, 1),
		peers: map[string]*peer{}, dialing: map[string]bool{},
		lastPong: map[string]uint32{}, absent: map[string]*absence{},
	}
	m.life, m.end = context.WithCancel(context.Background())
	m.view.Store(&view{self: !m.Disposable, agreed: true, settled: true})
	return m
}

// Start implements wshub.Broker.
func (m *Mesh) Start(h *wshub.Hub) {
	m.hub, m.cfg = h, h.Config()
	m.ledger = newLedger(m)
	for id, a := range h.Apps() {
		m.apps[id] = &app{LiveApp: a, mesh: m, seed: hashOf(0, id)}
	}
}

// Status implements wshub.Broker.
func (m *Mesh) Status() wshub.Status {
	return wshub.Status{Peers: len(m.view.Load().peers), Pending: m.held.Load(), Drops: m.drops.Load()}
}

// EndDue implements wshub.Broker.
func (m *Mesh) EndDue(now time.Duration) { m.ledger.endDue(now) }

// LacksPeer implements wshub.Broker.
func (m *Mesh) LacksPeer() bool { return len(m.view.Load().lasting) < int(m.lasting.Load()) }

// Join connects the hub to the other hubs, and takes its share of the channels. It waits at most a
// second for nodes that are down, or findHomesWithin on a disposable node. Call it once, before you serve sockets or
// publish events.
func (m *Mesh) Join() {
	m.running.Go(m.moveChannels) // ended by Close
	m.running.Go(m.countRounds)  // ended by Close

	if m.Disposable {
		wshub.Await(findHomesWithin, m.reachesHomes)
		return
	}
	wshub.Await(meetWithin, func() bool {
		v := m.view.Load()
		return len(v.peers) >= len(m.Others()) && v.agreed
	})
	m.change(func() { m.serving = true })
}

// change calls f under mu, and then updates the view.
func (m *Mesh) change(f func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f()
	m.update()
}

func (m *Mesh) countRounds() {
	for open := true; open; open = wake.Wait(m.life, time.After(roundEvery)) {
		others := m.Others()
		m.lasting.Store(int32(len(m.Lasting())))
		m.change(func() {
			m.hasLeader = m.KnowsLeader()
			m.ping()
			m.track(others)
			m.tellAbsences(absentFor)
		})
	}
}

// ping begins a round. The caller holds mu.
func (m *Mesh) ping() {
	now := time.Now() // before the check, or a pause that follows it would go unnoticed
	if m.wasSilent() {
		for _, p := range m.peers {
			m.detach(p)
		}
	}

	m.round++
	m.pingedIn.Store(m.round)
	m.pingedAt.Store(&now)
	m.view.Load().broadcast(&packet{verb: sayPing, reached: m.hub.Serials().Now(), round: uint64(m.round)})
}

// wasSilent reports whether this node was paused for so long that its peers count it as lost. The node must then drop
// their unread packets. Their later events have gone to other homes, so the unread events would get higher serials
// than events that were published after them.
func (m *Mesh) wasSilent() bool {
	at := m.pingedAt.Load()
	return at != nil && time.Since(*at) > m.maxPause
}

// track dials nodes that have joined the cluster, and forgets nodes that were removed. Of two nodes, the one with the
// smaller id dials. The caller holds mu.
func (m *Mesh) track(others map[string]string) {
	for node := range others {
		if m.Node < node && !m.dialing[node] {
			m.dialing[node] = true
			m.running.Go(func() { m.keepConnected(node) }) // ended by Close, or by the node's removal
		}
	}

	removed := func(node string) bool {
		_, member := others[node]
		p := m.peers[node]
		return !member && (p == nil || m.round-p.metAt > strangerRounds)
	}
	for node, p := range m.peers {
		if removed(node) {
			p.close()
		}
	}
	for node := range m.absent {
		if removed(node) {
			m.endAbsence(node, 0)
		}
	}
	maps.DeleteFunc(m.lastPong, func(node string, _ uint32) bool { return removed(node) })
	m.ledger.forgetNodes(removed)
}

func (m *Mesh) keepConnected(node string) {
	defer m.change(func() { delete(m.dialing, node) })
	for open := true; open; open = wake.Wait(m.life, time.After(redialAfter)) {
		if _, member := m.Others()[node]; !member {
			return
		}
		if conn, err := m.Dial(node); err == nil {
			m.ServePeer(node, conn)
		}
	}
}

// ServePeer serves a connection to the hub of another node until the connection ends, and then closes it.
func (m *Mesh) ServePeer(node string, conn net.Conn) {
	p := newPeer(m, node, conn)
	p.disposable = m.ToDisposable(conn)
	var writer sync.WaitGroup
	writer.Go(p.write) // ended by p.close
	defer writer.Wait()
	defer p.close()

	// A hub that has said bye must not greet a peer again: the peer would then count it as lost.
	r := bufio.NewReaderSize(p, writePart)
	if m.closed() || !m.greet(p, r) || !m.attach(p) {
		return
	}
	defer m.running.Done()

	var k packet
	var err error
	for err == nil {
		if err = readPacket(r, &k); err == nil {
			err = m.receive(p, &k)
		}
	}

	m.change(func() { m.detach(p) })
	if !errors.Is(err, errBye) && !m.hub.Closed() && (!m.Disposable || !p.disposable) {
		m.cfg.Log.Warn("websocket: lost the connection to the hub of another node", "node", node, "reason", err)
	}
}

// hello is the first packet each way.
type hello struct {
	Process uint64              // a random id that changes at each start of the node
	Apps    map[string]*appMark // by id
	StoodIn bool                // the sender's facts replace those of the receiver: see ledger.overrules
}

// greet exchanges hellos, and reports whether that worked.
func (m *Mesh) greet(p *peer, r *bufio.Reader) bool {
	own := hello{m.process, m.appMarks(), m.ledger.overrules(p.node)}
	body, _ := json.Marshal(own) // of strings
	p.send(&packet{verb: sayHello, reached: m.hub.Serials().Now(), body: body})

	var k packet
	var theirs hello
	if readPacket(r, &k) != nil || k.verb != sayHello || json.Unmarshal(k.body, &theirs) != nil {
		return false
	}
	p.process, p.apps = theirs.Process, theirs.Apps
	m.hub.Serials().Advance(k.reached)
	m.mu.RLock()
	p.heard = m.lastPong[p.node]
	m.mu.RUnlock()

	// The peer's facts replace this node's. If each has stood in for the other, the smaller id wins.
	if theirs.StoodIn && !p.disposable && (!own.StoodIn || p.node < m.Node) {
		m.ledger.forgetFacts(p)
	}
	return true
}

// attach adds a peer to the mesh, and counts its reader in m.running. It returns false if the mesh is closed.
func (m *Mesh) attach(p *peer) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed() {
		return false
	}

	if former := m.peers[p.node]; former != nil {
		m.detach(former)
	}
	m.peers[p.node], p.metAt = p, m.round
	p.isNew = m.lastPong[p.node] == 0
	m.endAbsence(p.node, p.process)
	m.running.Add(1)

	// The peer may have kept channels while the two were apart. They did not get what was published here.
	if !p.disposable {
		m.lastPong[p.node] = m.unconfirmed(p.node)
		p.send(&packet{verb: sayDoubt, body: m.published.since(m.lastPong[p.node])})
	}
	m.update()
	return true
}

// detach removes a peer and closes its connection. Unless the peer said bye, the channels that this node has
// published to through it since its last pong are in doubt. The caller holds mu.
func (m *Mesh) detach(p *peer) {
	if m.peers[p.node] != p {
		return
	}
	delete(m.peers, p.node)
	p.close()
	p.turns.Add(1)
	p.lostAt.Store(max(m.hub.Time(), 1))

	if p.saidBye {
		delete(m.lastPong, p.node)
		return
	}
	if !m.Disposable {
		m.absent[p.node] = &absence{process: p.process, since: m.hub.Time(), disposable: p.disposable}
	}
	if p.disposable {
		return
	}
	m.aloneFrom = m.round + aloneRounds
	m.spreadDoubt(packet{body: p.sent.since(m.unconfirmed(p.node)), node: p.node})
}

var (
	errBye    = errors.New("the node has left")
	errSilent = errors.New("this node was paused")
)

// receive handles a packet. An error ends the connection.
func (m *Mesh) receive(p *peer, k *packet) error {
	if m.wasSilent() {
		return errSilent
	}
	if p.lostAt.Load() != 0 {
		return io.EOF // the peer was detached, and a newer connection may have replaced it
	}
	m.hub.Serials().Advance(max(k.reached, k.Serial))
	if err := p.resolve(k); err != nil || m.ignores(p, k.verb) {
		return err
	}

	switch k.verb {
	case sayPayload: // resolve has noted it
	case sayPing:
		if m.view.Load().settled { // only then has every event from the peer found its home
			p.send(&packet{verb: sayPong, round: k.round})
		}
	case sayPong:
		m.change(func() { m.confirm(p, uint32(k.round)) })
	case sayStatus:
		var s status
		if err := json.Unmarshal(k.body, &s); err != nil {
			return err
		}
		m.change(func() { m.setStatus(p, s) })
	case sayDoubt:
		m.receiveDoubt(p, k)
	case sayBye:
		m.change(func() { p.saidBye = !p.status.Eligible })
		return errBye
	case sayQuestion:
		return m.answer(p, k)
	case sayAnswer:
		m.answered(k)
	default:
		if a := m.apps[k.app]; a != nil {
			a.receive(p, k)
		}
	}
	return nil
}

// receive handles a packet that is about a channel.
func (a *app) receive(p *peer, k *packet) {
	if k.verb == sayReported {
		a.mesh.ledger.learn(fact{a, k.channel, k.user}, k.present, k.stamp)
		return
	}
	if m := a.mesh; k.verb == sayPublish && p.disposable {
		// The publisher may be gone when a partition heals, so this node tells the doubt.
		m.published.note(hashOf(a.seed, k.channel), m.pingedIn.Load())
	}
	if k.payload != nil && a.skips(k) {
		return
	}
	a.mesh.hub.AwaitShards()

	c := a.lock(k.channel)
	defer c.Release()
	switch {
	case p.gone(): // drop it
	case k.verb < saySnapshot || k.verb == sayMiss: // the verbs that go to a home
		c.fromFollower(p, k)
	case p == c.source:
		c.fromHome(k)
	}
}

// lost returns the known hubs that neither this node nor a peer reaches, each with its lastPong. cutOff is true if they
// are more than half of all known hubs, this one included, or if view.outnumbered is set.
func (m *Mesh) lost() (nodes map[string]uint32, cutOff bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	nodes = maps.Clone(m.lastPong)
	for _, p := range m.view.Load().lasting {
		delete(nodes, p.node)
		for _, node := range p.status.Peers {
			delete(nodes, node)
		}
	}
	return nodes, 2*len(nodes) > len(m.lastPong)+1 || m.view.Load().outnumbered
}

// Retire makes the other nodes take this node's channels. Its sockets still get their events.
func (m *Mesh) Retire() { m.change(func() { m.serving = false }) }

// Flush implements wshub.Broker.
func (m *Mesh) Flush() {
	wshub.Await(meetWithin, m.handedOver) // then other nodes report webhooks
	m.ledger.flush()
}

// handedOver reports whether a node that has retired is rid of its channels.
func (m *Mesh) handedOver() bool { return m.Disposable || m.view.Load().settled }

func (m *Mesh) closed() bool { return m.life.Err() != nil }

// Close says bye if all channels are handed over in time, and closes the connections.
func (m *Mesh) Close() {
	settled := wshub.Await(meetWithin, m.handedOver)
	m.mu.Lock()
	m.tellAbsences(0) // this node may be the only one that knows about the absent nodes
	m.end()
	v := m.view.Load()
	m.mu.Unlock()

	if settled {
		v.broadcast(&packet{verb: sayBye}) // which they answer by closing
		wshub.Await(meetWithin, func() bool { return len(m.view.Load().peers) == 0 })
	}
	for _, p := range v.peers {
		p.close()
	}
	m.running.Wait()
}
