package admin

import (
	"io"
	"log/slog"
	"net"
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// serveApp serves the node's socket, as the link does. Of the Server that it returns, only the address may be used.
func serveApp(t *testing.T, node *complete, log io.Writer) *Server {
	t.Helper()
	ln, err := net.Listen("unix", filepath.Join(t.TempDir(), "s"))
	if err != nil {
		t.Fatal(err)
	}
	socket := NewAppSocket(t.Context(), routesOf(node, node), nil, slog.New(slog.NewTextHandler(log, nil)))

	var serving sync.WaitGroup
	serving.Go(func() { // ends with the listener, and each connection with its client
		for c, err := ln.Accept(); err == nil; c, err = ln.Accept() {
			serving.Go(func() { socket.ServeConn(c) })
		}
	})
	t.Cleanup(func() {
		_ = ln.Close()
		serving.Wait()
	})
	return &Server{ln: &listener{Listener: ln}}
}

func passing(role string) string { return "Pogod-Role: " + role + "\r\nPogod-User: ada\r\n" }

// What each kind of caller reaches is stated here by method and path, and not taken from the routes' roles.
func TestWhoReachesEachRoute(t *testing.T) {
	t.Parallel()
	node := newComplete(true, nil)
	s, headers := serveComplete(t, node, io.Discard)
	tokenless, _ := serveComplete(t, node, io.Discard)
	tokenless.SetAccess(Access{})
	appSocket, adminSocket := serveApp(t, node, io.Discard), serveSocketOf(t, s)

	type rule func(method, path string) bool
	public := func(method, path string) bool {
		return path == "/healthz" || path == "/readyz" || path == api.OpenSession.Path && method != "DELETE"
	}
	figures := func(method, path string) bool { return public(method, path) || path == "/status" || path == "/metrics" }
	reads := func(method, path string) bool { return method == "GET" && path != api.GetValue.Path }
	ofPage := func(method, path string) bool { return reads(method, path) || path == api.OpenSession.Path }
	ofOperator := func(method, path string) bool {
		ofAdmin := strings.HasPrefix(path, "/api/v1/cluster/") || path == api.CreateSignInLink.Path ||
			path == api.ReplaceCertificate.Path
		ofAdmin = ofAdmin || strings.HasSuffix(path, "/correct")
		return reads(method, path) || !ofAdmin
	}
	ofApplication := func(method, path string) bool {
		direct := slices.Contains([]string{api.ReloadPHP.Path, api.ReloadConfig.Path, api.OpenSession.Path}, path)
		return reads(method, path) || ofOperator(method, path) && !direct
	}
	sessionOf := func(r api.Role) func() string { // a new one each time, because one route signs out
		return func() string { return signedIn(t, s, "token", tokenIn(headers[r])) }
	}
	always := func(headers string) func() string { return func() string { return headers } }

	for name, c := range map[string]struct {
		at      *Server
		headers func() string
		reaches rule
	}{
		"nobody":                       {s, always(asJSON), public},
		"nobody, without tokens":       {tokenless, always(asJSON), figures},
		"a session of read":            {s, sessionOf(api.RoleRead), ofPage},
		"a session of admin":           {s, sessionOf(api.RoleAdmin), ofOperator},
		"read on the node's socket":    {appSocket, always(asJSON + passing("read")), reads},
		"operate on the node's socket": {appSocket, always(asJSON + passing("operate")), ofApplication},
		"operate on the admin socket":  {adminSocket, always(asJSON + passing("operate")), ofApplication},
		"read with a token of admin":   {s, always(headers[api.RoleAdmin] + passing("read")), reads},
		"operate with that token":      {s, always(headers[api.RoleAdmin] + passing("operate")), ofApplication},
	} {
		for _, r := range api.Routes() {
			path := regexp.MustCompile(`\{\w+\}`).ReplaceAllString(r.Path, "1-2")
			sent := request(r.Method, path, c.headers(), "")
			node.calls = nil
			answer, body := send(t, c.at, sent)

			refused := answer.StatusCode == 401 || answer.StatusCode == 403
			if refused == c.reaches(r.Method, r.Path) || refused && node.calls != nil {
				t.Errorf("%s: %s %s: %d %.200s, done: %q", name, r.Method, r.Path, answer.StatusCode, body, node.calls)
			}
		}
	}
}

func TestWhoMayPassOn(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, io.Discard)
	session := signedIn(t, s, "token", tokenIn(headers[api.RoleOperate]))

	for sent, want := range map[string]int{
		headers[api.RoleOperate] + passing("operate"): 200,
		headers[api.RoleRead] + passing("read"):       200,
		headers[api.RoleRead] + passing("operate"):    403,
		headers[api.RoleApp] + passing("read"):        403,
		session + passing("read"):                     403,
		passing("read"):                               401,

		headers[api.RoleAdmin] + "Pogod-Role: read\r\n":                      200,
		headers[api.RoleAdmin] + passing("admin"):                            400,
		headers[api.RoleAdmin] + passing("app"):                              400,
		headers[api.RoleAdmin] + "Pogod-Role: \r\n":                          400,
		headers[api.RoleAdmin] + "Pogod-User: ada\r\n":                       400,
		headers[api.RoleAdmin] + "Pogod-Role: read\r\nPogod-User: 5%\r\n":    400,
		headers[api.RoleAdmin] + "Pogod-Role: operate\r\n" + passing("read"): 400,
	} {
		if r, body := send(t, s, request("GET", api.ListQueues.Path, sent, "")); r.StatusCode != want {
			t.Errorf("%q: %d %s", sent, r.StatusCode, body)
		}
	}

	s.SetAccess(Access{})
	expect(t, s, 403, "GET", api.ListQueues.Path, passing("read"), "")
}

func TestNodesSocketKnowsTheCluster(t *testing.T) {
	t.Parallel()
	socket := serveApp(t, newComplete(true, nil), io.Discard)
	expect(t, socket, 200, "GET", api.ListMembers.Path, passing("read"), "")
	expect(t, socket, 403, "GET", api.ListMembers.Path, "", "")
}

func TestChangesAreLoggedWithTheirUser(t *testing.T) {
	t.Parallel()
	node, log := newComplete(false, nil), &journal{}
	s, headers := serveComplete(t, node, log)
	socket, pause := serveApp(t, node, log), admintest.QueuePath("mail", "pause")
	as := func(name string) string { return "Pogod-Role: operate\r\nPogod-User: " + url.PathEscape(name) + "\r\n" }

	if got := identityOf(t, socket, as("Zoë+1 <z@shop>")); got != (api.Identity{
		Name: "Zoë+1 <z@shop>",
		Role: "operate",
	}) {
		t.Errorf("%+v", got)
	}
	expect(t, socket, 200, "POST", pause, asJSON+as("Zoë"), "")
	expect(t, socket, 200, "POST", pause, asJSON+as(""), "")
	expect(t, s, 200, "POST", pause, headers[api.RoleAdmin]+as("a\nb\x1b\u202e\xff"+strings.Repeat("é", 500)), "")
	expect(t, s, 403, "POST", pause, headers[api.RoleApp]+as("mallory"), "")

	for _, want := range []string{
		`who=Zoë from="the socket" method=POST path=` + pause + ` status=200 via="the application, as ` + thisUser(t) +
			`" role=operate`,
		`who="a guest" from="the socket"`,
		`who="a�b���` + strings.Repeat("é", 60) + `…" from=127.0.0.1:`,
		`status=200 via="the application, as admin" role=operate`,
		`who=app from=127.0.0.1:`,
	} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("no %s in %s", want, log)
		}
	}
}
