package cluster

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"pogod/internal/stranger"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

const (
	handshakeFor = 5 * time.Second // an accepted connection's TLS handshake
	handshakes   = 256             // at once
	joins        = 16              // at once, until their tokens are verified
	dialFor      = 2 * time.Second // TCP and TLS. After a partition heals, a new SYN is sent within a second
	refusedEvery = 10 * time.Second
	refreshEvery = 3 * time.Second // how often the files of the node's certificate are checked
)

// conn is a connection of the port, accepted or dialed. identify says who is at its other side.
type conn struct {
	*tls.Conn
	c       *Cluster
	dialed  bool   // by this node
	address string // that it has dialed

	proto      string
	node       string // the other side's id, from its certificate; "" for a node that joins
	credential string // likewise; "" unless it is a disposable node
	holder     holder
	granted    atomic.Bool // see access.grant; the fields above no longer change
}

// identify reads who the other side is.
func (k *conn) identify() (err error) {
	c, s := k.c, k.ConnectionState()
	k.node, err = c.cfg.Identity.Peer(s)
	k.credential = identity.CredentialOf(s)
	k.holder = holderOf(s, c.cfg.Clock.Mono())
	return err
}

// self returns this process as the holder of its id.
func (c *Cluster) self() holder {
	h := c.own
	h.opening = c.table.version(c.cfg.Identity.Node)
	return h
}

// Close ends the connection without TLS's closing alert, which would wait for a peer that does not read.
func (k *conn) Close() error {
	k.c.mu.Lock()
	delete(k.c.conns, k)
	k.c.mu.Unlock()
	return k.NetConn().Close()
}

// keep registers an open connection for Close. If Close has begun, it closes the connection and returns false.
func (c *Cluster) keep(k *conn) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		_ = k.NetConn().Close()
		return false
	}
	c.conns[k] = struct{}{}
	return true
}

// closeConns ends all connections.
func (c *Cluster) closeConns() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for k := range c.conns {
		_ = k.NetConn().Close()
	}
}

// dial connects to the node with that id, or to any member if id is "". Of a peer connection, run checks the access.
func (c *Cluster) dial(address, id, proto string, timeout time.Duration) (*conn, error) {
	ctx, cancel := context.WithTimeout(c.ctx, timeout)
	defer cancel()
	nc, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}

	config := c.cfg.Identity.ClientTLS(id, proto)
	k := &conn{Conn: tls.Client(nc, config), c: c, dialed: true, address: address, proto: proto}
	if !c.keep(k) {
		return nil, net.ErrClosed
	}

	if err = k.HandshakeContext(ctx); err == nil {
		err = k.identify()
	}
	if proto == identity.ProtoPeer && identity.LacksProtocol(err) {
		c.callOn(address)
	}
	if err == nil && proto != identity.ProtoPeer {
		err = c.grantToHolder(k)
	}
	if err != nil {
		_ = k.Close()
		return nil, err
	}
	return k, nil
}

// serverTLS adds the protocol of candidates to those of the identity.
func (c *Cluster) serverTLS() *tls.Config {
	config := c.cfg.Identity.ServerTLS()
	ofIdentity := config.GetConfigForClient
	config.GetConfigForClient = func(h *tls.ClientHelloInfo) (*tls.Config, error) {
		if c.cfg.Key != nil && slices.Equal(h.SupportedProtos, []string{forming.Proto}) {
			return c.cfg.Key.ServerTLS(), nil
		}
		return ofIdentity(h)
	}
	return config
}

// accept takes connections until Close.
func (c *Cluster) accept() {
	config := c.serverTLS()
	shaking := stranger.NewCrowd(handshakes)
	for {
		nc, err := c.cfg.Listener.Accept()
		if err != nil {
			if errors.Is(err, net.ErrClosed) {
				return
			}
			c.cfg.Log.Warn("the cluster port cannot accept", "error", err)
			c.pause(100*time.Millisecond, nil) // out of descriptors: others may be closed meanwhile
			continue
		}

		k := &conn{Conn: tls.Server(nc, config), c: c}
		if !c.keep(k) {
			return
		}
		guest := shaking.Enter(nc)
		c.spawn(func() { c.receive(k, guest) }) // ended by the peer, by newer connections, or by Close
	}
}

// receive does the handshake and passes the connection to the handler of its protocol.
func (c *Cluster) receive(k *conn, guest *stranger.Guest) {
	ctx, cancel := context.WithTimeout(c.ctx, handshakeFor)
	err := k.HandshakeContext(ctx)
	cancel()
	guest.Leave()

	k.proto = k.ConnectionState().NegotiatedProtocol
	switch {
	case err != nil:
	case k.proto == identity.ProtoJoin:
		c.join(k)
	case k.proto == forming.Proto:
		c.serveCandidate(k)
	default:
		err = c.serveMember(k)
	}

	if err != nil {
		_ = k.Close()
		if !errors.Is(err, identity.ErrProbed) {
			c.refused(k, err)
		}
	}
}

