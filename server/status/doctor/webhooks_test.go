package doctor

import (
	"fmt"
	"net"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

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

	if len(p.all) != 2 || p.all[0].Level != OK || p.all[1].Level != Warning ||
		p.all[1].Text != "the receiver at "+down+" is down: connect: connection refused" {
		t.Errorf("%+v", p.all)
	}
}

func TestWebhooksThatAreRetriedAreNamed(t *testing.T) {
	t.Parallel()
	const jobs = "/api/v1/queues/pogod-webhooks/jobs?limit=10&state="
	for _, x := range []struct{ counts, state, reason, want string }{
		{`"delayed":2,"pending":1`, "delayed", "shop answers 502", "3 wait in the queue pogod-webhooks: shop answers 502"},
		{`"reserved":1`, "reserved", "shop does not answer", "1 wait in the queue pogod-webhooks: shop does not answer"},
		{`"delayed":1`, "hidden from this user", "", "1 wait in the queue pogod-webhooks"},
		{`"reserved":1`, "reserved", "", ""},
	} {
		p := answering(map[string]string{
			"/status":      `{"node":{"pid":7},"queues":[{"queue":"pogod-webhooks",` + x.counts + `}]}`,
			jobs + x.state: `{"jobs":[{"reason":"` + x.reason + `"}]}`,
		})
		p.running(t.Context())

		got := p.all[len(p.all)-1]
		if (got.Check == "webhooks") != (x.want != "") || !strings.HasSuffix(got.Text, x.want) {
			t.Errorf("%s: %+v", x.counts, got)
		}
	}
}
