//go:build upgrade

package faults_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// apiCaller is one way to ask a node.
type apiCaller struct {
	name     string
	socket   func(*harness.Node) string // nil: [admin] listen
	token    string
	passesOn string // a role
	signsIn  bool   // it uses a new session of its token
}

// apiAnswer is what two releases must agree on. A later one may add members.
type apiAnswer struct {
	status int
	allow  string
	doc    map[string]any
}

func (c apiCaller) ask(n *harness.Node, method, path, body string) apiAnswer {
	n.T.Helper()
	if c.signsIn {
		session := apiCaller{}.ask(n, "POST", api.OpenSession.Path, asJSON(fields{"token": c.token}))
		c.token = session.doc["secret"].(string)
	}
	head := fmt.Sprintf("%s %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n", method, path)
	if c.token != "" {
		head += "Authorization: Bearer " + c.token + "\r\n"
	}
	if c.passesOn != "" {
		head += "Pogod-Role: " + c.passesOn + "\r\n"
	}

	length := len(body)
	if body == endlessBody {
		length = 1 << 30
	}
	return c.send(n, fmt.Sprintf("%sContent-Length: %d\r\n\r\n%s", head, length, body))
}

// endlessBody is sent as the beginning of a body beyond every limit. Its refusal names the limit.
const endlessBody = "{ "

func (c apiCaller) send(n *harness.Node, request string) apiAnswer {
	n.T.Helper()
	network, address := "tcp", n.Admin
	if c.socket != nil {
		network, address = "unix", c.socket(n)
	}
	conn, err := net.Dial(network, address)
	if err != nil {
		n.T.Fatal(err)
	}
	defer conn.Close()

	_ = conn.SetDeadline(time.Now().Add(time.Minute)) // an error shows in the read
	fmt.Fprint(conn, request)
	r, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		n.T.Fatalf("%s: %.80q: %v", c.name, request, err)
	}
	defer r.Body.Close()

	answer := apiAnswer{status: r.StatusCode, allow: r.Header.Get("Allow")}
	_ = json.NewDecoder(r.Body).Decode(&answer.doc) // text and backups have none
	return answer
}

// withoutNewOptions gives an error that lists a body's members the words of the release.
var withoutNewOptions = strings.NewReplacer(", release (optional)", "", ", renews (optional)", "",
	`empty, or an object such as {"time_out_waits":true}, which may have "version"`,
	"empty or {}: this request has no options",
	`"value", "base64" and "version"`, `"value" and "base64"`)

// keeps says whether an answer has the status and the members of an earlier one. An error also keeps their values.
// The release notes name the one member that is gone.
func (a apiAnswer) keeps(earlier apiAnswer) bool {
	for name, value := range earlier.doc {
		now, has := a.doc[name]
		if text, isText := now.(string); isText {
			now = withoutNewOptions.Replace(text)
		}
		if !has && name != "suspects" || a.status != http.StatusOK && now != value {
			return false
		}
	}
	return a.status == earlier.status && strings.Contains(a.allow, earlier.allow)
}

func TestEachRoleGetsTheAnswerOfTheRelease(t *testing.T) {
	t.Parallel()
	callers := []apiCaller{
		{name: "nobody"},
		{name: "the admin socket", socket: (*harness.Node).Own},
		{name: "the node's socket", socket: (*harness.Node).Socket},
		{name: "a reader of the application", socket: (*harness.Node).Socket, passesOn: "read"},
		{name: "an operator of the application", socket: (*harness.Node).Socket, passesOn: "operate"},
	}

	var tokens strings.Builder
	for _, role := range []string{"app", "read", "operate", "admin"} {
		token, hash := api.NewToken()
		fmt.Fprintf(&tokens, "[[admin.tokens]]\nname = %q\nrole = %[1]q\nhash = %q\n", role, hash)
		callers = append(callers,
			apiCaller{name: role, token: token}, apiCaller{name: role + " for a user", token: token, passesOn: "read"})
		if role != "app" {
			callers = append(callers, apiCaller{name: "a session of " + role, token: token, signsIn: true})
		}
	}

	t.Run("with tokens", func(t *testing.T) { compareAnswers(t, tokens.String(), callers) })
	t.Run("without tokens", func(t *testing.T) { compareAnswers(t, "", callers[:1]) })
}

// routesOfRelease is how many routes the previous release has.
const routesOfRelease = 134

// compareAnswers sends the same requests to both versions in the same order, so that their states stay alike.
func compareAnswers(t *testing.T, tokens string, callers []apiCaller) {
	start := func(bin string) *harness.Node {
		n := harness.NewNode(t, bin, "")
		n.PHP = tokens + "[queue.mail]\n[[schedule]]\nname = 'mail'\nat = '2099-01-01 00:00'\nqueue = 'mail'\n"
		n.Up()
		return n
	}
	release, current := start(previous.pogod(t)), start(harness.Build(t, ""))

	compared := 0
	for _, route := range api.Routes() {
		path := route.At([]string{"mail", "1-2"}[:strings.Count(route.Path, "{")]...)
		known := apiCaller{socket: (*harness.Node).Own}.ask(release, "PUT", path, "")
		if !strings.Contains(known.allow, route.Method) {
			continue // the route is newer
		}

		compared++
		example := strings.Replace(route.Example, `"time_out_waits":true`, "", 1) // the release would refuse it
		for _, c := range callers {
			for _, sent := range []struct{ method, query, body string }{
				{route.Method, "?pretty", example},
				{route.Method, "?tag=a", example},
				{route.Method, "?limit=1", "{}"},
				{route.Method, "?hash=1", "[]"},
				{route.Method, "", endlessBody},
				{"PUT", "", ""},
			} {
				want := c.ask(release, sent.method, path+sent.query, sent.body)
				got := c.ask(current, sent.method, path+sent.query, sent.body)
				if !got.keeps(want) {
					t.Errorf("%s, %s, %q:\n got %v\nwant %v", c.name, path, sent, got, want)
				}
			}
		}
	}

	if compared != routesOfRelease {
		t.Errorf("%d routes were compared", compared)
	}
}
