package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"pogod/internal/unauthenticated"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// accept takes connections until Close.
func (c *Cluster) accept() {
	config := c.serverTLS()
	shaking := unauthenticated.NewCrowd(handshakes)
	for {
		nc, err := c.cfg.Listener.Accept()
		if err != nil {
			if errors.Is(err, net.ErrClosed) {
				return
			}
			c.log.Warn("the cluster port cannot accept", "error", err)
			c.pause(100*time.Millisecond, nil) // out of descriptors: others may be closed meanwhile
			continue
		}

		k := &conn{Conn: tls.Server(nc, config), port: c.port}
		if !c.port.keep(k) {
			return
		}
		guest := shaking.Enter(nc)
		c.spawn(func() { c.receive(k, guest) }) // ended by the peer, by newer connections, or by Close
	}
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

// receive does the handshake and passes the connection to the handler of its protocol.
func (c *Cluster) receive(k *conn, guest *unauthenticated.Guest) {
	ctx, cancel := context.WithTimeout(c.ctx, handshakeFor)
	err := k.HandshakeContext(ctx)
	cancel()
	guest.Leave()

	k.proto = k.ConnectionState().NegotiatedProtocol
	switch {
	case err != nil:
	case k.proto == identity.ProtoJoin:
		c.admission.join(k)
	case k.proto == forming.Proto:
		c.admission.serveCandidate(k)
	default:
		err = c.serveMember(k)
	}

	if err != nil {
		_ = k.Close()
		if !errors.Is(err, identity.ErrProbed) {
			c.port.refused(k, err)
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
		c.log.Debug("a connection from a node ended", "node", k.node, "protocol", k.proto, "reason", err)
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
		_, err := c.connector.run(k)
		return err
	}
	if err := c.port.grantToHolder(k); err != nil {
		return err
	}

	switch k.proto {
	case identity.ProtoRaft:
		if err := c.stream.exchangeOpenings(k); err != nil {
			return err
		}
		go c.serveRaft(k) // ended by the peer, or with raft; Close does not wait, because raft may hang
	case identity.ProtoState:
		c.DataFiles.sendState(k)
	case identity.ProtoMigration:
		c.DataFiles.sendLogEnd(k)
	case identity.ProtoHub:
		c.Hubs.passToHub(k)
	case identity.ProtoRenewal:
		c.Renewal.sendRenewed(k)
	default:
		return errors.ErrUnsupported
	}
	return nil
}

// serveRaft answers raft's requests until the connection ends.
func (c *Cluster) serveRaft(k *conn) {
	err := c.transport.server.serve(&raftConn{conn: k})
	_ = k.Close()
	if !errors.Is(err, io.EOF) && c.ctx.Err() == nil {
		c.log.Debug("a connection of raft ended", "node", k.node, "reason", err)
	}
}
