package web

import (
	"net"
	"testing"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

// Linux delays its ACKs once a socket has answered what it received, as the server does in a handshake.
func TestAcksStayQuickInAHandshake(t *testing.T) {
	t.Parallel()
	must := func(_ int, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(0, err)
	defer func() { _ = ln.Close() }()
	client, err := net.Dial("tcp", ln.Addr().String())
	must(0, err)
	defer func() { _ = client.Close() }()
	server, err := quickAcks{ln}.Accept()
	must(0, err)
	defer func() { _ = server.Close() }()

	flight := make([]byte, 1)
	must(client.Write(flight))
	must(server.Read(flight))
	must(server.Write(flight))
	must(client.Write(flight))
	must(server.Read(flight))

	quick := 0
	must(0, link.WithDescriptor(server.(*quickAckConn), func(fd int) (err error) {
		quick, err = unix.GetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_QUICKACK)
		return err
	}))
	if quick != 1 {
		t.Error("the ACK of the client's last message is delayed")
	}
}
