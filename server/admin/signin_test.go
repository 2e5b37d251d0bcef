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

	"pogod/internal/stranger"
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
	session := documentOf[Session](t, expect(t, s, 200, "POST", SessionPath, asJSON, showing(member, secret)))
	return asJSON + "Authorization: Bearer " + session.Secret + "\r\n"
}

func linkOf(t *testing.T, s *Server, headers, query string) Link {
	t.Helper()
	return documentOf[Link](t, expect(t, s, 200, "POST", LinksPath+query, headers, ""))
}

func identityOf(t *testing.T, s *Server, headers string) Identity {
	t.Helper()
	return documentOf[Identity](t, expect(t, s, 200, "GET", SessionPath, headers, ""))
}

// serveSocketOf serves the admin socket beside tcp.
func serveSocketOf(t *testing.T, tcp *Server) *Server {
	t.Helper()
	ln, err := net.Listen("unix", filepath.Join(t.TempDir(), "s"))
	if err != nil {
		t.Fatal(err)
	}
	s := New(ln, tcp.src, tcp.service, tcp.cluster, tcp.log)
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
	if got := identityOf(t, s, ""); got != (Identity{Tokens: true}) {
		t.Errorf("%+v", got)
	}
	expect(t, s, 401, "GET", SessionPath, "Authorization: Bearer wrong\r\n", "")
	expect(t, s, 403, "POST", SessionPath, asJSON, showing("token", tokenIn(headers[RoleApp])))

	for role, gets := range map[Role]string{RoleRead: "read", RoleOperate: "operate", RoleAdmin: "operate"} {
		session := signedIn(t, s, "token", " "+tokenIn(headers[role])+"\n") // as it was pasted
		if got := identityOf(t, s, session); got != (Identity{role.String(), gets, true, true}) {
			t.Errorf("%+v", got)
		}

		// A session cannot get another one.
		expect(t, s, 403, "POST", LinksPath, session, "")
		expect(t, s, 401, "POST", SessionPath, session, showing("token", tokenIn(session)))

		expect(t, s, 200, "DELETE", SessionPath, session, "")
		expect(t, s, 401, "GET", SessionPath, session, "")
		expect(t, s, 200, "POST", SessionPath, session, showing("token", tokenIn(headers[role])))
	}

	if !strings.Contains(log.String(), `method=DELETE path=/api/v1/session status=200 via="a session" role=read`) ||
		strings.Contains(log.String(), "pogod_") || strings.Contains(log.String(), sessionPrefix) {
		t.Error(log)
	}
}

func TestSignInRefusesBadBodies(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	good := showing("token", tokenIn(headers[RoleRead]))
	for _, body := range []string{
		"", "{}", "null", "[]", `{"token":1}`, `{"token":"a","code":"b"}`, `{"token":"a","role":"admin"}`, good + "}",
	} {
		expect(t, s, 400, "POST", SessionPath, asJSON, body)
	}
	expect(t, s, 415, "POST", SessionPath, "", good)
	expect(t, s, 403, "POST", SessionPath, asJSON+"Sec-Fetch-Site: cross-site\r\n", good)
}

func TestLinkOfTheSocketNeedsNoTokens(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, _ := serveComplete(t, newComplete(false, nil), log)
	s.SetAccess(Access{})
	if got := identityOf(t, s, ""); got != (Identity{}) {
		t.Errorf("%+v", got)
	}

	link := linkOf(t, serveSocketOf(t, s), asJSON, "")
	expect(t, s, 403, "GET", QueuesPath, "Authorization: Bearer "+link.Code+"\r\n", "")
	session := signedIn(t, s, "code", link.Code)
	expect(t, s, 401, "POST", SessionPath, asJSON, showing("code", link.Code))

	s.SetAccess(Access{}) // a reload
	if got := identityOf(t, s, session); got != (Identity{thisUser(t), "operate", true, false}) {
		t.Errorf("%+v", got)
	}
	expect(t, s, 200, "POST", QueuePath("mail", "pause"), session, "")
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
		maker       Role
		query, gets string
	}{{RoleRead, "", "read"}, {RoleOperate, "?role=read", "read"}, {RoleAdmin, "", "operate"}} {
		session := signedIn(t, s, "code", linkOf(t, s, headers[c.maker], c.query).Code)
		if got := identityOf(t, s, session); got.Role != c.gets || got.Name != c.maker.String() {
			t.Errorf("%+v: %+v", c, got)
		}
	}
	expect(t, s, 403, "POST", LinksPath+"?role=operate", headers[RoleRead], "")
	expect(t, s, 400, "POST", LinksPath+"?role=admin", headers[RoleAdmin], "")
	expect(t, s, 400, "POST", LinksPath+"?role=app", headers[RoleAdmin], "")
}

