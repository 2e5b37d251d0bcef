package wshub

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
)

// Cluster is how a hub reaches those of the other nodes.
type Cluster struct {
	// Node is the id of this node.
	Node string
	// Others returns the names of the other nodes by their ids, also of those that are down.
	Others func() map[string]string
	// Dial connects to a node, which gives its end to ServePeer. It returns within seconds. Close of the
	// connection must not wait.
	Dial func(node string) (net.Conn, error)
	// KnowsLeader reports whether this node knows a leader of the cluster. It must not wait.
	KnowsLeader func() bool
}

const (
	// roundEvery is how often peers are pinged. Time among peers is counted in such rounds.
	roundEvery  = 500 * time.Millisecond
	redialAfter = 200 * time.Millisecond
	// meetWithin is how long a node waits for its peers when it comes and when it leaves.
	meetWithin = time.Second
)

// mesh is the hub's connections to the other hubs. A hub alone has one without peers.
type mesh struct {
	Cluster
	hub       *Hub
	process   uint64               // see hello.Process
	view      atomic.Pointer[view] // replaced under mu
	published *traffic             // by this node; nil: it is alone
	turns     atomic.Uint32        // as peer.turns, for this node's own events
	others    atomic.Int32         // len(Others()) in the last round
	doubted   atomic.Bool          // a doubt for all homes has come since the view was last settled
	maxPause  time.Duration        // see wasSilent
	tickets   atomic.Uint64
	pingedAt  atomic.Pointer[time.Time]
	pingedIn  atomic.Uint32 // round, for those who cannot take mu
	questions sync.Map      // of chan []byte by ticket: those that wait for their answer

	wake    chan struct{} // holds one signal: there is a new view
	life    context.Context
	end     context.CancelFunc // called under mu
	running sync.WaitGroup

	// mu guards the rest. Who publishes holds it for reading. It comes before every other lock.
	mu        sync.RWMutex
	peers     map[string]*peer    // by node
	dialing   map[string]bool     // nodes that a goroutine keeps connected
	confirmed map[string]uint32   // of each node that was a peer and has not said bye: the round of its last pong
	absent    map[string]*absence // by node
	died      bool                // a node may have taken events with it, and the channels were not told yet
	doubts    []packet            // for moveChannels
	status    status              // as the peers have it
	settled   *view               // the last that was, since Join; nil: none yet
	serving   bool                // between Join and Drain
	done      bool                // see status.Done
	led       bool                // KnowsLeader() in the last round

	round        uint32
	completeAt   uint32 // the last round in which this node had all peers that others have
	ineligibleAt uint32 // the last in which it took no channels
	settledAt    uint32 // the last in which the view was settled by agreement
	aloneFrom    uint32 // the first in which it may go on without any peer
	apartFrom    uint32 // the first whose events the other side of a partition may lack; 0: that was told
}

func newMesh(h *Hub) *mesh {
	m := &mesh{
		hub: h, process: newID() | 1, maxPause: silenceLimit, round: 1, wake: make(chan struct{}, 1),
		peers: map[string]*peer{}, dialing: map[string]bool{},
		confirmed: map[string]uint32{}, absent: map[string]*absence{},
	}
	m.life, m.end = context.WithCancel(context.Background())
	m.view.Store(&view{self: true, agreed: true, settled: true})
	if h.clustered() {
		m.Cluster, m.published = *h.cfg.Cluster, new(traffic)
	}
	return m
}

func (h *Hub) clustered() bool { return h.cfg.Cluster != nil }

func (m *mesh) lacksPeer() bool { return len(m.view.Load().peers) < int(m.others.Load()) }

// Join connects a hub with Config.Cluster to the others and takes its share of the channels. It waits a
// second at most for those that are down. Call it once, before sockets are served and events published.
func (h *Hub) Join() {
	m := h.mesh
	m.running.Go(m.moveChannels) // ended by close
	m.running.Go(m.countRounds)  // as well

	await(meetWithin, func() bool {
		v := m.view.Load()
		return len(v.peers) >= len(m.Others()) && v.agreed
	})
	m.change(func() { m.serving = true })
}

