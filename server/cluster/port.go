package cluster

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/server/cluster/identity"
)

const (
	handshakeFor = 5 * time.Second // an accepted connection's TLS handshake
	handshakes   = 256             // at once
	joins        = 16              // at once, until their tokens are verified
	dialFor      = 2 * time.Second // TCP and TLS. After a partition heals, a new SYN is sent within a second
	refusedEvery = 10 * time.Second
)

// port dials connections, tracks all that are open, and decides who may use them.
type port struct {
	*thisNode
	identity *identity.Identity
	table    *peerTable
	roster   *Roster
	seeds    []string
	disposal func() Disposal
	call     func(ctx context.Context, address string, self identity.Peer) error // see Config.Call
	own      nodeProcess                                                         // this process
	claims   idClaims
	greeted  sync.Map // by node id, the nonce of a process; see checkFloor

	// Guarded by mu:
	conns       map[*conn]struct{}
	lastRefused time.Time // when a refused connection was last logged
}

// conn is a connection of the port, accepted or dialed. identify says who is at its other side.
type conn struct {
	*tls.Conn
	port    *port
	dialed  bool   // by this node
	address string // that it has dialed

	proto      string
	node       string // the other side's id, from its certificate; "" for a node that joins
	credential string // likewise; "" unless it is a disposable node
	process    nodeProcess
	granted    atomic.Bool // see access.grant; the fields above no longer change
}

// identify reads who the other side is.
func (k *conn) identify() (err error) {
	s := k.ConnectionState()
	k.node, err = k.port.identity.Peer(s)
	k.credential = identity.CredentialOf(s)
	k.process = processOf(s, k.port.clock.Mono())
	return err
}

// ownProcess returns this process as the holder of its id.
func (pt *port) ownProcess() nodeProcess {
	h := pt.own
	h.opening = pt.table.version(pt.self)
	return h
}

// Close ends the connection without TLS's closing alert, which would wait for a peer that does not read.
func (k *conn) Close() error {
	k.port.mu.Lock()
	delete(k.port.conns, k)
	k.port.mu.Unlock()
	return k.NetConn().Close()
}

// keep registers an open connection for Close. If Close has begun, it closes the connection and returns false.
func (pt *port) keep(k *conn) bool {
	pt.mu.Lock()
	defer pt.mu.Unlock()
	if pt.closed {
		_ = k.NetConn().Close()
		return false
	}
	pt.conns[k] = struct{}{}
	return true
}

// closeConns ends all connections.
func (pt *port) closeConns() {
	pt.mu.Lock()
	defer pt.mu.Unlock()
	for k := range pt.conns {
		_ = k.NetConn().Close()
	}
}

// dial connects to the node with that id, or to any member if id is "". It checks the access, except that of a peer
// connection, which connector.run checks.
func (pt *port) dial(address, id, proto string, timeout time.Duration) (*conn, error) {
	ctx, cancel := context.WithTimeout(pt.ctx, timeout)
	defer cancel()
	nc, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}

	config := pt.identity.ClientTLS(id, proto)
	k := &conn{Conn: tls.Client(nc, config), port: pt, dialed: true, address: address, proto: proto}
	if !pt.keep(k) {
		return nil, net.ErrClosed
	}

	if err = k.HandshakeContext(ctx); err == nil {
		err = k.identify()
	}
	if proto == identity.ProtoPeer && identity.LacksProtocol(err) {
		pt.callOn(address)
	}
	if err == nil && proto != identity.ProtoPeer {
		err = pt.grantToHolder(k)
	}
	if err != nil {
		_ = k.Close()
		return nil, err
	}
	return k, nil
}

// callOn tells the empty node at an address that this cluster exists, so that it founds no other.
func (pt *port) callOn(address string) {
	if pt.call == nil {
		return
	}
	if err := pt.call(pt.ctx, address, pt.table.get(pt.self)); err != nil {
		pt.log.Debug("no empty node took the call", "address", address, "reason", err)
	}
}

// readFrom lets take read what another node writes on a connection of that protocol.
func (pt *port) readFrom(
	ctx context.Context, p identity.Peer, proto string, take func(node string, r io.Reader) error,
) error {
	k, err := pt.dial(p.Address, p.ID, proto, dialFor)
	if err != nil {
		return err
	}
	defer func() { _ = k.Close() }()
	if k.node == pt.self {
		return errSelf
	}
	if k.credential != "" {
		return errDisposable
	}
	defer context.AfterFunc(ctx, func() { _ = k.Close() })()
	return take(k.node, paced{k})
}

// othersAndSeeds returns the known nodes but this one and the addresses of [cluster] join, the likeliest first.
func (pt *port) othersAndSeeds() []identity.Peer {
	all := slices.DeleteFunc(pt.table.present(), func(p identity.Peer) bool { return p.ID == pt.self })
	for _, address := range pt.seeds {
		all = append(all, identity.Peer{Address: address})
	}
	if pt.identity.Credential != "" { // most peers of a disposable node may be disposable too, or dead
		slices.Reverse(all)
	}
	return all
}

// refused logs a refused connection, at most once in refusedEvery: a client with a wrong address keeps trying.
func (pt *port) refused(k *conn, err error) {
	now := pt.clock.Now()
	pt.mu.Lock()
	quiet := !pt.lastRefused.IsZero() && now.Sub(pt.lastRefused) < refusedEvery
	if !quiet {
		pt.lastRefused = now
	}
	pt.mu.Unlock()
	if !quiet && pt.ctx.Err() == nil {
		pt.log.Warn("the cluster port refused a connection", "from", k.RemoteAddr(), "error", err)
	}
}
