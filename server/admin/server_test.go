package admin

import (
	"context"
	"encoding/json"
	"net"
	"strings"
	"testing"

	"pogod/server/api"
)

// This test is long because it has a row for each request, as it is on the wire.
func TestPaths(t *testing.T) {
	t.Parallel()
	s := serve(t, &fake{status: some})
	big := strings.Repeat("x", 9000)
	for _, c := range []struct {
		name, request, kind, body string // body: a part of it; "" means none
		code                      int
	}{
		{"health", get("/healthz"), "text/plain; charset=utf-8", "ok", 200},
		{"head", "HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n", "text/plain; charset=utf-8", "", 200},
		{"ready", get("/readyz"), "application/json", `{"ready":true}`, 200},
		{"status", get("/status"), "application/json", `"queues":[{"queue":"mail"`, 200},
		{"own", get("/status"), "application/json", `"read":{"node":"n1","consistent":false,`, 200},
		{"consistent", get("/status?consistent=1"), "application/json", `"consistent":true`, 200},
		{"not consistent", get("/status?consistent=0"), "application/json", `"consistent":false`, 200},
		{
			"hash", get("/status?hash=1&consistent=1"), "application/json",
			`"state_hash":"abcd","state_hash_index":9}`, 200,
		},
		{"consistent?", get("/status?consistent=maybe"), "application/problem+json", "consistent must be 1 or 0", 400},
		{"consistent bare", get("/status?consistent"), "application/problem+json", "consistent must be 1 or 0", 400},
		{
			"consistent twice", get("/status?consistent=1&consistent=0"), "application/problem+json",
			"consistent must be 1 or 0", 400,
		},
		{"hash?", get("/status?hash=sha512"), "application/problem+json", "hash must be 1 or 0", 400},
		{"pretty", get("/status?pretty"), "application/json", "\n  \"node\": {\n    \"id\": \"n1\"", 200},
		{"unknown", get("/nothing"), "application/problem+json", "ask for /healthz, /readyz, /status, /metrics, " +
			"/api/v1/queues, /api/v1/schedules or /api/v1/cluster/members", 404},
		{"no asset", get("/assets/1/none.js"), "application/problem+json", `"title":"Not Found"`, 404},
		{
			"post", "POST /status HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{}",
			"application/problem+json", `"status":405`, 405,
		},
		{
			"delete", "DELETE /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n", "application/problem+json",
			`"status":405`, 405,
		},
		{"host 127", "GET /healthz HTTP/1.1\r\nHost: 127.0.0.1:8082\r\n\r\n", "text/plain; charset=utf-8", "ok", 200},
		{"host v6", "GET /healthz HTTP/1.1\r\nHost: [::1]:99\r\n\r\n", "text/plain; charset=utf-8", "ok", 200},
		{"host v6 bare", "GET /healthz HTTP/1.1\r\nHost: [::1]\r\n\r\n", "text/plain; charset=utf-8", "ok", 200},
		{"host case", "GET /healthz HTTP/1.1\r\nHost: LOCALHOST:1\r\n\r\n", "text/plain; charset=utf-8", "ok", 200},
		{
			"host rebound", "GET /status HTTP/1.1\r\nHost: evil.example:8082\r\n\r\n", "application/problem+json",
			`"title":"Forbidden"`, 403,
		},
		{
			"host prefix", "GET /status HTTP/1.1\r\nHost: localhost.evil.example\r\n\r\n", "application/problem+json",
			`"status":403`, 403,
		},
		{
			"host prefix ip", "GET /status HTTP/1.1\r\nHost: 127.0.0.1.evil.example\r\n\r\n",
			"application/problem+json", `"status":403`, 403,
		},
		{
			"host other ip", "GET /status HTTP/1.1\r\nHost: 10.0.0.1\r\n\r\n", "application/problem+json",
			`"status":403`, 403,
		},
		{
			"host in the path", "GET http://evil.example/status HTTP/1.1\r\nHost: localhost\r\n\r\n",
			"application/problem+json", `"status":403`, 403,
		},
		{"host none", "GET /status HTTP/1.0\r\n\r\n", "application/problem+json", `"status":403`, 403},
		{"host before path", "GET /x HTTP/1.1\r\nHost: evil\r\n\r\n", "application/problem+json", `"status":403`, 403},
		{"framed twice", "GET /status HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\nTransfer-Encoding: " +
			"chunked\r\n\r\n0\r\n\r\n", "application/problem+json", "send one of them", 400},
		{
			"framed twice, turned",
			"POST /status HTTP/1.1\r\nHost: localhost\r\ntransfer-encoding: identity\r\ncontent-length: 0\r\n\r\n",
			"application/problem+json", "send one of them", 400,
		},
		{
			"headers", "GET /healthz HTTP/1.1\r\nHost: localhost\r\nX: " + big + "\r\n\r\n",
			"application/problem+json", `"status":431`, 431,
		},
		{
			"body", "POST /status HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9000\r\n\r\n" + big,
			"application/problem+json", `"status":413`, 413,
		},
		{"nonsense", "hello\r\n\r\n", "application/problem+json", `"status":400`, 400},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			r, body := send(t, s, c.request)
			if r.StatusCode != c.code || r.Header.Get("Content-Type") != c.kind || !strings.Contains(body, c.body) ||
				c.body == "" && body != "" {
				t.Errorf("%d %s\n%s", r.StatusCode, r.Header.Get("Content-Type"), body)
			}
			if c.code == 405 && r.Header.Get("Allow") != "GET, HEAD" {
				t.Error(r.Header)
			}
			if strings.HasPrefix(c.name, "framed") && !r.Close {
				t.Error("the connection stays open")
			}
			if c.kind == "application/problem+json" {
				var p struct {
					Type, Title, Detail string
					Status              int
				}
				err := json.Unmarshal([]byte(body), &p)
				if err != nil || p.Type != "about:blank" || p.Status != c.code || p.Title == "" || p.Detail == "" {
					t.Error(p, err)
				}
			} else if r.Header.Get("Cache-Control") != "no-store" {
				t.Error(r.Header)
			}
		})
	}
}

func TestPanicEndsOneRequest(t *testing.T) {
	t.Parallel()
	s := serve(t, &fake{status: func(context.Context, api.StatusOptions) (*api.Status, error) { panic("oh") }})
	if r, body := send(t, s, get("/status")); r.StatusCode != 500 || strings.Contains(body, "oh") {
		t.Error(r.StatusCode, body)
	}
	if r, _ := send(t, s, get("/healthz")); r.StatusCode != 200 {
		t.Error(r.StatusCode)
	}
}

func TestHostOffLoopback(t *testing.T) {
	t.Parallel()
	if !onLoopback(&net.TCPAddr{IP: net.IPv6loopback}) || onLoopback(&net.TCPAddr{IP: net.IPv4zero}) ||
		onLoopback(&net.TCPAddr{}) {
		t.Error("loopback is misjudged")
	}
	s := serve(t, &fake{})
	s.guard.loopback = false
	if r, _ := send(t, s, "GET /healthz HTTP/1.1\r\nHost: pogo.example\r\n\r\n"); r.StatusCode != 200 {
		t.Error(r.StatusCode)
	}
}
