package cluster

import (
	"net"

	"pogod/server/cluster/identity"
)

// Hubs connects the WebSocket hubs of the nodes. They have their own connections, so that events never delay a push.
type Hubs struct {
	*thisNode
	table  *peerTable
	port   *port
	hub    func(node string, conn net.Conn)
	hasHub chan struct{} // closed when hub is set
}

// ServeHub passes the connections of other nodes' hubs to serve, which closes them. Call it only once.
func (h *Hubs) ServeHub(serve func(node string, conn net.Conn)) {
	h.hub = serve
	close(h.hasHub)
}

// passToHub gives a connection to the hub, and waits a while if the hub is still starting. On a node without a hub,
// the wait slows down the other node's retries.
func (h *Hubs) passToHub(k *conn) {
	if !h.pause(silence, h.hasHub) {
		_ = k.Close()
		return
	}
	h.hub(k.node, k.forHub())
}

// DialHub connects to the hub of another node.
func (h *Hubs) DialHub(node string) (net.Conn, error) {
	k, err := h.port.dial(h.table.address(node), node, identity.ProtoHub, dialFor)
	if err != nil {
		return nil, err
	}
	return k.forHub(), nil
}

// ToDisposable reports whether a hub's connection leads to a disposable node, by that node's certificate.
func ToDisposable(hub net.Conn) bool { return hub.(*conn).credential != "" }

// forHub makes Close drop unsent bytes. Otherwise the kernel could deliver an event after later events that took
// another route.
func (k *conn) forHub() *conn {
	if tcp, ok := k.NetConn().(*net.TCPConn); ok {
		_ = tcp.SetLinger(0) // it fails only for a closed connection
	}
	return k
}
