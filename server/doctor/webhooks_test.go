package doctor

import (
	"fmt"
	"net"
	"testing"

	"golang.org/x/sys/unix"

	"pogod/server/api"
	"pogod/server/config"
)

// deadAddress returns an address that refuses connections. Its port stays bound, so that nobody else takes it.
func deadAddress(t *testing.T) string {
	t.Helper()
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = unix.Close(fd) })
	if err := unix.Bind(fd, &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	name, err := unix.Getsockname(fd)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint("127.0.0.1:", name.(*unix.SockaddrInet4).Port)
}

func TestAReceiverThatIsDownIsNamed(t *testing.T) {
	t.Parallel()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	up, down := ln.Addr().String(), deadAddress(t)

	p := answering(nil)
	p.cfg.Websocket.Apps = []config.WebsocketApp{
		{}, {WebhookURL: "http://" + up}, {WebhookURL: "https://u:token@" + down + "/?token"}, {WebhookURL: "http://" + down},
	}
	p.receivers(t.Context())

	if len(p.all) != 2 || p.all[0].Level != api.OK || p.all[1].Level != api.Warning ||
		p.all[1].Text != "the receiver at "+down+" is down: connect: connection refused" {
		t.Errorf("%+v", p.all)
	}
}