func TestLinkWorksOnceForManyAtOnce(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	sent := request("POST", SessionPath, asJSON, showing("code", linkOf(t, s, headers[RoleRead], "").Code))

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
	s.now = func() time.Time { return time.Unix(0, passed.Load()) }
	start(t, s)
	maker := asJSON + "Authorization: Bearer " + tokens[RoleRead] + "\r\n"
	early, late := linkOf(t, s, maker, ""), linkOf(t, s, maker, "")

	passed.Add(int64(5*time.Minute - time.Second))
	session := signedIn(t, s, "code", early.Code)
	passed.Add(int64(time.Second))
	expect(t, s, 401, "POST", SessionPath, asJSON, showing("code", late.Code))

	passed.Add(int64(12*time.Hour - 2*time.Second))
	expect(t, s, 200, "GET", QueuesPath, session, "")
	passed.Add(int64(time.Second))
	expect(t, s, 401, "GET", QueuesPath, session, "")
}

func TestSessionsEndWithTheirToken(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func([]Bearer) []Bearer{
		"removed":    func(all []Bearer) []Bearer { return all[1:] },
		"other role": func(all []Bearer) []Bearer { all[0].Role = RoleOperate; return all },
	} {
		t.Run(name, func(t *testing.T) {
			s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
			before, link := *s.access.Load(), linkOf(t, s, headers[RoleRead], "")
			ends := signedIn(t, s, "token", tokenIn(headers[RoleRead]))
			stays := signedIn(t, s, "token", tokenIn(headers[RoleOperate]))

			s.SetAccess(Access{Bearers: change(slices.Clone(before.Bearers))})
			s.SetAccess(before) // brings nothing back
			expect(t, s, 401, "GET", QueuesPath, ends, "")
			expect(t, s, 401, "POST", SessionPath, asJSON, showing("code", link.Code))
			expect(t, s, 200, "GET", QueuesPath, stays, "")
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
	expect(t, s, 403, "POST", QueuePath("mail", "pause"), session, "")
	s.SetAccess(Access{})
	expect(t, s, 401, "GET", QueuesPath, session, "")
}

func TestOneMakerDisplacesOnlyTheirOwnGrants(t *testing.T) {
	t.Parallel()
	var gs grants
	gs.add("of another", grant{maker: Bearer{Hash: [32]byte{1}}})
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
	for range 2 * stranger.MaxFailures {
		expect(t, s, 401, "GET", QueuesPath, "Authorization: Bearer "+sessionPrefix+"ended\r\n", "")
	}
	if log.String() != "" {
		t.Error(log)
	}

	for i := range stranger.MaxFailures {
		expect(t, s, 401, "POST", SessionPath, asJSON, showing([]string{"token", "code"}[i%2], "wrong"))
	}
	began := time.Now()
	expect(t, s, 401, "POST", SessionPath, asJSON, showing("code", "wrong"))
	if time.Since(began) < stranger.Pause || strings.Count(log.String(), "a wrong token") != stranger.MaxFailures {
		t.Error(time.Since(began), log)
	}
	signedIn(t, s, "token", tokenIn(headers[RoleRead]))
}
