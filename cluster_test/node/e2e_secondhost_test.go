//go:build php && https

package node_test

import (
	"bytes"
	"crypto/tls"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"pogod/cluster_test/harness"
)

// TestDomainsPassNoSecondHost sends a host field beside :authority, which only HTTP/2 can.
func TestDomainsPassNoSecondHost(t *testing.T) {
	t.Parallel()
	s := newShop(t, 1, 600)
	harness.WriteFile(t, s.app+"/public/index.php", []byte(
		`<?php echo isset($_GET['host']) ? "HTTP_HOST=$_SERVER[HTTP_HOST] Host=".getallheaders()['Host'] : 'https';`))
	n := harness.NewNode(t, os.Getenv("POGOD_BIN"), "")
	n.Enter(s.LAN, 0)
	n.PHP = s.settings("'shop.test'")
	n.Up()
	s.ca.AwaitPage(0, shopDomain)

	address, browser := s.LAN.Addrs[0]+":443", s.ca.Browser(shopDomain)
	browser.ServerName = shopDomain
	if res, _, err := s.ca.Get(address, "https://other.test", browser); err != nil ||
		res.StatusCode != http.StatusMisdirectedRequest {
		t.Fatal(res, err)
	}

	plain, err := s.ca.Dial(address)
	harness.Check(s.T, err)
	defer plain.Close()
	harness.Check(s.T, plain.SetDeadline(time.Now().Add(harness.ReadyWithin)))
	browser.NextProtos = []string{"h2"}
	conn := tls.Client(plain, browser)

	var block bytes.Buffer
	fields, frames := hpack.NewEncoder(&block), http2.NewFramer(conn, conn)
	for _, f := range [][2]string{
		{":method", "GET"}, {":scheme", "https"}, {":path", "/?host"}, {":authority", shopDomain}, {"host", "other.test"},
	} {
		harness.Check(s.T, fields.WriteField(hpack.HeaderField{Name: f[0], Value: f[1]}))
	}
	_, _ = io.WriteString(conn, http2.ClientPreface) // the next write has the same error
	harness.Check(s.T, frames.WriteSettings())
	harness.Check(s.T, frames.WriteHeaders(http2.HeadersFrameParam{
		StreamID: 1, BlockFragment: block.Bytes(), EndStream: true, EndHeaders: true,
	}))
	for {
		f, err := frames.ReadFrame()
		harness.Check(s.T, err)
		if body, ok := f.(*http2.DataFrame); ok {
			if strings.Contains(string(body.Data()), "other.test") {
				t.Errorf("PHP sees %s", body.Data())
			}
			return
		}
	}
}