// change calls f under the lock, and makes the view that follows from it.
func (m *mesh) change(f func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f()
	m.update()
}

func (m *mesh) countRounds() {
	for open := true; open; open = wake.Wait(m.life, time.After(roundEvery)) {
		others := m.Others()
		m.others.Store(int32(len(others)))
		m.change(func() {
			m.led = m.KnowsLeader()
			m.ping()
			m.track(others)
			m.tellAbsences(absentFor)
		})
	}
}

// ping begins a round. The caller holds mu.
func (m *mesh) ping() {
	if m.wasSilent() {
		for _, p := range m.peers {
			m.detach(p)
		}
	}

	m.round++
	m.pingedIn.Store(m.round)
	m.pingedAt.Store(new(time.Now()))
	m.view.Load().broadcast(&packet{verb: sayPing, reached: m.hub.serials.now(), round: uint64(m.round)})
}

// wasSilent reports whether this node was paused for so long that its peers have given it up. What they sent before
// is not read then: their later events have gone to other homes, and have lower serials than these would get.
func (m *mesh) wasSilent() bool {
	at := m.pingedAt.Load()
	return at != nil && time.Since(*at) > m.maxPause
}

// track dials nodes that have joined the cluster and forgets those that were removed. Of two nodes the
// one with the smaller id dials. The caller holds mu.
func (m *mesh) track(others map[string]string) {
	for node := range others {
		if m.Node < node && !m.dialing[node] {
			m.dialing[node] = true
			m.running.Go(func() { m.keepConnected(node) }) // ended by close, or by the node's removal
		}
	}

	for node := range m.confirmed {
		if _, member := others[node]; member {
			continue
		}
		delete(m.confirmed, node)
		m.endAbsence(node, 0)
		if p := m.peers[node]; p != nil {
			p.close()
		}
	}
}

func (m *mesh) keepConnected(node string) {
	defer m.change(func() { delete(m.dialing, node) })
	for open := true; open; open = wake.Wait(m.life, time.After(redialAfter)) {
		if _, member := m.Others()[node]; !member {
			return
		}
		if conn, err := m.Dial(node); err == nil {
			m.hub.ServePeer(node, conn)
		}
	}
}

// ServePeer speaks with the hub of another node until the connection ends, and closes it.
func (h *Hub) ServePeer(node string, conn net.Conn) {
	m, p := h.mesh, newPeer(h, node, conn)
	var writer sync.WaitGroup
	writer.Go(p.write) // ended by p.close
	defer writer.Wait()
	defer p.close()

	// A hub that has said bye greets nobody: it would count as lost.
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
	if !errors.Is(err, errBye) && !h.closed.Load() {
		h.cfg.Log.Warn("websocket: the hub of another node was lost", "node", node, "reason", err)
	}
}

// hello is the first packet each way.
type hello struct {
	Process uint64              // a random id, which is another at each start of the node
	Apps    map[string]*appMark // by id
	StoodIn bool                // the sender has reported facts while the receiver was lost, so its facts are newer
}

func (m *mesh) greet(p *peer, r *bufio.Reader) bool {
	own := hello{m.process, m.hub.appMarks(), m.hub.hooks.stoodInFor(p.node)}
	body, _ := json.Marshal(own) // of strings
	p.send(&packet{verb: sayHello, reached: m.hub.serials.now(), body: body})

	var k packet
	var theirs hello
	if readPacket(r, &k) != nil || k.verb != sayHello || json.Unmarshal(k.body, &theirs) != nil {
		return false
	}
	p.process, p.apps = theirs.Process, theirs.Apps
	m.hub.serials.advance(k.reached)
	m.mu.RLock()
	p.heard = m.confirmed[p.node]
	m.mu.RUnlock()

	if theirs.StoodIn && (!own.StoodIn || p.node < m.Node) {
		m.hub.hooks.forget(p)
	}
	return true
}

