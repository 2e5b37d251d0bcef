package front

import (
	"bufio"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/certificate/certtest"
	"pogod/internal/link"
	"pogod/wshub"
)

var hubApp = wshub.App{ID: "1", Key: "key", Secret: "secret", AllowedOrigins: []string{"example.org"}}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// startHub starts a hub that has no port of its own, and lets a visitor have one socket.
func startHub(t *testing.T, f *fleet) (*wshub.Hub, *link.HubSpec) {
	t.Helper()
	h, err := wshub.New(wshub.Config{Apps: []wshub.App{hubApp}, MaxVisitorConnections: 1})
	noError(t, err)
	t.Cleanup(h.Close)
	ln, err := link.Open(f.path+".h", link.Nobody)
	noError(t, err)
	h.TakeFrom(ln)
	return h, &link.HubSpec{Socket: f.path + ".h", Apps: []string{hubApp.ID}}
}

// Paths below /app/ and /apps/ are the application's, but for sockets and signed calls.
func TestHubRoutes(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 1)
	_, spec := startHub(t, f)
	r := startFront(t, f, func(s *link.WebSpec) { s.Hub = spec })
	signed := func(method, path, body string) string {
		query := url.Values{}
		hubApp.SignRequest(method, path, query, []byte(body), time.Now())
		return path + "?" + query.Encode()
	}
	event := `{"name":"e","channel":"a","data":"` + strings.Repeat("x", 10_000) + `"}`

	for _, client := range []*http.Client{newClient(t, false), newClient(t, true)} {
		for _, c := range []struct {
			method, path, body string
			status             int
			answer             string // the scripts say nothing with their 404
		}{
			{"POST", signed("POST", "/apps/1/events", event), event, 200, "{}"},
			{"GET", "/hello", "", 200, "hello"},
			{"GET", signed("GET", "/apps/1/connections", ""), "", 200, `{"connections":0}`},
			{"POST", "/apps/1/events?auth_signature=x", strings.Repeat(event, 25), 401, "auth_key"},
			{"GET", "/app/key?protocol=7", "", 404, ""},
			{"POST", "/apps/1/events", event, 404, ""},
			{"GET", signed("GET", "/apps/12/connections", ""), "", 404, ""},
			{"GET", "/up", "", 404, ""},
		} {
			ask, err := http.NewRequest(c.method, r.url+c.path, strings.NewReader(c.body))
			noError(t, err)
			res, err := client.Do(ask)
			noError(t, err)
			text, err := io.ReadAll(res.Body)
			noError(t, err)
			res.Body.Close()

			first, _, _ := strings.Cut(string(text), " ")
			if res.StatusCode != c.status || first != c.answer || res.Close && c.status == 200 {
				t.Errorf("%s %s: %d %q, closed: %v", res.Proto, c.path, res.StatusCode, text, res.Close)
			}
		}
	}
}

// The hub learns all that it needs of a client, and nothing of a socket is left when it has closed.
func TestHubSockets(t *testing.T) { // alone, for it counts descriptors and goroutines
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // a collection closes what was forgotten
	cert, key := filepath.Join(t.TempDir(), "cert"), filepath.Join(t.TempDir(), "key")
	secure := &tls.Config{RootCAs: certtest.Issue(t, 1, cert, key)}

	for _, scheme := range []string{"ws", "wss"} {
		t.Run(scheme, func(t *testing.T) {
			f := startFleet(t, 0)
			h, spec := startHub(t, f)
			r := startFront(t, f, func(s *link.WebSpec) {
				s.Hub, s.AccessLog = spec, link.AccessToNode
				s.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}
				if scheme == "wss" {
					s.Cert, s.Key = cert, key
				}
			})
			open := func(key, want string, header http.Header) *websocket.Conn {
				dialer := websocket.Dialer{TLSClientConfig: secure}
				ws, _, err := dialer.Dial(scheme+"://"+r.ln.Addr().String()+"/app/"+key+"?protocol=7", header)
				noError(t, err)
				noError(t, ws.SetReadDeadline(time.Now().Add(within)))
				if _, text, err := ws.ReadMessage(); !strings.Contains(string(text), want) {
					t.Errorf("%s %v, want %s", text, err, want)
				}
				return ws
			}

			visitor := http.Header{"X-Forwarded-For": {"192.0.2.1"}, "X-Forwarded-Proto": {"https"}}
			defer open("key", "established", visitor).Close()
			if line := <-r.node.lines; !strings.Contains(line, `"status":101`) {
				t.Errorf("the access log has %s", line)
			}

			const rounds = 20 // the pool's own connections come and go, but not so many
			before := held(t)
			for range rounds {
				open("key", "4100", visitor).Close()
				open("wrong", "4001", nil).Close()
				open("wrong/more", "4001", nil).Close()
				open("key", "4009", http.Header{"Origin": {"https://example.com"}}).Close()
				open("key", "established", http.Header{"Cookie": {strings.Repeat("x", 20_000)}}).Close()
			}
			for late := time.Now().Add(within); held(t) >= before+rounds/2 || h.Status().Connections > 1; {
				if time.Sleep(time.Millisecond); time.Now().After(late) {
					t.Fatalf("%d descriptors and goroutines, %d before; %+v", held(t), before, h.Status())
				}
			}
		})
	}
}

