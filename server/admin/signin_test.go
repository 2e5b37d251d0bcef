package admin

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/unauthenticated"
	"pogod/server/admin/admintest"
	"pogod/server/api"
	"pogod/server/call"
)

// expect sends a request that must get this status, and returns the body of the answer.
func expect(t *testing.T, s *Server, status int, method, path, headers, body string) string {
	t.Helper()
	r, answer := send(t, s, request(method, path, headers, body))
	if r.StatusCode != status {
		t.Errorf("%s %s: %d, not %d: %.200s", method, path, r.StatusCode, status, answer)
	}
	return answer
}

func documentOf[T any](t *testing.T, body string) (doc T) {
	t.Helper()
	if err := json.Unmarshal([]byte(body), &doc); err != nil {
		t.Fatal(err, body)
	}
	return doc
}

func tokenIn(headers string) string {
	_, token, _ := strings.Cut(headers, "Bearer ")
	return strings.TrimSpace(token)
}

func showing(member, secret string) string { return fmt.Sprintf("{%q:%q}", member, secret) }

// signedIn signs in with a "token" or a "code", and returns the headers of the session's requests.
func signedIn(t *testing.T, s *Server, member, secret string) string {
	t.Helper()
	session := documentOf[api.Session](t,
		expect(t, s, 200, "POST", api.OpenSession.Path, asJSON, showing(member, secret)))
	return asJSON + "Authorization: Bearer " + session.Secret + "\r\n"
}

func linkOf(t *testing.T, s *Server, headers, query string) api.Link {
	t.Helper()
	return documentOf[api.Link](t, expect(t, s, 200, "POST", api.CreateSignInLink.Path+query, headers, ""))
}

func identityOf(t *testing.T, s *Server, headers string) api.Identity {
	t.Helper()
	return documentOf[api.Identity](t, expect(t, s, 200, "GET", api.OpenSession.Path, headers, ""))
}

// serveSocketOf serves the admin socket beside tcp.
func serveSocketOf(t *testing.T, tcp *Server) *Server {
	t.Helper()
	ln, err := net.Listen("unix", filepath.Join(t.TempDir(), "s"))
	if err != nil {
		t.Fatal(err)
	}
	var same []call.Handler
	for _, r := range tcp.router {
		same = append(same, r.handlers...)
	}
	s := New(ln, same, tcp.log)
	s.SignInAt(tcp)
	start(t, s)
	return s
}

func thisUser(t *testing.T) string {
	t.Helper()
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	return me.Username
}

func TestSignInWithAToken(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, headers := serveComplete(t, newComplete(false, nil), log)
	if got := identityOf(t, s, ""); got != (api.Identity{Tokens: true}) {
		t.Errorf("%+v", got)
	}
	expect(t, s, 401, "GET", api.OpenSession.Path, "Authorization: Bearer wrong\r\n", "")
	expect(t, s, 403, "POST", api.OpenSession.Path, asJSON, showing("token", tokenIn(headers[api.RoleApp])))

	for role, gets := range map[api.Role]string{api.RoleRead: "read", api.RoleOperate: "operate", api.RoleAdmin: "operate"} {
		session := signedIn(t, s, "token", " "+tokenIn(headers[role])+"\n") // as it was pasted
		if got := identityOf(t, s, session); got != (api.Identity{
			Name: role.String(), Role: gets, Session: true,
			Tokens: true,
		}) {
			t.Errorf("%+v", got)
		}

		// A session cannot get another one.
		expect(t, s, 403, "POST", api.CreateSignInLink.Path, session, "")
		expect(t, s, 401, "POST", api.OpenSession.Path, session, showing("token", tokenIn(session)))

		expect(t, s, 200, "DELETE", api.OpenSession.Path, session, "")
		expect(t, s, 401, "GET", api.OpenSession.Path, session, "")
		expect(t, s, 200, "POST", api.OpenSession.Path, session, showing("token", tokenIn(headers[role])))
	}

	if !strings.Contains(log.String(), `method=DELETE path=/api/v1/session status=200 via="a session" role=read`) ||
		strings.Contains(log.String(), "pogod_") || strings.Contains(log.String(), sessionPrefix) {
		t.Error(log)
	}
}

