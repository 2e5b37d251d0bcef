package cluster

import (
	"bufio"
	"context"
	"errors"
	"sync"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

const (
	minPause = 100 * time.Millisecond // before a node is dialed again; doubled each time
	maxPause = time.Second
)

var (
	errSelf   = errors.New("this node itself answers at that address")
	errSecond = errors.New("there is a connection to that node already")
)

// connector keeps a peer connection to every known node, reads its frames, and records what it learns in the Roster.
type connector struct {
	*thisNode
	services  *Services
	table     *peerTable
	roster    *Roster
	port      *port
	responder *responder
	intake    *intake
	dir       *datadir.Dir
	holdLevel uint64
}

// peer returns another node, which is dialed from now on.
func (c *connector) peer(id string) *peer {
	c.mu.Lock()
	p := c.roster.peers[id]
	met := p == nil
	if met {
		p = &peer{id: id, wake: make(chan struct{}, 1), up: make(chan struct{}), tried: make(chan struct{})}
		p.markTried = sync.OnceFunc(func() { close(p.tried) })
		p.signs.watched = c.clock.Mono()
		c.roster.peers[id] = p
	}
	c.mu.Unlock()
	if met {
		c.spawn(func() { c.keepConnected(p) }) // ended by Close
	}
	return p
}

// keepConnected keeps a connection to a node until Close, or until it is removed.
func (c *connector) keepConnected(p *peer) {
	defer p.markTried()
	pause := minPause
	for c.ctx.Err() == nil && !c.roster.forget(p) {
		if c.roster.connTo(p.id) == nil && !c.roster.replaced(p.id) && !wake.Closed(c.table.gone) {
			k, err := c.port.dial(c.table.address(p.id), p.id, identity.ProtoPeer, dialFor)
			up := false
			if err == nil {
				up, err = c.run(k)
			}
			if up {
				pause = minPause
			} else if !errors.Is(err, errSecond) {
				c.logDown(p, err)
			}
		}

		p.markTried()
		if woken := c.pause(pause, p.wake); woken {
			pause = minPause
		} else {
			pause = min(2*pause, maxPause)
		}
	}
}

// run serves a connection until it ends, and returns why it did. up reports whether it got past the greeting.
func (c *connector) run(k *conn) (up bool, err error) {
	defer func() { _ = k.Close() }()
	if k.node == c.self {
		return false, errSelf
	}

	r := bufio.NewReaderSize(paced{k}, 64<<10)
	if err := c.port.awaitHolder(k, c.port.claims.claim); err != nil {
		c.turnAway(k, r, err)
		return false, err
	}
	defer c.port.claims.release(k.node, k.process)
	h, err := c.meet(k, r)
	if err != nil {
		return false, err
	}

	pc := newPeerConn(k, c.services.features)
	pc.level, pc.dialed = h.level, k.dialed
	if !c.attach(pc) {
		return false, errSecond
	}
	c.roster.heard(pc.node, h.applied)

	// A batch that waits for its turn must not keep the connection of a dead peer.
	open, closed := context.WithCancel(c.ctx)
	defer closed()
	c.spawn(func() { // ended by the end of the connection
		pc.write()
		closed()
	})
	c.spawn(func() { c.pings(pc) })                                 // ended by the end of the connection
	pc.post(appendPeers(newFrame(opPeers, 1024), c.table.all()), 0) // it may have changed since the hello

	err = c.logMalformed(k, c.read(open, pc, r))
	pc.end()
	c.detach(pc, err)
	c.withdraw(pc)
	return true, err
}

// attach registers a connection. It returns false for a dialed connection if this node has already dialed that peer.
func (c *connector) attach(pc *peerConn) bool {
	p := c.peer(pc.node)
	c.mu.Lock()
	if pc.dialed && (p.conn != nil || c.roster.peers[p.id] != p) {
		c.mu.Unlock()
		return false
	}

	c.roster.peerConns[pc] = struct{}{}
	if pc.dialed {
		p.conn, p.loggedDown, p.loggedOld = pc, false, false
		close(p.up)
		p.markTried()
		if c.roster.leader == p.id {
			wake.Signal(c.roster.connected)
		}
	}
	c.mu.Unlock()

	if pc.dialed {
		c.log.Info("peer connected", "node", p.id, "address", pc.k.RemoteAddr())
	}
	return true
}

// detach unregisters a connection that has ended.
func (c *connector) detach(pc *peerConn, err error) {
	c.mu.Lock()
	delete(c.roster.peerConns, pc)
	p := c.roster.peers[pc.node]
	if pc.dialed {
		p.conn, p.up = nil, make(chan struct{})
		p.disk = nil
	}
	c.mu.Unlock()
	if pc.dialed {
		c.logDown(p, err)
	}
}

// withdraw cancels the credits that a peer sent over a connection that has ended, unless the
// peer has another connection. So a dead node gets no more jobs, although its session still lives.
func (c *connector) withdraw(pc *peerConn) {
	if o := pc.credits; o.Session != 0 && c.roster.connFrom(pc.node) == nil {
		o.Workers = nil
		c.services.Leader.SetCredits(o)
	}
}

// read handles each frame, until the connection ends or a frame fails.
func (c *connector) read(open context.Context, pc *peerConn, r *bufio.Reader) error {
	for {
		f, err := c.intake.read(open, r)
		if err == nil {
			err = c.handle(pc, f)
		}
		if err != nil {
			return err
		}
	}
}

// handle serves one frame, on the goroutine that reads the connection. So batches reach the leader
// in the order of their arrival. Other goroutines wait for their outcomes.
func (c *connector) handle(pc *peerConn, f frame) error {
	body := fields{b: f.body}
	switch f.op {
	case opPing:
		if p := body.ping(); body.done() == nil {
			c.roster.heard(pc.node, p.applied)
			reply := pong{ping{c.services.Applied(), p.sent}, c.clock.Now(), c.services.LowSpace()}
			pc.post(appendPong(newFrame(opPong, 32), reply), 0)
			if !pc.dialed {
				pc.post(appendLatency(newFrame(opDisk, 24), c.services.Group.Latency()), 0)
			}
		}
	case opDisk:
		if l := body.latency(); body.done() == nil {
			c.roster.noteDisk(pc, l)
		}
	case opPong:
		if p := body.pong(); body.done() == nil {
			c.roster.heard(pc.node, p.applied)
			c.pong(pc, p)
		}
	case opPeers:
		if peers := body.peers(); body.done() == nil {
			c.table.hearFrom(pc.k, peers)
		}
	case opOffer:
		if cr := body.credits(); body.done() == nil {
			pc.credits = cr
			c.services.Leader.SetCredits(cr)
		}
	case opAnswer:
		pc.answered(f)
		return nil
	default:
		return c.responder.answer(pc, f)
	}
	return body.done()
}

// pings sends pings until the connection ends. The first goes at once: the peer's clock must be known before an entry
// is stamped.
func (c *connector) pings(pc *peerConn) {
	for {
		pc.post(appendPing(newFrame(opPing, 24), ping{c.services.Applied(), uint64(c.clock.Mono())}), 0)
		if c.pause(pingEvery, pc.quit) || c.ctx.Err() != nil {
			return
		}
	}
}

// pong handles the answer to a ping.
func (c *connector) pong(pc *peerConn, said pong) {
	sent, received := time.Duration(said.sent), c.clock.Mono()
	c.services.Measured(pc.node, said.wall, sent, received)
	c.port.claims.answered(pc.node, pc.k.process, sent)
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.roster.peers[pc.node]; p != nil && p.conn == pc {
		p.trip, p.lowSpace = received-sent, said.lowSpace
		p.signs.answered = sent
	}
}

// sharePeers stores the peer table in the data directory and sends it to the peers, whenever it changes.
func (c *connector) sharePeers() {
	for {
		peers := c.table.all()
		if err := WritePeers(c.dir, peers); err != nil {
			c.log.Warn("after a restart this node may not find the others", "error", err)
		}
		c.sendPeers(peers)
		if !wake.Wait(c.ctx, c.table.changed) {
			return
		}
	}
}

// sendPeers wakes the dialer of each known node, sends the peer table to all peers, and ends the
// connections of nodes that were removed.
func (c *connector) sendPeers(peers []identity.Peer) {
	for _, p := range peers {
		if p.ID != c.self && p.Version != removed {
			wake.Signal(c.peer(p.ID).wake)
		}
	}

	for _, pc := range c.roster.connections() {
		pc.post(appendPeers(newFrame(opPeers, 1024), peers), 0)
	}
	c.port.dropOutsiders()
}

// logDown logs that a node cannot be reached. Repeats go to the debug level, but the first refusal of
// its pogod does not: only these nodes can say why it stays out.
func (c *connector) logDown(p *peer, err error) {
	if c.ctx.Err() != nil {
		return
	}
	isOld := errors.Is(err, errOldPogod)
	c.mu.Lock()
	logged := p.loggedDown && (p.loggedOld || !isOld)
	p.loggedDown, p.loggedOld = true, p.loggedOld || isOld
	c.mu.Unlock()
	if logged {
		c.log.Debug("still no connection", "node", p.id, "address", c.table.address(p.id), "reason", err)
		return
	}
	c.log.Info("peer disconnected", "node", p.id, "address", c.table.address(p.id), "reason", err)
}

// logMalformed logs err if the peer broke the protocol, and returns it.
func (c *connector) logMalformed(k *conn, err error) error {
	if errors.Is(err, errMalformed) {
		c.log.Warn("a connection was closed", "node", k.node, "from", k.RemoteAddr(), "error", err)
	}
	return err
}
