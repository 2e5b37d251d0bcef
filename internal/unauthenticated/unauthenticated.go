// Package unauthenticated limits what such clients can cost a port, without locking out real ones. A Crowd limits
// their connections, and Failures slows down guessing. Both count by the client's Network.
package unauthenticated

import "net"

// Network is the part of an address that identifies one machine: all of IPv4, the first 64 bits of IPv6. It is zero for
// a unix socket.
type Network [16]byte

// NetworkOf returns the network of a connection's other end.
func NetworkOf(a net.Addr) (n Network) {
	t, ok := a.(*net.TCPAddr)
	if !ok {
		return n
	}
	copy(n[:], t.IP.To16())
	if t.IP.To4() == nil {
		clear(n[8:])
	}
	return n
}
