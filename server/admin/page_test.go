package admin

import (
	"compress/gzip"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/certificate"
	"pogod/internal/certificate/certtest"
	"pogod/server/admin/dashboard"
	"pogod/server/api"
)

const acceptsGzip = "Accept-Encoding: gzip, deflate, br\r\n"

func gunzip(t *testing.T, body string) string {
	t.Helper()
	r, err := gzip.NewReader(strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	plain, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return string(plain)
}

func TestPageNeedsNoToken(t *testing.T) {
	t.Parallel()
	node := newComplete(true, nil)
	withTokens, _ := serveComplete(t, node, io.Discard)
	for name, s := range map[string]*Server{
		"with tokens": withTokens, "not serving": serve(t, &fake{}), "node's socket": serveApp(t, node, io.Discard),
	} {
		for path, kind := range map[string]string{
			"/": "text/html", "/?from=mail": "text/html", "/assets/1/app.js": "text/javascript",
			"/assets/1/app.css": "text/css", "/assets/1/licenses.txt": "text/plain",
		} {
			r, plain := send(t, s, get(path))
			for header, want := range map[string]string{
				"Content-Type": kind + "; charset=utf-8", "Content-Security-Policy": dashboard.Policy,
				"X-Frame-Options": "DENY", "X-Content-Type-Options": "nosniff", "Referrer-Policy": "same-origin",
				"Cross-Origin-Opener-Policy": "same-origin", "Cross-Origin-Resource-Policy": "same-origin",
			} {
				if got := r.Header.Get(header); r.StatusCode != 200 || got != want {
					t.Errorf("%s, %s: %d, %s: %s", name, path, r.StatusCode, header, got)
				}
			}

			r, packed := send(t, s, request("GET", path, acceptsGzip, ""))
			if r.Header.Get("Content-Encoding") != "gzip" || gunzip(t, packed) != plain {
				t.Error(name, path, r.Header)
			}
			r, _ = send(t, s, request("GET", path, "If-None-Match: "+r.Header.Get("ETag")+"\r\n", ""))
			if r.StatusCode != 304 {
				t.Error(name, path, r.StatusCode)
			}
		}
	}

	if r, _ := send(t, withTokens, withHost("10.0.0.5", get("/"))); r.Header.Get("Cross-Origin-Opener-Policy") != "" {
		t.Error("without TLS, another machine gets", r.Header)
	}
	for line, want := range map[string]int{
		"HEAD /": 200, "GET /favicon.ico": 204, "POST /": 405, "GET /assets/1/none.js": 404,
		"GET /assets/1/../../api/v1/queues": 401,
	} {
		method, path, _ := strings.Cut(line, " ")
		if r, body := send(t, withTokens, request(method, path, "", "")); r.StatusCode != want {
			t.Error(line, r.StatusCode, body)
		}
	}
}

func TestAnswersCannotBeFramedOrEmbedded(t *testing.T) {
	t.Parallel()
	s := serve(t, &fake{status: some})
	for _, path := range []string{"/status", "/metrics", "/nothing"} {
		r, _ := send(t, s, get(path))
		if r.Header.Get("X-Frame-Options") != "DENY" || r.Header.Get("Cross-Origin-Resource-Policy") != "same-origin" {
			t.Error(path, r.Header)
		}
	}
}

func TestLongDocumentsAreCompressed(t *testing.T) {
	t.Parallel()
	s := serve(t, &fake{status: manyQueues(200)})
	_, plain := send(t, s, get("/status"))
	r, packed := send(t, s, request("GET", "/status", acceptsGzip, ""))
	if r.Header.Get("Content-Encoding") != "gzip" || gunzip(t, packed) != plain {
		t.Error(r.Header)
	}
	if _, short := send(t, s, request("GET", "/readyz", acceptsGzip, "")); short != `{"ready":true}` {
		t.Errorf("%q", short)
	}
}

func BenchmarkCompress(b *testing.B) {
	status, _ := manyQueues(100)(b.Context(), api.StatusOptions{})
	body, _ := json.Marshal(status)
	var ctx fasthttp.RequestCtx
	ctx.Request.Header.Set("Accept-Encoding", "gzip")
	ctx.SetContentType("application/json")

	b.SetBytes(int64(len(body)))
	for b.Loop() {
		ctx.Response.SetBodyRaw(body)
		compress(&ctx)
	}
}

func manyQueues(n int) func(context.Context, api.StatusOptions) (*api.Status, error) {
	var st api.Status
	for i := range n {
		st.Queues = append(st.Queues, api.Queue{Queue: fmt.Sprint("tenant-", i*i*7919)})
	}
	return func(context.Context, api.StatusOptions) (*api.Status, error) { return &st, nil }
}

// Each browser opens six connections for the files, which prove no role, and then uses them with its session.
func TestFiftyDashboardsFromOneAddress(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	session := signedIn(t, s, "token", tokenIn(headers[api.RoleRead]))
	ask := func(i int, c net.Conn, sent string) {
		t.Helper()
		_ = c.SetDeadline(time.Now().Add(time.Minute))
		fmt.Fprint(c, sent)
		if r, body := answerOn(t, c); r.StatusCode != 200 {
			t.Fatal(i, r.StatusCode, body)
		}
	}
	othersAreServed := func() {
		t.Helper()
		expect(t, s, 200, "GET", "/readyz", "", "")
		expect(t, s, 200, "GET", "/status", headers[api.RoleAdmin], "")
	}

	// A new connection may be silent only for readTimeout, so each asks before the next is opened.
	conns := make([]net.Conn, 50*6)
	for i := range conns {
		c, err := net.Dial("tcp", s.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		conns[i] = c
		ask(i, c, request("GET", "/assets/1/app.js", acceptsGzip, ""))
	}
	othersAreServed()

	for i, c := range conns {
		ask(i, c, request("GET", api.OpenSession.Path, session, ""))
	}
	othersAreServed()
}

func TestDashboardURL(t *testing.T) {
	t.Parallel()
	s := onPort(t, &fake{}, nil)
	if got := s.DashboardURL(); got != "http://"+s.Addr().String()+"/" {
		t.Error(got)
	}

	cert, key := filepath.Join(t.TempDir(), "a.crt"), filepath.Join(t.TempDir(), "a.key")
	certtest.Issue(t, 1, cert, key)
	c, err := certificate.Load("the test", cert, key, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	s.Secure(c.Get)
	start(t, s)
	if got := s.DashboardURL(); got != "https://"+s.Addr().String()+"/" {
		t.Error(got)
	}

	for _, c := range []struct{ listen, names, want string }{
		{"0.0.0.0", "", "127.0.0.1"},
		{"::", "localhost ops.example", "ops.example"},
		{"0.0.0.0", "*.example localhost", "localhost"},
		{"10.0.0.5", "ops.example 10.0.0.5", "10.0.0.5"},
		{"10.0.0.5", "ops.example", "ops.example"},
		{"127.0.0.1", "ops.example localhost", "localhost"},
		{"127.0.0.1", "ops.example", "127.0.0.1"},
	} {
		cert := &tls.Certificate{Leaf: &x509.Certificate{DNSNames: strings.Fields(c.names)}}
		get := func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return cert, nil }
		names := certifiedNames(&tls.Config{GetCertificate: get})
		if got := hostFor(netip.MustParseAddr(c.listen), names); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