func TestSignInRefusesBadBodies(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	good := showing("token", tokenIn(headers[api.RoleRead]))
	for _, body := range []string{
		"", "{}", "null", "[]", `{"token":1}`, `{"token":"a","code":"b"}`, `{"token":"a","role":"admin"}`, good + "}",
	} {
		expect(t, s, 400, "POST", api.OpenSession.Path, asJSON, body)
	}
	expect(t, s, 415, "POST", api.OpenSession.Path, "", good)
	expect(t, s, 403, "POST", api.OpenSession.Path, asJSON+"Sec-Fetch-Site: cross-site\r\n", good)
}

func TestLinkOfTheSocketNeedsNoTokens(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, _ := serveComplete(t, newComplete(false, nil), log)
	s.SetAccess(Access{})
	if got := identityOf(t, s, ""); got != (api.Identity{}) {
		t.Errorf("%+v", got)
	}

	link := linkOf(t, serveSocketOf(t, s), asJSON, "")
	expect(t, s, 403, "GET", api.ListQueues.Path, "Authorization: Bearer "+link.Code+"\r\n", "")
	session := signedIn(t, s, "code", link.Code)
	expect(t, s, 401, "POST", api.OpenSession.Path, asJSON, showing("code", link.Code))

	s.SetAccess(Access{}) // a reload
	if got := identityOf(t, s, session); got != (api.Identity{
		Name: thisUser(t), Role: "operate", Session: true,
		Tokens: false,
	}) {
		t.Errorf("%+v", got)
	}
	expect(t, s, 200, "POST", admintest.QueuePath("mail", "pause"), session, "")
	if !strings.Contains(log.String(), "who="+thisUser(t)+" from=127.0.0.1:") ||
		!strings.Contains(log.String(), `pause status=200 via="a session from a link" role=operate`) ||
		strings.Contains(log.String(), link.Code) {
		t.Error(log)
	}
}

func TestLinkHasAtMostItsMakersRole(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	for _, c := range []struct {
		maker       api.Role
		query, gets string
	}{{api.RoleRead, "", "read"}, {api.RoleOperate, "?role=read", "read"}, {api.RoleAdmin, "", "operate"}} {
		session := signedIn(t, s, "code", linkOf(t, s, headers[c.maker], c.query).Code)
		if got := identityOf(t, s, session); got.Role != c.gets || got.Name != c.maker.String() {
			t.Errorf("%+v: %+v", c, got)
		}
	}
	expect(t, s, 403, "POST", api.CreateSignInLink.Path+"?role=operate", headers[api.RoleRead], "")
	expect(t, s, 400, "POST", api.CreateSignInLink.Path+"?role=admin", headers[api.RoleAdmin], "")
	expect(t, s, 400, "POST", api.CreateSignInLink.Path+"?role=app", headers[api.RoleAdmin], "")
}

func TestLinkWorksOnceForManyAtOnce(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	sent := request("POST", api.OpenSession.Path, asJSON, showing("code", linkOf(t, s, headers[api.RoleRead], "").Code))

	var signed atomic.Int32
	var all sync.WaitGroup
	for range 8 {
		all.Go(func() {
			if r, _ := send(t, s, sent); r.StatusCode == 200 {
				signed.Add(1)
			}
		})
	}
	all.Wait()
	if signed.Load() != 1 {
		t.Error(signed.Load())
	}
}

