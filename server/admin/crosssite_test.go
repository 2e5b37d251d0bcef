package admin

import (
	"io"
	"strings"
	"testing"

	"pogod/server/admin/admintest"
	"pogod/server/api"
)

func withHost(host, request string) string {
	return strings.Replace(request, "Host: localhost", "Host: "+host, 1)
}

func TestOnlyTheOwnOriginChanges(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, io.Discard)
	session := signedIn(t, s, "token", tokenIn(headers[api.RoleOperate]))

	for name, c := range map[string]struct {
		host, origin, site string
		status             int
	}{
		"a script":                      {"localhost", "", "", 200},
		"a script that names an origin": {"127.0.0.1:8082", "http://localhost", "", 200},
		"a tunnel":                      {"localhost:9000", "http://localhost:9000", "same-origin", 200},
		"another machine, without TLS":  {"10.0.0.5:8082", "http://10.0.0.5:8082", "", 200},
		"a proxy that keeps Host":       {"Ops.example", "https://ops.example", "", 200},
		"a proxy that replaces Host":    {"127.0.0.1:8082", "https://ops.example", "same-origin", 200},
		"another port of localhost":     {"localhost:8082", "http://localhost:8080", "same-site", 403},
		"another port, without TLS":     {"10.0.0.5:8082", "http://10.0.0.5:8080", "", 403},
		"another site":                  {"ops.example", "https://evil.example", "cross-site", 403},
		"another site, without Origin":  {"ops.example", "", "cross-site", 403},
		"a name that begins like ours":  {"ops.example", "https://ops.example.evil.example", "", 403},
		"a frame in a sandbox":          {"localhost", "null", "cross-site", 403},
		"likewise, in an older browser": {"localhost", "null", "", 403},
	} {
		sent := session
		if c.origin != "" {
			sent += "Origin: " + c.origin + "\r\n"
		}
		if c.site != "" {
			sent += "Sec-Fetch-Site: " + c.site + "\r\n"
		}

		node.calls = nil
		r, body := send(t, s, withHost(c.host, request("POST", admintest.QueuePath("mail", "pause"), sent, "")))
		if r.StatusCode != c.status || (node.calls != nil) != (c.status == 200) {
			t.Errorf("%s: %d %s, done: %q", name, r.StatusCode, body, node.calls)
		}
	}
}

// A name that is not this machine's may be a proxy's, or that of a page which has rebound it to loopback.
func TestOtherHostsGetNothingWithoutSigningIn(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	socket := serveSocketOf(t, s)
	ask := func(path, headers string) int {
		r, _ := send(t, s, withHost("ops.example", request("GET", path, headers, "")))
		return r.StatusCode
	}

	paths := []string{"/", api.OpenSession.Path, "/readyz", "/status", api.ListQueues.Path}
	for name, c := range map[string]struct {
		access Access
		want   []int
	}{
		"with tokens":    {*s.guard.access.Load(), []int{200, 200, 403, 401, 401}},
		"without tokens": {Access{}, []int{200, 200, 403, 403, 403}},
		"open":           {Access{Open: true}, []int{403, 403, 403, 403, 403}},
	} {
		s.SetAccess(c.access)
		for i, path := range paths {
			if got := ask(path, headers[0]); got != c.want[i] {
				t.Errorf("%s, %s: %d", name, path, got)
			}
		}
	}

	s.SetAccess(Access{})
	if got := ask(api.ListQueues.Path, signedIn(t, s, "code", linkOf(t, socket, asJSON, "").Code)); got != 200 {
		t.Error("with a session:", got)
	}
}

func TestOnlyAProgramWithATokenNeedsNoContentType(t *testing.T) {
	t.Parallel()
	s, _ := serveComplete(t, newComplete(false, nil), io.Discard)
	s.SetAccess(Access{Open: true}) // so only the guard against other sites refuses
	const token = "Authorization: Bearer any\r\n"

	for name, c := range map[string]struct {
		headers, body string
		status        int
	}{
		"a generated client":               {token, "", 200},
		"a body":                           {token, "{}", 415},
		"no token":                         {"", "", 415},
		"a password that a browser adds":   {"Authorization: Basic YTpi\r\n", "", 415},
		"a form, with a proxy's token":     {token + "Content-Type: text/plain\r\n", "", 415},
		"a local page, with the same":      {token + "Origin: http://localhost:3000\r\n", "", 415},
		"a browser that names no origin":   {token + "Sec-Fetch-Site: none\r\n", "", 415},
		"another site, with proxy's token": {token + "Origin: https://other.example\r\n", "", 403},
	} {
		r, body := send(t, s, request("POST", admintest.QueuePath("mail", "pause"), c.headers, c.body))
		if r.StatusCode != c.status {
			t.Errorf("%s: %d %s", name, r.StatusCode, body)
		}
	}
}