// serveMember serves a connection from a node with a certificate. It returns the refusals that an operator should see.
// Others are common while a change of the members spreads.
func (c *Cluster) serveMember(k *conn) error {
	if err := k.identify(); err != nil {
		return err
	}
	err := c.dispatch(k)
	if err == nil {
		return nil
	}
	if errors.Is(err, errRevoked) || errors.Is(err, errClone) {
		return fmt.Errorf("node %s: %w", k.node, err)
	}

	_ = k.Close()
	if c.ctx.Err() == nil {
		c.cfg.Log.Debug("a connection from a node ended", "node", k.node, "protocol", k.proto, "reason", err)
	}
	return nil
}

// dispatch passes a connection to the handler of its protocol, if the other side has access.
func (c *Cluster) dispatch(k *conn) error {
	early := k.proto == identity.ProtoRaft || k.proto == identity.ProtoMigration
	if !early && !c.pause(silence, c.serving) {
		return errors.New("this node does not serve yet")
	}
	if k.proto == identity.ProtoPeer {
		_, err := c.run(k)
		return err
	}
	if err := c.grantToHolder(k); err != nil {
		return err
	}

	switch k.proto {
	case identity.ProtoRaft:
		if err := c.exchangeOpenings(k); err != nil {
			return err
		}
		c.stream.give(k)
	case identity.ProtoState:
		c.sendState(k)
	case identity.ProtoMigration:
		c.sendStanding(k)
	case identity.ProtoHub:
		c.passToHub(k)
	case identity.ProtoRenewal:
		c.sendRenewed(k)
	default:
		return errors.ErrUnsupported
	}
	return nil
}

// refused logs a refused connection, at most once in refusedEvery: a client with a wrong address keeps trying.
func (c *Cluster) refused(k *conn, err error) {
	now := c.cfg.Clock.Now()
	c.mu.Lock()
	quiet := !c.lastRefused.IsZero() && now.Sub(c.lastRefused) < refusedEvery
	if !quiet {
		c.lastRefused = now
	}
	c.mu.Unlock()
	if !quiet && c.ctx.Err() == nil {
		c.cfg.Log.Warn("the cluster port refused a connection", "from", k.RemoteAddr(), "error", err)
	}
}

// errCrowded is why the connection of a joining node was closed.
var errCrowded = fmt.Errorf("%d other nodes want to join at once, and this one was the slowest to send its token",
	joins)

// errMayBeFirst refuses a node of level 1.
var errMayBeFirst = fmt.Errorf("%w: its pogod may have the first data format, which a request does not tell: "+
	"join with the newer pogod", errBarred)

// join answers a node that wants to become a member.
func (c *Cluster) join(k *conn) {
	defer func() { _ = k.Close() }()
	guest := c.joining.Enter(k.NetConn())
	if !c.pause(silence, c.serving) {
		guest.Leave()
		return
	}

	known := false
	err := c.cfg.Identity.Admit(c.ctx, k.Conn, c.cfg.Tokens,
		func(ctx context.Context, p identity.Peer) ([]identity.Peer, error) {
			if known = guest.Leave(); !known {
				return nil, errCrowded
			}
			if p.Level <= 1 && c.services.Level() <= 1 { // at a higher level, admit says why
				return nil, errMayBeFirst
			}
			return c.admit(ctx, p)
		})

	switch {
	case err == nil:
	case known || guest.Leave():
		c.cfg.Log.Warn("a node could not join", "from", k.RemoteAddr(), "error", err)
	default:
		c.refused(k, errCrowded)
	}
}

// refresh renews the node's certificate when it is due, and loads changes of its files, until Close.
func (c *Cluster) refresh() {
	for c.ctx.Err() == nil {
		unanswered := c.askForRenewal()
		did, err := c.cfg.Identity.Refresh(c.cfg.Dir)
		err = cmp.Or(err, unanswered)
		c.mu.Lock()
		former := c.unrenewed
		c.unrenewed = err
		c.mu.Unlock()

		expires := c.cfg.Identity.Expires()
		switch {
		case err == nil && did != "":
			c.cfg.Log.Info("the certificate of this node was "+did, "expires", expires)
		case err != nil && (former == nil || former.Error() != err.Error()):
			c.cfg.Log.Error("the certificate of this node cannot be loaded from its files or renewed: "+
				"the previous certificate stays in use", "expires", expires, "error", err)
		}
		c.pause(refreshEvery, nil)
	}
}

// Certificate returns when this node's certificate expires. err says why it could not be loaded
// from its files or renewed, and is nil if all is well.
func (c *Cluster) Certificate() (expires time.Time, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.cfg.Identity.Expires(), c.unrenewed
}
