package cluster

import (
	"net"
	"testing"

	"golang.org/x/sys/unix"
)

// What a hub has given up must not arrive later. The kernel is asked, because the tests' proxy hides a reset.
func TestHubConnectionsDropWhatWaitsAtClose(t *testing.T) {
	t.Parallel()
	a, b, _ := three(t)
	served := make(chan net.Conn, 1)
	b.Hubs.ServeHub(func(_ string, conn net.Conn) { served <- conn })
	dialed, err := a.Hubs.DialHub(b.id)
	if err != nil {
		t.Fatal(err)
	}

	for name, end := range map[string]net.Conn{"dialed": dialed, "accepted": get(t, served, "the connection")} {
		raw, err := end.(*conn).NetConn().(*net.TCPConn).SyscallConn()
		if err != nil {
			t.Fatal(err)
		}
		var linger *unix.Linger
		_ = raw.Control(func(fd uintptr) {
			linger, _ = unix.GetsockoptLinger(int(fd), unix.SOL_SOCKET, unix.SO_LINGER)
		})
		if linger == nil || *linger != (unix.Linger{Onoff: 1}) {
			t.Errorf("%s: %+v", name, linger)
		}
	}
}
