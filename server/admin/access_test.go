package admin

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os/user"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/certificate"
	"pogod/internal/certificate/certtest"
	"pogod/internal/unauthenticated"
	"pogod/server/api"
	"pogod/server/cluster/compare"
)

// journal is a log that is read while it is written.
type journal struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (j *journal) Write(p []byte) (int, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.b.Write(p)
}

func (j *journal) String() string {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.b.String()
}

// guarded serves queues to a bearer of each role, and returns their tokens by role.
func guarded(t *testing.T) (s *Server, src *queued, tokens map[api.Role]string, log *journal) {
	t.Helper()
	src, log, tokens = &queued{fake: &fake{status: some}}, &journal{}, map[api.Role]string{}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s = New(ln, routesOf(src, joinable{}), slog.New(slog.NewTextHandler(log, nil)))
	var all []api.Bearer
	for role := api.RoleRead; role <= api.RoleAdmin; role++ {
		token, hash := api.NewToken()
		b, err := api.NewBearer("the "+role.String(), role.String(), hash)
		if err != nil {
			t.Fatal(err)
		}
		all, tokens[role] = append(all, b), token
	}
	s.SetAccess(Access{Bearers: all})
	return s, src, tokens, log
}

// joinable is a Cluster that makes tokens.
type joinable struct{}

func (joinable) NewToken(bool) (string, time.Time, error)      { return "pogod1_x", time.Time{}, nil }
func (joinable) Members(context.Context) ([]api.Member, error) { return nil, nil }
func (joinable) Leave(context.Context, string, bool) error     { return nil }

func (joinable) Transfer(context.Context, string) (string, error) { return "a", nil }

func (joinable) Compare(context.Context, string) (*compare.Result, error) {
	return &compare.Result{Members: []compare.Member{{Verdict: compare.Differs, Parts: []string{"jobs"}}}}, nil
}

