//go:build php

package node_test

import (
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/cluster_test/harness"
)

// dialWeb opens a socket at the port of the pages, and subscribes to the channel "a".
func dialWeb(t *testing.T, s *site) *websocket.Conn {
	t.Helper()
	var dialer websocket.Dialer
	if tr, ok := s.client.Transport.(*http.Transport); ok && tr.TLSClientConfig != nil {
		dialer.TLSClientConfig = tr.TLSClientConfig.Clone()
		dialer.TLSClientConfig.NextProtos = nil
	}
	ws, _, err := dialer.Dial("ws"+strings.TrimPrefix(s.web, "http")+"/app/app-key?protocol=7", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ws.Close() })

	hears(t, ws, "connection_established")
	subscribeHub(t, ws, "a")
	return ws
}

func hears(t *testing.T, ws *websocket.Conn, want string) {
	t.Helper()
	_ = ws.SetReadDeadline(time.Now().Add(harness.ReadyWithin))
	if _, text, err := ws.ReadMessage(); !strings.Contains(string(text), want) {
		t.Fatalf("%s %v, want %s", text, err, want)
	}
}

// reaches has a page publish an event, which the sockets are to get.
func (s *site) reaches(t *testing.T, event string, sockets ...*websocket.Conn) {
	t.Helper()
	harness.Eventually(t, "a page publishes", func() bool {
		r, err := s.tryCalls([]any{"pogo_websocket_publish", "shop", "a", event, `1`})
		return err == nil && r[0].code(t) == 0
	})
	for _, ws := range sockets {
		hears(t, ws, event)
	}
}

// killHosts kills the processes of a set, and waits until they have gone.
func (s *site) killHosts(t *testing.T, name string) {
	t.Helper()
	for _, pid := range s.document(t).host(t, name).pids() {
		if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		processesEnd(t, "it has gone", pid)
	}
}

func processesEnd(t *testing.T, what string, pids ...int) {
	t.Helper()
	for _, pid := range pids {
		harness.Eventually(t, what, func() bool { return syscall.Kill(pid, 0) != nil })
	}
}

// replaceWeb has another HTTP process take over, by a new key of [web].
func (s *site) replaceWeb(t *testing.T, key string) {
	t.Helper()
	s.client.CloseIdleConnections()
	if out, err := s.reconfigure(t, "[web]\n", "[web]\n"+key+"\n"); err != nil {
		t.Fatal(out, err)
	}
}

// stopWith ends the node, whose sockets are to be told to come back.
func (s *site) stopWith(t *testing.T, sockets ...*websocket.Conn) {
	t.Helper()
	s.Stop()
	for _, ws := range sockets {
		if _, _, err := ws.ReadMessage(); !websocket.IsCloseError(err, 4200) {
			t.Errorf("the end of the node: %v, want a close with 4200", err)
		}
	}
}

// TestE2EOnePort has stock clients at the port of the pages, and a socket that outlives every process but
// the node.
func TestE2EOnePort(t *testing.T) {
	t.Parallel()
	s := startSite(t, strings.Replace(withApp, "[websocket]", "subscription_count = true\n[websocket]", 1))
	t.Run("clients", func(t *testing.T) { harness.CheckStockClients(t, strings.TrimPrefix(s.web, "http://")) })
	for _, path := range []string{"/app/app-key", "/app/settings", "/apps/shop/events"} {
		if status, text := s.page(t, path); status != 200 || !strings.Contains(text, `"page"`) {
			t.Errorf("%s: %d %s, want the application's page", path, status, text)
		}
	}

	ws := dialWeb(t, s)
	hears(t, ws, "subscription_count")
	s.killHosts(t, "pages")
	s.killHosts(t, "web")
	s.reaches(t, "killed", ws)

	old := s.document(t).host(t, "web").pids()[0]
	s.replaceWeb(t, `access_log = "access.log"`)
	processesEnd(t, "the old HTTP process ends", old)
	s.reaches(t, "replaced", ws)
	s.stopWith(t, ws)
}

func secureHubSite(t *testing.T, settings string) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), withApp+settings)
	s.rewrite(t, "[web]\n", "[web]\ntls = { cert = \"web.crt\", key = \"web.key\" }\n")
	s.issue(t, 1)
	s.serve(t)
	return s
}

// TestE2EOnePortTLS replaces HTTP processes that have sockets: each stays until its own have closed.
func TestE2EOnePortTLS(t *testing.T) {
	t.Parallel()
	s := secureHubSite(t, "")
	first, oldest := dialWeb(t, s), s.document(t).host(t, "web").pids()[0]
	s.killHosts(t, "pages")
	s.reaches(t, "killed", first)

	s.replaceWeb(t, `access_log = "access.log"`)
	if err := s.reload(t); err != nil {
		t.Fatal(err)
	}
	second, php := dialWeb(t, s), s.document(t).host(t, "pages").pids()
	s.replaceWeb(t, `trusted_proxies = ["192.0.2.1"]`)
	s.reaches(t, "replaced", first, second)
	processesEnd(t, "the old PHP processes end", php...)
	if syscall.Kill(oldest, 0) != nil {
		t.Error("the oldest HTTP process has ended")
	}

	first.Close()
	processesEnd(t, "the oldest ends", oldest)
	third := dialWeb(t, s)
	s.reaches(t, "ended", second, third)
	s.stopWith(t, second, third)
}

// TestE2ENotOnWeb keeps the hub to its own port.
func TestE2ENotOnWeb(t *testing.T) {
	t.Parallel()
	s := startSite(t, withApp+"on_web = false\n")
	if status, text := s.page(t, "/apps/shop/channels?auth_signature=x"); status != 200 {
		t.Errorf("%d %s, want the application's page", status, text)
	}
	dialHub(t, s)
}

// TestE2EOnePortMemory says what idle sockets at the port of the pages cost, garbage included.
func TestE2EOnePortMemory(t *testing.T) {
	sockets, err := strconv.Atoi(os.Getenv("POGOD_SOCKETS"))
	if err != nil {
		t.Skip("a measurement: set POGOD_SOCKETS=5000")
	}
	const quiet = "ping = \"1h\"\n"
	for _, s := range []*site{startSite(t, withApp+quiet), secureHubSite(t, quiet)} {
		pids := []int{s.Cmd.Process.Pid, s.document(t).host(t, "web").pids()[0]}
		after := func(more int) (bytes [2]int) {
			for range more {
				dialWeb(t, s)
			}
			for i, pid := range pids {
				text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid)) // or nothing is scanned
				if _, err := fmt.Sscan(string(text), new(int), &bytes[i]); err != nil {
					t.Fatal(err)
				}
				bytes[i] *= os.Getpagesize()
			}
			return bytes
		}

		warm, full := after(1000), after(sockets)
		t.Logf("%s: a socket takes %d bytes of the node, %d of the HTTP process",
			s.web, (full[0]-warm[0])/sockets, (full[1]-warm[1])/sockets)
	}
}