// attach makes a peer count, and counts its reader as running; false: the mesh is closed.
func (m *mesh) attach(p *peer) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed() {
		return false
	}

	if former := m.peers[p.node]; former != nil {
		m.detach(former)
	}
	m.peers[p.node], p.metAt = p, m.round
	p.isNew = m.confirmed[p.node] == 0
	m.endAbsence(p.node, p.process)
	m.running.Add(1)

	// The channels that it has kept meanwhile did not get what was published here.
	m.confirmed[p.node] = m.unconfirmed(p.node)
	p.send(&packet{verb: sayDoubt, body: m.published.since(m.confirmed[p.node])})
	m.update()
	return true
}

// detach is the end of a peer. The caller holds mu.
func (m *mesh) detach(p *peer) {
	if m.peers[p.node] != p {
		return
	}
	delete(m.peers, p.node)
	p.close()
	p.turns.Add(1)
	p.lostAt.Store(max(m.hub.time.Load(), 1))

	if p.saidBye {
		delete(m.confirmed, p.node)
		return
	}
	m.absent[p.node] = &absence{process: p.process, since: m.hub.time.Load()}
	m.aloneFrom = m.round + aloneRounds
	m.spreadDoubt(packet{body: p.sent.since(m.unconfirmed(p.node)), node: p.node})
}

var (
	errBye    = errors.New("the node has left")
	errSilent = errors.New("this node was paused")
)

// receive handles a packet. An error ends the connection.
func (m *mesh) receive(p *peer, k *packet) error {
	if m.wasSilent() {
		return errSilent
	}
	if p.lostAt.Load() != 0 {
		return io.EOF // a newer connection speaks for the node
	}
	m.hub.serials.advance(max(k.reached, k.serial))

	switch k.verb {
	case sayPing:
		if m.view.Load().settled {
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
		if a := m.hub.apps[k.app]; a != nil {
			a.receive(p, k)
		}
	}
	return nil
}

// receive handles a packet that is about a channel.
func (a *app) receive(p *peer, k *packet) {
	h := a.hub
	if k.verb == sayReported {
		h.hooks.learn(fact{a, k.channel, k.user}, k.present)
		return
	}
	h.awaitShards()

	c := a.lock(k.channel)
	defer c.unlock()
	switch {
	case h.mesh.wasSilent() || p.lostAt.Load() != 0: // while this packet waited, later ones may have passed it
	case k.verb < saySnapshot:
		c.fromFollower(p, k)
	case p == c.source:
		c.fromHome(k)
	}
}

// lost returns the known hubs that neither this one nor a peer reaches, and whether this one is cut off: they are
// the majority, or it is outnumbered.
func (m *mesh) lost() (nodes map[string]bool, cutOff bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	nodes = map[string]bool{}
	for node := range m.confirmed {
		nodes[node] = true
	}

	for _, p := range m.peers {
		delete(nodes, p.node)
		for _, node := range p.status.Peers {
			delete(nodes, node)
		}
	}
	return nodes, 2*len(nodes) > len(m.confirmed)+1 || m.view.Load().outnumbered
}

// retire has the others take this node's channels. Its sockets go on getting their events.
func (m *mesh) retire() {
	if m.hub.clustered() {
		m.change(func() { m.serving = false })
	}
}

func (m *mesh) closed() bool { return m.life.Err() != nil }

// close says bye when all is handed over, and ends the connections.
func (m *mesh) close() {
	settled := await(meetWithin, func() bool { return m.view.Load().settled })
	m.mu.Lock()
	m.tellAbsences(0) // this node may be the only one that knows of them
	m.end()
	v := m.view.Load()
	m.mu.Unlock()

	if settled {
		v.broadcast(&packet{verb: sayBye}) // which they answer by closing
		await(meetWithin, func() bool { return len(m.view.Load().peers) == 0 })
	}
	for _, p := range v.peers {
		p.close()
	}
	m.running.Wait()
}
