package web

import (
	"net"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

// handshakeReads is how many reads a handshake of TLS takes at most, as a rule.
const handshakeReads = 4

// quickAcks is a listener for TLS, whose connections acknowledge the end of a client's handshake at once.
//
// With TLS 1.3, Go has nothing to send after that, so Linux would delay the ACK by 40 ms. A client with Nagle's
// algorithm, such as PHP's streams, holds its request back until then. If it closes meanwhile, the request is lost.
type quickAcks struct{ net.Listener }

// Accept implements net.Listener.
func (l quickAcks) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if tcp, ok := conn.(*net.TCPConn); ok {
		return &quickAckConn{TCPConn: tcp}, err
	}
	return conn, err
}

type quickAckConn struct {
	*net.TCPConn
	reads int // TLS lets one goroutine read at a time
}

// Read implements net.Conn. The option does not last, so it is set before each read of the handshake.
func (c *quickAckConn) Read(p []byte) (int, error) {
	if c.reads < handshakeReads {
		c.reads++
		_ = link.WithDescriptor(c.TCPConn, func(fd int) error { // the read reports a connection that is closed
			return unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_QUICKACK, 1)
		})
	}
	return c.TCPConn.Read(p)
}