// held counts the descriptors and goroutines of this process.
func held(t *testing.T) int {
	t.Helper()
	all, err := os.ReadDir("/proc/self/fd")
	noError(t, err)
	return len(all) + runtime.NumGoroutine()
}

// What comes with a handshake is not lost, and one that fails does not leave the connection with the hub.
func TestHubHandshake(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 0)
	_, spec := startHub(t, f)
	r := startFront(t, f, func(s *link.WebSpec) { s.Hub = spec })
	ask := func(rest string) (*http.Response, io.Reader) {
		c, err := net.Dial("tcp", r.ln.Addr().String())
		noError(t, err)
		t.Cleanup(func() { c.Close() })
		noError(t, c.SetDeadline(time.Now().Add(within)))
		_, err = io.WriteString(c, "GET /app/key?protocol=7 HTTP/1.1\r\nHost: x\r\nUpgrade: WebSocket\r\n"+
			"Connection: keep-alive, Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"+rest)
		noError(t, err)
		in := bufio.NewReader(c)
		res, err := http.ReadResponse(in, nil)
		noError(t, err)
		return res, in
	}

	const pingAndClose = "\x89\x85\x00\x00\x00\x00early" + "\x88\x80\x00\x00\x00\x00"
	_, frames := ask("Sec-WebSocket-Version: 13\r\n\r\n" + pingAndClose)
	if text, err := io.ReadAll(frames); err != nil || !strings.Contains(string(text), "\x8a\x05early") {
		t.Errorf("%q, %v", text, err)
	}
	if res, _ := ask("Sec-WebSocket-Version: 1\r\n\r\n"); res.StatusCode != 400 || !res.Close {
		t.Errorf("%s, closed: %v", res.Status, res.Close)
	}
}

func TestHubUnavailable(t *testing.T) {
	t.Parallel()
	for most, want := range []string{"no space", "cannot be reached"} {
		h := newHub(t.Context(), &link.HubSpec{Socket: "/nowhere"})
		h.most = int64(most)
		w := httptest.NewRecorder()
		h.open(w, httptest.NewRequest("GET", "/app/key", nil))
		if w.Code != 503 || !strings.Contains(w.Body.String(), want) || h.kept.Load() != 0 {
			t.Errorf("%d %s, %d are kept", w.Code, w.Body, h.kept.Load())
		}
	}
}

// One connection of HTTP/2 has hundreds of requests. Those of a stranger, whose bodies stop, keep no
// descriptors meanwhile: neither here nor in the node.
func TestHubCallsThatStall(t *testing.T) { // alone, for it counts descriptors
	_, spec := startHub(t, startFleet(t, 0))
	h := newHub(t.Context(), spec)
	descriptors := func() int {
		all, err := os.ReadDir("/proc/self/fd")
		noError(t, err)
		return len(all)
	}
	var calls sync.WaitGroup
	defer calls.Wait()

	const each = 10
	before := descriptors()
	for _, sent := range []int{1, 5_000, 16 << 10} {
		for _, length := range []int64{-1, 100_000} {
			for range each {
				body, client := io.Pipe()
				defer client.Close()
				r := httptest.NewRequest("POST", "/apps/1/events?auth_signature=x", body)
				r.ContentLength = length
				calls.Go(func() {
					defer body.Close()
					h.call(httptest.NewRecorder(), r)
				})
				_, _ = client.Write(make([]byte, sent)) // it may be refused already
				_, _ = client.Write(nil)                // returns when more is asked for
			}
		}
	}

	for late := time.Now().Add(hubWithin / 2); descriptors() >= before+each; time.Sleep(time.Millisecond) {
		if time.Now().After(late) { // later the hub's own limit would end them
			t.Fatalf("%d descriptors, %d before", descriptors(), before)
		}
	}
}
