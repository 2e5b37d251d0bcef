package wshub

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/netip"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/certificate"
	"pogod/internal/certificate/certtest"
	"pogod/wshub/internal/pusher"
)

// Another server hands over what it has accepted, and read a part of.
func TestServeConn(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{MaxVisitorConnections: 1})
	for _, network := range []string{"tcp", "unix"} {
		address := "127.0.0.1:0"
		if network == "unix" {
			address = filepath.Join(t.TempDir(), "s")
		}
		ln, err := net.Listen(network, address)
		must(t, err)
		defer ln.Close()
		talk := func(text string, read int, until string) net.Conn {
			t.Helper()
			c, err := net.Dial(network, ln.Addr().String())
			must(t, err)
			t.Cleanup(func() { c.Close() })
			theirs, err := ln.Accept()
			must(t, err)
			_, err = io.WriteString(c, text)
			must(t, err)
			begun := make([]byte, read)
			_, err = io.ReadFull(theirs, begun)
			must(t, err)
			go func() { // ended by the client, or when it is a socket
				if err := h.ServeConn(theirs, begun, netip.MustParseAddr("192.0.2.1")); err != nil {
					t.Error(err)
				}
			}()
			var all strings.Builder
			buf := make([]byte, 4096)
			_ = c.SetReadDeadline(time.Now().Add(pusher.Patience))
			for !strings.Contains(all.String(), until) {
				n, err := c.Read(buf)
				all.Write(buf[:n])
				if err != nil {
					t.Fatalf("%s: %v", all.String(), err)
				}
			}
			return c
		}
		upgrade := "GET /app/key?protocol=7 HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
			"Sec-WebSocket-Version: 13\r\n" +
			"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
		early := upgrade + string(masked(0x81, pusher.Subscribe("a", "")))
		for _, read := range []int{10, len(upgrade), len(early)} {
			c := talk(early, read, "subscription_succeeded")
			talk(upgrade, 4, `"code":4100`) // of the address that ServeConn was given
			must(t, c.Close())
			eventually(t, "it is gone", func() bool { return h.Status().Connections == 0 })
		}
		talk("GET /apps/shop/connections HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n", 4, "401 Unauthorized")
	}
}

// secureHub is what a hub needs for TLS, and its clients.
func secureHub(t testing.TB) (*tls.Config, *x509.CertPool) {
	t.Helper()
	dir := t.TempDir()
	cert, key := filepath.Join(dir, "cert"), filepath.Join(dir, "key")
	pool := certtest.Issue(t, 1, cert, key)
	loaded, err := certificate.Load("the hub", cert, key, nil)
	must(t, err)
	return &tls.Config{GetCertificate: loaded.Get}, pool
}

func TestTLS(t *testing.T) {
	t.Parallel()
	secure, pool := secureHub(t)
	h, addr := newHub(t, Config{TLS: secure})
	open := func() *pusher.Client {
		t.Helper()
		dialer := websocket.Dialer{TLSClientConfig: &tls.Config{RootCAs: pool, ServerName: "127.0.0.1"}}
		ws, _, err := dialer.Dial("wss://"+addr+"/app/key?protocol=7", nil)
		must(t, err)
		c := pusher.New(t, ws)
		c.Next()
		c.Join("a")
		return c
	}
	a, b, deaf := open(), open(), open()
	data := `"` + strings.Repeat("x", 100_000) + `"`
	for range 100 {
		must(t, publish(h, "a", data))
		for _, c := range []*pusher.Client{a, b} {
			if e := c.Next(); e.Data != data {
				t.Fatalf("%.100v", e)
			}
		}
	}
	_ = a.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(1000, ""))
	if code := a.Closed(); code != 1000 {
		t.Error(code)
	}
	b.Close()
	eventually(t, "they are gone", func() bool { return h.Status().Connections <= 1 })
	h.Close() // also with one that does not read
	if _, _, err := deaf.NextReader(); errors.Is(err, io.EOF) {
		t.Error(err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.bridges) != 0 {
		t.Errorf("%d are left", len(h.bridges))
	}
}
