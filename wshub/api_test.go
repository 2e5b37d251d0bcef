package wshub

import (
	"crypto/md5"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// The examples of Pusher's own documentation.
func TestSignatures(t *testing.T) {
	t.Parallel()
	a := App{Key: "278d425bdf160c739803", Secret: "7ad3773142a6692b25b8"}
	for text, want := range map[string]string{
		"1234.1234:private-foobar": "58df8b0c36d6982b82c3ecf6b4662e34fe8c25bba48f5369f135bf843651c3a4",
		`1234.1234:presence-foobar:{"user_id":10,"user_info":{"name":"Mr. Channels"}}`: "" +
			"31935e7d86dba64c2a90aed31fdc61869f9b22ba9d8863bba239c03ca481bc80",
		"POST\n/apps/3/events\n" +
			"auth_key=278d425bdf160c739803&auth_timestamp=1353088179&auth_version=1.0&" +
			"body_md5=ec365a775a4cd0599faeb73354201b6f": "" +
			"da454824c97ba181a32ccc17a72625ba02771f50b50e1e7430e47a1f3f457e6c",
	} {
		if got := a.mac(text); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

// caller signs requests as an SDK does.
type caller struct {
	t    *testing.T
	addr string
	app  App
	now  time.Time
}

func (c *caller) query(method, path, body string, more ...string) string {
	params := append([]string{
		"auth_key=" + c.app.Key, fmt.Sprint("auth_timestamp=", c.now.Unix()), "auth_version=1.0",
	}, more...)
	if body != "" {
		sum := md5.Sum([]byte(body))
		params = append(params, "body_md5="+hex.EncodeToString(sum[:]))
	}
	slices.Sort(params)
	signature := c.app.mac(method + "\n" + path + "\n" + strings.Join(params, "&"))
	q := url.Values{"auth_signature": {signature}}
	for _, p := range params {
		k, v, _ := strings.Cut(p, "=")
		q.Set(k, v)
	}
	return q.Encode()
}

func (c *caller) send(method, path, query, body string) (int, string) {
	c.t.Helper()
	req, err := http.NewRequestWithContext(c.t.Context(), method,
		"http://"+c.addr+(&url.URL{Path: path}).EscapedPath()+"?"+query, strings.NewReader(body))
	must(c.t, err)
	req.Close = true
	res, err := http.DefaultClient.Do(req)
	must(c.t, err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	must(c.t, err)
	return res.StatusCode, string(text)
}

// expect makes a signed request and checks its answer.
func (c *caller) expect(status int, want, method, path, body string, more ...string) {
	c.t.Helper()
	if got, text := c.send(method, path, c.query(method, path, body, more...), body); got != status ||
		!strings.Contains(text, want) {
		c.t.Errorf("%s %s %v %.100s: %d %s, want %d %s", method, path, more, body, got, text, status, want)
	}
}

func newCaller(t *testing.T, cfg Config) (*Hub, *caller) {
	now := time.Unix(1_700_000_000, 0)
	cfg.Clock = clock.NewSpy(now)
	h, addr := newHub(t, cfg)
	return h, &caller{t, addr, testApp, now}
}

func TestAPI(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, Config{MaxHTTPEventBytes: 5000, MaxBatchEvents: 10, MaxEventChannels: 100})
	a, b := connect(t, api.addr), connect(t, api.addr)
	a.Join("x", "y")
	b.Join("x")
	a.Enter("presence-x", `{"user_id":"ada"}`)
	const events, batch = "/apps/shop/events", "/apps/shop/batch_events"
	big := strings.Repeat(`\"`, 2500)
	api.expect(200, "{}", "POST", events, `{"name":"e","channel":"x","data":"not JSON `+big+`"}`)
	a.Expect("an event", a.Next(), pusher.EventOf("e", "x", "not JSON "+strings.Repeat(`"`, 2500)))
	b.Next()
	api.expect(200, "{}", "POST", events, `{"name":"e","channels":["x","y"],"data":{"a":1},"socket_id":"`+a.ID+`"}`)
	b.Expect("not to a", b.Next(), pusher.EventOf("e", "x", `{"a":1}`))
	api.expect(200, `{"channels":{"presence-x":{"subscription_count":1,"user_count":1}}}`,
		"POST", events,
		`{"name":"e","channels":["presence-x"],"data":"2","info":"user_count,subscription_count"}`)
	a.Expect("with info", a.Next(), pusher.EventOf("e", "presence-x", "2"))
	api.expect(200, "{}", "POST", batch,
		`{"batch":[{"name":"e","channel":"y","data":"3"},{"name":"f","channel":"cache-y","data":"4"}]}`)
	a.Expect("of a batch", a.Next(), pusher.EventOf("e", "y", "3"))

	api.expect(200, `{"channels":{"presence-x":{},"x":{},"y":{}}}`, "GET", "/apps/shop/channels", "")
	api.expect(200, `{"channels":{"presence-x":{"user_count":1}}}`,
		"GET", "/apps/shop/channels", "", "filter_by_prefix=presence-", "info=user_count")
	api.expect(200, `"presence-x":{"user_count":1}`, "GET", "/apps/shop/channels", "", "info=user_count")
	api.expect(200, `{"occupied":true,"subscription_count":2}`, "GET", "/apps/shop/channels/x",
		"", "info=subscription_count")
	api.expect(200, `{"occupied":false}`, "GET", "/apps/shop/channels/nobody", "")
	api.expect(200, `{"cache":{"data":"4","ttl":1800},"occupied":false}`,
		"GET", "/apps/shop/channels/cache-y", "", "info=cache")
	api.expect(200, `{"occupied":true}`, "GET", "/apps/shop/channels/x", "", "info=user_count")
	api.expect(200, `{"users":[{"id":"ada"}]}`, "GET", "/apps/shop/channels/presence-x/users", "")
	api.expect(200, `{"users":[]}`, "GET", "/apps/shop/channels/presence-y/users", "")
	api.expect(400, "presence", "GET", "/apps/shop/channels/x/users", "")
	api.expect(200, `{"connections":2}`, "GET", "/apps/shop/connections", "")

	signIn(b, `{"id":"bob é/x"}`)
	api.expect(200, "{}", "POST", "/apps/shop/users/nobody/terminate_connections", "{}")
	api.expect(200, "{}", "POST", "/apps/shop/users/bob é/x/terminate_connections", "{}")
	if code := b.Closed(); code != 4009 {
		t.Error(code)
	}
	if n := h.Status().Messages; n != 6 {
		t.Errorf("%d events", n)
	}
	// What is refused is refused as a whole.
	for body, want := range map[string]int{
		`x`: 400, `[]`: 400, `{}`: 400,
		`{"name":"e","data":"1"}`:                                                          400,
		`{"name":"e","channel":"x"}`:                                                       400,
		`{"name":"","channel":"x","data":"1"}`:                                             400,
		`{"name":"` + strings.Repeat("e", 201) + `","channel":"x","data":"1"}`:             400,
		`{"name":"e","channel":"a b","data":"1"}`:                                          400,
		`{"name":"e","channel":"x","data":"1","socket_id":"1"}`:                            400,
		`{"name":"e","channels":["x"` + strings.Repeat(`,"x"`, 100) + `],"data":"1"}`:      400,
		`{"name":"e","channel":"x","data":"` + strings.Repeat("x", 5001) + `"}`:            413,
		`{"name":"e","channel":"x","data":"` + strings.Repeat("x", 5000*60+200_000) + `"}`: 413,
	} {
		api.expect(want, "", "POST", events, body)
	}
	api.expect(400, "", "POST", batch, `{"batch":[{"name":"e","channel":"x","data":"1"},{"name":"e","data":"1"}]}`)
	api.expect(400, "", "POST", batch, `{"batch":[{}`+strings.Repeat(",{}", 10)+`]}`)
	a.Expect("nothing", a.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

// An SDK sends its whole request before it reads the answer.
func TestABodyThatIsTooLargeIsToldSo(t *testing.T) {
	t.Parallel()
	_, api := newCaller(t, Config{MaxHTTPEventBytes: 5000})
	conn, err := net.Dial("tcp", api.addr)
	must(t, err)
	defer conn.Close()

	const path = "/apps/shop/events"
	body := strings.Repeat("x", leastMaxBody+1) // more than the sockets hold
	_, err = fmt.Fprintf(conn, "POST %s?%s HTTP/1.1\r\nHost: h\r\nContent-Length: %d\r\n\r\n%s",
		path, api.query("POST", path, body), len(body), body)
	must(t, err)
	if answer, err := io.ReadAll(conn); !strings.HasPrefix(string(answer), "HTTP/1.1 413") || err != nil {
		t.Errorf("%q, %v", answer, err)
	}
}

func TestAPIRefusals(t *testing.T) {
	t.Parallel()
	_, api := newCaller(t, Config{
		Apps: []App{testApp, {ID: "off", Key: "off", Secret: "s", Disabled: true}}, MaxPendingBytes: 1000,
	})
	const events, body = "/apps/shop/events", `{"name":"e","channel":"x","data":"1"}`
	api.expect(404, "id", "POST", "/apps/nobody/events", body)
	api.expect(404, "nothing", "POST", "/apps/shop/event", body)
	api.expect(405, "takes POST", "GET", events, "")
	good := api.query("POST", events, body)
	for name, x := range map[string]struct{ path, query, body string }{
		"no signature":    {events, "", body},
		"another body":    {events, good, strings.Replace(body, "1", "2", 1)},
		"no body":         {events, good, ""},
		"another path":    {"/apps/shop/batch_events", good, body},
		"more of a query": {events, good + "&info=user_count", body},
		"no hash":         {events, api.query("POST", events, ""), body},
		"another secret": {
			events, (&caller{app: App{Key: "key", Secret: "x"}, now: api.now}).query("POST", events, body), body,
		},
		"another key": {
			events, (&caller{app: App{Key: "x", Secret: "secret"}, now: api.now}).query("POST", events, body), body,
		},
		"too old": {
			events, (&caller{app: testApp, now: api.now.Add(-601 * time.Second)}).query("POST", events, body), body,
		},
		"too new": {
			events, (&caller{app: testApp, now: api.now.Add(601 * time.Second)}).query("POST", events, body), body,
		},
	} {
		if status, text := api.send("POST", x.path, x.query, x.body); status != 401 {
			t.Errorf("%s: %d %s", name, status, text)
		}
	}
	c := connect(t, api.addr)
	c.Join("x")
	api.expect(413, "needs 2041 bytes at once, and may have 1000", "POST", events,
		`{"name":"e","channel":"x","data":"`+strings.Repeat("x", 2000)+`"}`)
	api.expect(200, "{}", "POST", events, body)
	off := &caller{t, api.addr, App{Key: "off", Secret: "s"}, api.now}
	off.expect(403, "disabled", "POST", "/apps/off/events", body)
}

// A request's signature holds for what was signed alone.
func FuzzSignature(f *testing.F) {
	f.Add("GET", "shop/channels", "a=b")
	f.Add("POST", "shop/events", "auth_key=key&auth_timestamp=1&auth_version=1.0&auth_signature=")
	h, err := New(Config{Apps: []App{testApp}})
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(h.Close)
	f.Fuzz(func(t *testing.T, method, path, query string) {
		if status := apiStatus(h, method, path, query); status == 200 {
			t.Errorf("%q %q %q was taken without the secret", method, path, query)
		}
	})
}

// apiStatus is what the API answers to a request without a body.
func apiStatus(h *Hub, method, path, query string) int {
	var ctx fasthttp.RequestCtx
	var req fasthttp.Request
	req.Header.SetMethod(method)
	req.SetRequestURI("/apps/" + path)
	req.URI().SetQueryString(query)
	ctx.Init(&req, nil, nil)
	h.api(&ctx)
	return ctx.Response.StatusCode()
}