func TestLinksAndSessionsExpire(t *testing.T) {
	t.Parallel()
	s, _, tokens, _ := guarded(t)
	var passed atomic.Int64
	s.guard.now = func() time.Time { return time.Unix(0, passed.Load()) }
	start(t, s)
	maker := asJSON + "Authorization: Bearer " + tokens[api.RoleRead] + "\r\n"
	early, late := linkOf(t, s, maker, ""), linkOf(t, s, maker, "")

	passed.Add(int64(5*time.Minute - time.Second))
	session := signedIn(t, s, "code", early.Code)
	passed.Add(int64(time.Second))
	expect(t, s, 401, "POST", api.OpenSession.Path, asJSON, showing("code", late.Code))

	passed.Add(int64(12*time.Hour - 2*time.Second))
	expect(t, s, 200, "GET", api.ListQueues.Path, session, "")
	passed.Add(int64(time.Second))
	expect(t, s, 401, "GET", api.ListQueues.Path, session, "")
}

func TestSessionsEndWithTheirToken(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func([]api.Bearer) []api.Bearer{
		"removed":    func(all []api.Bearer) []api.Bearer { return all[1:] },
		"other role": func(all []api.Bearer) []api.Bearer { all[0].Role = api.RoleOperate; return all },
	} {
		t.Run(name, func(t *testing.T) {
			s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
			before, link := *s.guard.access.Load(), linkOf(t, s, headers[api.RoleRead], "")
			ends := signedIn(t, s, "token", tokenIn(headers[api.RoleRead]))
			stays := signedIn(t, s, "token", tokenIn(headers[api.RoleOperate]))

			s.SetAccess(Access{Bearers: change(slices.Clone(before.Bearers))})
			s.SetAccess(before) // brings nothing back
			expect(t, s, 401, "GET", api.ListQueues.Path, ends, "")
			expect(t, s, 401, "POST", api.OpenSession.Path, asJSON, showing("code", link.Code))
			expect(t, s, 200, "GET", api.ListQueues.Path, stays, "")
		})
	}
}

func TestSessionsOfAnOpenAddressEndWhenItCloses(t *testing.T) {
	t.Parallel()
	s := serve(t, newComplete(false, nil))
	if got := identityOf(t, s, "Authorization: Bearer of another node\r\n"); got.Role != "admin" || got.Session {
		t.Errorf("%+v", got)
	}

	session := signedIn(t, s, "code", linkOf(t, s, asJSON, "?role=read").Code)
	expect(t, s, 403, "POST", admintest.QueuePath("mail", "pause"), session, "")
	s.SetAccess(Access{})
	expect(t, s, 401, "GET", api.ListQueues.Path, session, "")
}

func TestOneMakerDisplacesOnlyTheirOwnGrants(t *testing.T) {
	t.Parallel()
	var gs grants
	gs.add("of another", grant{maker: api.Bearer{Hash: [32]byte{1}}})
	for i := range maxGrants + 1 {
		gs.add(fmt.Sprint(i), grant{expires: time.Unix(int64(i), 0)})
	}
	if len(gs.all) != maxGrants+1 || gs.find("0") != nil || gs.find("1") == nil || gs.find("of another") == nil {
		t.Error(len(gs.all))
	}
}

// Each wrong attempt that is not logged was held. The polls of an ended session use up none of the free attempts.
func TestOnlyWrongSignInsAreSlowed(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, headers := serveComplete(t, newComplete(false, nil), log)
	for range 2 * unauthenticated.MaxFailures {
		expect(t, s, 401, "GET", api.ListQueues.Path, "Authorization: Bearer "+sessionPrefix+"ended\r\n", "")
	}
	if log.String() != "" {
		t.Error(log)
	}

	for i := range unauthenticated.MaxFailures {
		expect(t, s, 401, "POST", api.OpenSession.Path, asJSON, showing([]string{"token", "code"}[i%2], "wrong"))
	}
	began := time.Now()
	expect(t, s, 401, "POST", api.OpenSession.Path, asJSON, showing("code", "wrong"))
	if time.Since(began) < unauthenticated.Pause ||
		strings.Count(log.String(), "a wrong token") != unauthenticated.MaxFailures {
		t.Error(time.Since(began), log)
	}
	signedIn(t, s, "token", tokenIn(headers[api.RoleRead]))
}