func start(t *testing.T, s *Server) {
	t.Helper()
	served := make(chan error, 1)
	go func() { served <- s.Serve() }() // ended by Shutdown
	t.Cleanup(func() {
		if err := s.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
}

// Each path takes a role, which others do not have; who has none gets nothing.
// This test is long because it has a row for each method and path, with the role that it takes.
func TestRoles(t *testing.T) {
	t.Parallel()
	s, src, tokens, log := guarded(t)
	start(t, s)
	for _, c := range []struct {
		method, path, body string
		role               api.Role // 0: nobody is asked
	}{
		{"GET", "/healthz", "", 0},
		{"GET", "/readyz", "", 0},
		{"GET", "/status", "", api.RoleRead},
		{"GET", "/metrics", "", api.RoleRead},
		{"HEAD", api.ListQueues.Path, "", api.RoleRead},
		{"GET", api.ListQueues.Path + "/mail", "", api.RoleRead},
		{"GET", api.ListQueues.Path + "/mail/jobs", "", api.RoleRead},
		{"GET", api.ListQueues.Path + "/mail/failed", "", api.RoleRead},
		{"GET", api.ListMembers.Path, "", api.RoleRead},
		{"POST", api.ListQueues.Path + "/mail/jobs", `{"payload":"a"}`, api.RoleOperate},
		{"DELETE", api.ListQueues.Path + "/mail", "", api.RoleOperate},
		{"DELETE", api.ListQueues.Path + "/mail/jobs", "", api.RoleOperate},
		{"DELETE", api.ListQueues.Path + "/mail/jobs/1-2", "", api.RoleOperate},
		{"POST", api.ListQueues.Path + "/mail/pause", "", api.RoleOperate},
		{"POST", api.ListQueues.Path + "/mail/resume", "", api.RoleOperate},
		{"DELETE", api.ListQueues.Path + "/mail/failed", "", api.RoleOperate},
		{"DELETE", api.ListQueues.Path + "/mail/failed/1-2", "", api.RoleOperate},
		{"POST", api.ListQueues.Path + "/mail/failed/1-2/retry", "", api.RoleOperate},
		{"POST", api.ListQueues.Path + "/mail/failed/retry", "", api.RoleOperate},
		{"POST", api.CreateJoinToken.Path, "", api.RoleAdmin},
		{"POST", api.TransferLeadership.Path, "", api.RoleAdmin},
		{"POST", api.CompareStates.Path, "", api.RoleAdmin},
		{"POST", api.LeaveCluster.Path, "", api.RoleAdmin},
	} {
		for role := api.Role(0); role <= api.RoleAdmin; role++ {
			headers := asJSON
			if role > 0 {
				headers += "authorization: bearer  " + tokens[role] + "\r\n"
			}
			src.calls = nil
			r, body := send(t, s, request(c.method, c.path, headers, c.body))
			want := 200
			switch {
			case role >= c.role:
			case role == 0:
				want = 401
			default:
				want = 403
			}
			if r.StatusCode != want || want != 200 && src.calls != nil {
				t.Errorf("%s %s as %d: %d %s, done: %q", c.method, c.path, role, r.StatusCode, body, src.calls)
			}
			if want == 401 && r.Header.Get("WWW-Authenticate") != `Bearer realm="pogod"` ||
				want != 200 && r.Header.Get("Content-Type") != "application/problem+json" {
				t.Error(r.Header)
			}
		}
	}

	// Whoever has no token does not learn what there is.
	if r, _ := send(t, s, get("/nothing")); r.StatusCode != 401 {
		t.Error(r.StatusCode)
	}
	for _, line := range []string{
		`level=INFO msg="asked for a change" who="the operate" from=127.0.0.1:`,
		` method=POST path=/api/v1/queues/mail/pause status=200`,
		`who="the read" from=`, ` method=DELETE path=/api/v1/queues/mail/jobs/1-2 status=403`,
		`who="the admin" from=`, ` method=POST path=/api/v1/cluster/tokens status=200`,
	} {
		if !strings.Contains(log.String(), line) {
			t.Errorf("no %q in the log", line)
		}
	}
	for _, token := range tokens {
		if strings.Contains(log.String(), token) {
			t.Error("a token is in the log")
		}
	}
	if strings.Contains(log.String(), "method=GET") {
		t.Error("what only looks is in the log")
	}
}

func TestAWrongTokenIsNamedAtAnySize(t *testing.T) {
	t.Parallel()
	s, _, _, _ := guarded(t)
	start(t, s)
	const wrong = asJSON + "Authorization: Bearer wrong\r\n"
	for _, size := range []int{1, 2 * api.ShortBody, 8 << 20} {
		job := `{"payload":"` + strings.Repeat("x", size) + `"}`
		for _, text := range []string{
			request("POST", api.ListQueues.Path+"/mail/jobs", wrong, job),
			strings.Replace(chunkedPush(job), asJSON, wrong, 1),
		} {
			if r, body := send(t, s, text); r.StatusCode != 401 || !strings.Contains(body, `"outcome":"nothing"`) {
				t.Errorf("%d bytes: %d %s", size, r.StatusCode, body)
			}
		}
	}
}

func TestARefusalWaitsForNoBodyThatNoTokenCouldSend(t *testing.T) {
	t.Parallel()
	s, _, _, _ := guarded(t)
	s.http.ReadTimeout = time.Hour
	start(t, s)

	head := request("POST", api.ListQueues.Path+"/mail/jobs", asJSON+"Authorization: Bearer wrong\r\n", "{ ")
	endless := strings.Replace(head, "Content-Length: 2\r", "Content-Length: 1073741824\r", 1)
	if r, body := send(t, s, endless); r.StatusCode != 401 || endless == head {
		t.Errorf("%d %s", r.StatusCode, body)
	}
}

// A push without a token that may push is refused for that, and not for its size.
func TestLongBodyWantsAToken(t *testing.T) {
	t.Parallel()
	s, _, tokens, _ := guarded(t)
	start(t, s)
	long := `{"payload":"` + strings.Repeat("x", 2*api.ShortBody) + `"}`
	for role, want := range map[api.Role]int{0: 401, api.RoleRead: 403, api.RoleOperate: 200} {
		headers := asJSON
		if role > 0 {
			headers += "Authorization: Bearer " + tokens[role] + "\r\n"
		}
		if r, body := send(t, s, request("POST", api.ListQueues.Path+"/mail/jobs", headers,
			long)); r.StatusCode != want {
			t.Errorf("as %d: %d %s", role, r.StatusCode, body)
		}
	}
}

// Wrong tokens beyond the limit are answered late and not logged. They never block
// a right one, even from the same address.
func TestWrongTokensKeepNobodyOut(t *testing.T) {
	t.Parallel()
	s, _, tokens, log := guarded(t)
	start(t, s)
	try := func(token string) (status int, took time.Duration) {
		began := time.Now()
		r, _ := send(t, s, request("GET", "/status", "Authorization: Bearer "+token+"\r\n", ""))
		return r.StatusCode, time.Since(began)
	}
	for i := range unauthenticated.MaxFailures {
		if status, _ := try(tokens[api.RoleAdmin][:len(tokens[api.RoleAdmin])-i-1]); status != 401 {
			t.Fatal(i, status)
		}
	}
	if status, took := try("wrong"); status != 401 || took < unauthenticated.Pause {
		t.Errorf("one wrong token more: %d, after %s", status, took)
	}
	if status, _ := try(tokens[api.RoleAdmin]); status != 200 {
		t.Error("the right token:", status)
	}
	if n := strings.Count(log.String(),
		`level=WARN msg="a wrong token" from=127.0.0.1:`); n != unauthenticated.MaxFailures {
		t.Errorf("%d lines in the log", n)
	}
}

// Where nobody has a token, whoever can connect over TCP sees health, figures and metrics,
// and nothing that a job or PHP has said; in development mode, on loopback, they may do
// everything. Over the socket its users may, and the log names them.
func TestWithoutTokens(t *testing.T) {
	t.Parallel()
	src, log := &queued{fake: &fake{status: some}}, &journal{}
	open := func(network, address string) *Server {
		ln, err := net.Listen(network, address)
		if err != nil {
			t.Fatal(err)
		}
		s := New(ln, routesOf(src, joinable{}), slog.New(slog.NewTextHandler(log, nil)))
		start(t, s)
		return s
	}
	closed, wide, socket := open("tcp", "127.0.0.1:0"), open("tcp", "0.0.0.0:0"), open("unix",
		filepath.Join(t.TempDir(), "s"))
	wide.SetAccess(Access{Open: true}) // others can reach it
	development := open("tcp", "127.0.0.1:0")
	development.SetAccess(Access{Open: true})

	for _, path := range []string{"/healthz", "/readyz", "/status", "/metrics"} {
		for _, s := range []*Server{closed, wide, development, socket} {
			if r, body := send(t, s, get(path)); r.StatusCode != 200 {
				t.Errorf("%s at %s: %d %s", path, s.Addr(), r.StatusCode, body)
			}
		}
	}
	for _, c := range []struct{ method, path, body string }{
		{"GET", "/status?hash=1", ""},
		{"GET", api.ListQueues.Path, ""},
		{"GET", api.ListQueues.Path + "/mail/jobs", ""},
		{"GET", api.ListQueues.Path + "/mail/failed", ""},
		{"GET", api.ListMembers.Path, ""},
		{"POST", api.CreateJoinToken.Path, ""},
		{"POST", api.ListQueues.Path + "/mail/jobs", `{"payload":"a"}`},
		{"POST", api.ListQueues.Path + "/mail/pause", ""},
	} {
		for s, want := range map[*Server]int{closed: 403, wide: 403, development: 200, socket: 200} {
			src.calls = nil
			r, body := send(t, s, request(c.method, c.path, asJSON, c.body))
			if r.StatusCode != want ||
				want == 403 && (src.calls != nil || !strings.Contains(body, "use the node's socket")) {
				t.Errorf("%s %s at %s: %d %s, done: %q", c.method, c.path, s.Addr(), r.StatusCode, body, src.calls)
			}
		}
	}
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	want := `msg="asked for a change" who=` + me.Username +
		` from="the socket" method=POST path=/api/v1/cluster/tokens status=200`
	if !strings.Contains(log.String(), want) {
		t.Errorf("no %s in the log", want)
	}
	said := "PHP Parse error"
	if _, body := send(t, closed, get("/status")); strings.Contains(body, said) {
		t.Error("what PHP has said is in", body)
	}
	if _, body := send(t, socket, get("/status")); !strings.Contains(body, said) {
		t.Error("what PHP has said is not in", body)
	}
}

// Over TLS, from 1.2 on, with a certificate that may change.
func TestTLS(t *testing.T) {
	t.Parallel()
	s, _, tokens, _ := guarded(t)
	dir := t.TempDir()
	cert, key := filepath.Join(dir, "a.crt"), filepath.Join(dir, "a.key")
	pool := certtest.Issue(t, 1, cert, key)
	c, err := certificate.Load("the test", cert, key, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	s.Secure(c.Get)
	start(t, s)
	ask := func(conf *tls.Config) (string, error) {
		client := &http.Client{
			Transport: &http.Transport{TLSClientConfig: conf, DisableKeepAlives: true, ForceAttemptHTTP2: true},
		}
		req, err := http.NewRequestWithContext(t.Context(), "GET", "https://"+s.Addr().String()+api.ListQueues.Path,
			nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+tokens[api.RoleRead])
		r, err := client.Do(req)
		if err != nil {
			return "", err
		}
		defer r.Body.Close()
		body, err := io.ReadAll(r.Body)
		return fmt.Sprint(r.StatusCode, r.TLS.Version, r.Proto, string(body)), err
	}
	got, err := ask(&tls.Config{RootCAs: pool})
	if err != nil || !strings.HasPrefix(got, fmt.Sprint(200, tls.VersionTLS13, "HTTP/1.1", `{"queues":`)) {
		t.Error(got, err)
	}
	got, err = ask(&tls.Config{RootCAs: pool, MaxVersion: tls.VersionTLS12})
	if err != nil || !strings.HasPrefix(got, fmt.Sprint(200, tls.VersionTLS12)) {
		t.Error(got, err)
	}
	got, err = ask(&tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS11, MaxVersion: tls.VersionTLS11})
	if err == nil {
		t.Error("TLS 1.1:", got)
	}
	if got, err := ask(&tls.Config{}); err == nil {
		t.Error("a certificate of nobody's:", got)
	}

	// What is not TLS is closed, and the rest goes on.
	plain, err := net.Dial("tcp", s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer plain.Close()
	fmt.Fprint(plain, get("/healthz"))
	if answer, _ := io.ReadAll(plain); bytes.Contains(answer, []byte("200 OK")) {
		t.Errorf("%q", answer)
	}
	if got, err := ask(&tls.Config{RootCAs: pool}); err != nil {
		t.Error(got, err)
	}
}

// Within leaves a token the role that both sides allow, and opens nothing when the last one goes.
func TestWithin(t *testing.T) {
	t.Parallel()
	as := func(r api.Role) Access { return Access{Bearers: []api.Bearer{{Name: "a", Role: r}}, Open: true} }
	for pair, want := range map[[2]api.Role]api.Role{
		{api.RoleRead, api.RoleRead}: api.RoleRead, {api.RoleRead, api.RoleOperate}: api.RoleRead,
		{api.RoleRead, api.RoleAdmin}: api.RoleRead,
		{api.RoleApp, api.RoleApp}:    api.RoleApp, {api.RoleApp, api.RoleOperate}: api.RoleApp,
		{api.RoleApp, api.RoleAdmin}:       api.RoleApp,
		{api.RoleOperate, api.RoleOperate}: api.RoleOperate, {api.RoleOperate, api.RoleAdmin}: api.RoleOperate,
		{api.RoleAdmin, api.RoleAdmin}: api.RoleAdmin, {api.RoleApp, api.RoleRead}: 0,
	} {
		a, b := as(pair[0]), as(pair[1])
		for _, both := range []Access{a.Within(b), b.Within(a)} {
			if got, known := both.bearerOfHash(api.Bearer{}.Hash); got.Role != want || known != (want > 0) {
				t.Errorf("%v: %+v", pair, both)
			}
		}
	}

	s := serve(t, &fake{status: some})
	before := as(api.RoleAdmin)
	s.SetAccess(before.Within(Access{Open: true}))
	for path, want := range map[string]int{"/readyz": 200, "/status": 401, "/metrics": 401, api.ListQueues.Path: 401} {
		if r, body := send(t, s, get(path)); r.StatusCode != want {
			t.Errorf("%s: %d %s", path, r.StatusCode, body)
		}
	}
}

func TestNewBearer(t *testing.T) {
	t.Parallel()
	_, hash := api.NewToken()
	for _, c := range [][2]string{
		{"root", hash},
		{"read", hash[1:]},
		{"read", hash[:70]},
		{"read", hash + "0"},
		{"read", strings.Replace(hash, ":", ":g", 1)},
		{"read", ""},
		{"", hash},
	} {
		if b, err := api.NewBearer("a", c[0], c[1]); err == nil {
			t.Errorf("%q: %+v", c, b)
		}
	}
	if b, err := api.NewBearer("a", "read", strings.ToUpper(hash[7:])); err == nil {
		t.Error(b)
	}
	if b, err := api.NewBearer("a", "read", "sha256:"+strings.ToUpper(hash[7:])); err != nil {
		t.Error(b, err)
	}
}
