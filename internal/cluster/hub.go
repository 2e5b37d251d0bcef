package cluster

import (
	"net"

	"pogod/internal/cluster/identity"
)

// The WebSocket hubs have connections of their own over the cluster's port, so that no event is in the way of
// a push. This package only makes them.

// ServeHub passes the connections of other nodes' hubs to serve, which closes them. It is to be called once.
func (c *Cluster) ServeHub(serve func(node string, conn net.Conn)) {
	c.hub = serve
	close(c.hasHub)
}

// passToHub waits a while for a hub that is starting. On a node without one, that slows the other side's attempts.
func (c *Cluster) passToHub(k *conn) {
	if !c.pause(silence, c.hasHub) {
		_ = k.Close()
		return
	}
	c.hub(k.node, k.forHub())
}

// DialHub connects to the hub of another node.
func (c *Cluster) DialHub(node string) (net.Conn, error) {
	k, err := c.dial(c.table.address(node), node, identity.ProtoHub, dialFor)
	if err != nil {
		return nil, err
	}
	return k.forHub(), nil
}

// forHub makes Close drop what was not sent yet. Otherwise the kernel could deliver an event after later ones, which
// have gone another way.
func (k *conn) forHub() *conn {
	if tcp, ok := k.NetConn().(*net.TCPConn); ok {
		_ = tcp.SetLinger(0) // it fails only for a closed connection
	}
	return k
}

// Others returns the names of the other nodes by their ids. It needs no leader.
func (c *Cluster) Others() map[string]string {
	names := map[string]string{}
	for _, p := range c.table.present() {
		names[p.ID] = p.Name
	}
	delete(names, c.cfg.Identity.Node)
	return names
}
