package wshub

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/leaktest"
	"pogod/wshub/internal/pusher"
)

func TestMain(m *testing.M) {
	leaktest.Main(m)
}

var testApp = App{ID: "shop", Key: pusher.Key, Secret: pusher.Secret}

// newHub starts a hub on loopback and returns its address.
func newHub(t testing.TB, cfg Config) (*Hub, string) {
	t.Helper()
	if cfg.Apps == nil {
		cfg.Apps = []App{testApp}
	}
	if cfg.Clock == nil && cfg.Ping == 0 {
		cfg.Ping = time.Hour // no ping comes between what a test expects, however slow it is
	}
	h, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- h.Serve(ln) }() // ended by Close
	t.Cleanup(func() {
		h.Close()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	hubs.Store(ln.Addr().String(), h)
	t.Cleanup(func() { hubs.Delete(ln.Addr().String()) })
	return h, ln.Addr().String()
}

// hubs has the hubs of newHub, by address.
var hubs sync.Map

// awaitRegistered waits until a hub's ticks and drains reach a socket. It sends the greeting a moment before that.
func awaitRegistered(t testing.TB, h *Hub, socketID string) {
	t.Helper()
	id, _ := parseSocketID([]byte(socketID))
	eventually(t, "it is registered, or gone again", func() bool {
		all := h.allConns()
		return slices.ContainsFunc(all, func(c *conn) bool { return c.id == id }) || len(all) == h.Status().Connections
	})
}

// dial opens a socket and takes nothing from it yet.
func dial(t testing.TB, addr, path string, header http.Header) *pusher.Client {
	t.Helper()
	ws, res, err := websocket.DefaultDialer.Dial("ws://"+addr+path, header)
	if err != nil {
		t.Fatalf("%v %+v", err, res)
	}
	return pusher.New(t, ws)
}

// connect opens a socket that is taken.
func connect(t testing.TB, addr string) *pusher.Client {
	t.Helper()
	c := dial(t, addr, "/app/key?protocol=7&client=js&version=8.4.0", nil)
	c.Greeted()
	if h, ok := hubs.Load(addr); ok {
		awaitRegistered(t, h.(*Hub), c.ID)
	}
	return c
}

// publish publishes; the event is "e".
func publish(h *Hub, channel, data string) error {
	return h.Publish(Message{
		App: []byte("shop"), Channels: [][]byte{[]byte(channel)}, Event: []byte("e"), Data: []byte(data),
	})
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// eventually waits until cond holds.
func eventually(t testing.TB, what string, cond func() bool) {
	t.Helper()
	for deadline := time.Now().Add(pusher.Patience); !cond(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("not in time: " + what)
		}
	}
}

func TestGreeting(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{Ping: 45 * time.Second})
	ids := map[string]bool{}
	for range 20 {
		e := dial(t, addr, "/app/key?protocol=7", nil).Next()
		var id1, id2 uint32
		if n, err := fmt.Sscanf(e.Data, `{"socket_id":"%d.%d","activity_timeout":45}`, &id1, &id2); n != 2 ||
			err != nil || e.Event != "pusher:connection_established" {
			t.Fatalf("%+v %v", e, err)
		}
		ids[e.Data] = true
	}
	if len(ids) != 20 {
		t.Error("a socket id was given twice")
	}
	if id, ok := parseSocketID([]byte("4294967295.1")); !ok || (&conn{id: id}).socketID() != "4294967295.1" {
		t.Error(id, ok)
	}
	for _, bad := range []string{"", ".", "1", "1.", "-1.2", "4294967296.1", "1.2.3", "a.b"} {
		if _, ok := parseSocketID([]byte(bad)); ok {
			t.Errorf("%q is taken for a socket id", bad)
		}
	}
}

// Whoever is refused is told why, as an event and as the code of the close.
func TestRefusals(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxConnections: 2, Apps: []App{
		testApp,
		{ID: "2", Key: "strict", Secret: "s", AllowedOrigins: []string{"example.org", "*.example.com"}},
		{ID: "3", Key: "off", Secret: "s", Disabled: true},
		{ID: "4", Key: "small", Secret: "s", MaxConnections: 1},
	}})
	origin := func(o string) http.Header { return http.Header{"Origin": {o}} }
	refused := func(path string, header http.Header, code int) {
		t.Helper()
		c := dial(t, addr, path, header)
		e := c.Next()
		if !strings.HasPrefix(e.Data, fmt.Sprintf(`{"code":%d,"message":"`, code)) ||
			e.Event != "pusher:error" || c.Closed() != code {
			t.Errorf("%s %v: %+v, want %d", path, header, e, code)
		}
	}
	refused("/app/nobody?protocol=7", nil, 4001)
	refused("/app/shop?protocol=7", nil, 4001) // an id is no key
	refused("/app/off?protocol=7", nil, 4003)
	refused("/?protocol=7", nil, 4005)
	refused("/app/nobody/key?protocol=7", nil, 4001)
	refused("/app/key?protocol=x", nil, 4006)
	for _, q := range []string{"?protocol=4", "?protocol=8"} {
		refused("/app/key"+q, nil, 4007)
	}
	for _, o := range []string{
		"https://example.net", "https://example.org.evil.net", "https://evilexample.com", "null",
	} {
		refused("/app/strict?protocol=7", origin(o), 4009)
	}
	for _, o := range []string{"https://example.org", "http://EXAMPLE.org:8080", "https://www.example.com"} {
		c := dial(t, addr, "/app/strict?protocol=5", origin(o))
		if e := c.Next(); e.Event != "pusher:connection_established" {
			t.Errorf("%s: %+v", o, e)
		}
		small := dial(t, addr, "/app/small?protocol=7", nil)
		small.Next()
		refused("/app/key?protocol=7", nil, 4100) // there are two already
		_ = small.WriteMessage(websocket.CloseMessage, nil)
		eventually(t, "there is one", func() bool { return h.Status().Connections == 1 })
		small = dial(t, addr, "/app/small?protocol=7", nil)
		small.Next()
		_ = c.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(1000, ""))
		if code := c.Closed(); code != 1000 {
			t.Error(code)
		}
		eventually(t, "there is one", func() bool { return h.Status().Connections == 1 })
		refused("/app/small?protocol=7", nil, 4004)
		_ = small.WriteMessage(websocket.CloseMessage, nil)
		eventually(t, "the places are free", func() bool { return h.Status().Connections == 0 })
	}
}

// What is no handshake gets an answer of HTTP.
func TestRequests(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	for _, want := range []struct {
		method, path string
		status       int
	}{
		{"GET", "/up", 200},
		{"HEAD", "/up", 200},
		{"POST", "/up", 405},
		{"GET", "/pogo/health", 200},
		{"GET", "/", 404},
		{"GET", "/app/", 404},
		{"GET", "/app/key/more", 404},
		{"GET", "/apps/shop/events", 405},
		{"GET", "/app/key?protocol=7", 400},
		{"POST", "/app/key?protocol=7", 405},
	} {
		req, err := http.NewRequestWithContext(t.Context(), want.method, "http://"+addr+want.path, nil)
		must(t, err)
		req.Close = true
		res, err := http.DefaultClient.Do(req)
		must(t, err)
		_ = res.Body.Close()
		if res.StatusCode != want.status {
			t.Errorf("%s %s: %s", want.method, want.path, res.Status)
		}
		if ours := !strings.HasPrefix(want.path, "/app/"); ours &&
			res.StatusCode == 405 && res.Header.Get("Allow") == "" {
			t.Errorf("%s %s does not say what is allowed", want.method, want.path)
		}
	}
	if s := h.Status(); s != (Status{}) {
		t.Errorf("%+v", s)
	}
}

func TestMessages(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	c := connect(t, addr)
	c.Expect("ping", c.Ask(`{"event":"pusher:ping","data":{}}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
	for text, message := range map[string]string{
		`x`:                            "a message must be a JSON object with an event",
		`[]`:                           "a message must be a JSON object with an event",
		`{"event":""}`:                 "a message must be a JSON object with an event",
		`{"event":"pusher:subscribe"}`: "pusher:subscribe must have an object as its data",
		`{"event":"pusher:subscribe","data":"x"}`: "pusher:subscribe must have an object as its data",
		`{"event":"client-x","channel":"private-a"}`: "client events are for channels that the socket " +
			"has subscribed to",
		`{"event":"pusher:signin"}`: "pusher:signin must have an object as its data",
		`{"event":"` + strings.Repeat("a", 80) + `"}`: "the event " + strings.Repeat("a",
			64) + "... is not known",
		`{"event":"pusher:subscribe","data":{"channel":[]}}`: "pusher:subscribe must have an object as its data",
	} {
		want, _ := json.Marshal(map[string]any{"code": nil, "message": message})
		c.Expect(text, c.Ask(text), pusher.Event{Event: "pusher:error", Data: string(want)})
	}
	// In pieces, with a ping between them.
	c.SetPongHandler(func(data string) error {
		if data != "between" {
			t.Error(data)
		}
		return nil
	})
	raw := c.NetConn()
	for _, part := range []struct {
		first byte
		text  string
	}{{0x01, `{"event":"pusher`}, {0x89, "between"}, {0x00, ``}, {0x80, `:ping"}`}} {
		_, err := raw.Write(masked(part.first, part.text))
		must(t, err)
	}
	c.Expect("a message in pieces", c.Next(), pusher.Event{Event: "pusher:pong", Data: "{}"})
	// Byte for byte.
	for _, b := range masked(0x81, `{"event":"pusher:ping"}`) {
		_, err := raw.Write([]byte{b})
		must(t, err)
	}
	c.Expect("a message byte for byte", c.Next(), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

// masked is a client's frame.
func masked(first byte, text string) []byte {
	b := []byte{first}
	switch n := len(text); {
	case n < 126:
		b = append(b, 0x80|byte(n))
	default:
		b = append(b, 0x80|126, byte(n>>8), byte(n))
	}
	mask := []byte{1, 2, 3, 4}
	b = append(b, mask...)
	for i := range len(text) {
		b = append(b, text[i]^mask[i&3])
	}
	return b
}

// What breaks the WebSocket protocol, or is not meant to be sent, ends the connection.
func TestBrokenClients(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	for name, x := range map[string]struct {
		bytes []byte
		code  int
	}{
		"binary":                   {masked(0x82, "x"), 4003},
		"no mask":                  {[]byte{0x81, 1, 'x'}, 1002},
		"reserved bits":            {masked(0xc1, "x"), 1002},
		"an unknown kind":          {masked(0x83, "x"), 1002},
		"a continuation of naught": {masked(0x80, "x"), 1002},
		"a message in another":     {append(masked(0x01, "x"), masked(0x81, "x")...), 1002},
		"a ping in pieces":         {masked(0x09, "x"), 1002},
		"a ping that is long":      {masked(0x89, strings.Repeat("x", 126)), 1002},
		"not UTF-8":                {masked(0x81, "\xff"), 1007},
		"a frame too large":        {[]byte{0x81, 0xff, 0, 0, 0, 0, 0, 1, 0, 1}, 1009},
		"a length without end":     {[]byte{0x81, 0xff, 127, 255, 255, 255, 255, 255, 255, 255}, 1009},
		"a length of 64 bits":      {[]byte{0x81, 0xff, 128, 0, 0, 0, 0, 0, 0, 0}, 1002},
		"binary in a message":      {append(masked(0x01, "x"), masked(0x82, "x")...), 1002},
		"half a close code":        {masked(0x88, "\x03"), 1002},
		"a close in pieces":        {masked(0x08, ""), 1002},
		"a reason not UTF-8":       {masked(0x88, "\x03\xe8\xff"), 1007},
		"pieces too large": {slices.Concat(masked(0x01, strings.Repeat("x", 60000)),
			masked(0x00, strings.Repeat("x", 5000)),
			masked(0x80, strings.Repeat("x", 1000))), 1009},
	} {
		c := connect(t, addr)
		_, err := c.NetConn().Write(x.bytes)
		must(t, err)
		if code := c.Closed(); code != x.code {
			t.Errorf("%s: %d, want %d", name, code, x.code)
		}
		c.Close()
	}
	eventually(t, "all are gone", func() bool { return h.Status().Connections == 0 })
}

func TestSubscriptions(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	sign := func(key, secret, text string) string {
		return (&App{Key: key, Secret: secret}).sign(text)
	}
	good := sign("key", "secret", c.ID+":private-a")
	c.Expect("private", c.Ask(pusher.Subscribe("private-a", good)), pusher.Succeeded("private-a"))
	c.Expect("without a hyphen", c.Ask(pusher.Subscribe("privateA", testApp.sign(c.ID+":privateA"))),
		pusher.Succeeded("privateA"))
	c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"privateA"}}`)
	c.Join("a", "news_-=@,.;1")
	c.Expect("again", c.Ask(pusher.Subscribe("a", "")), pusher.Succeeded("a"))
	c.Expect("data in a string", c.Ask(`{"event":"pusher:subscribe","data":"{\"channel\":\"b\"}"}`),
		pusher.Succeeded("b"))
	for _, x := range []struct {
		channel, auth, kind string
		status              int
	}{
		{"private-b", good, "AuthError", 401}, // of another channel
		{"private-b", "", "AuthError", 401},
		{"private-b", "key:", "AuthError", 401},
		{"private-b", sign("key", "other", c.ID+":private-b"), "AuthError", 401},
		{"private-b", sign("other", "secret", c.ID+":private-b"), "AuthError", 401},
		{"private-b", sign("key", "secret", "1.1:private-b"), "AuthError", 401}, // of another socket
		{"presence-a", "", "AuthError", 401},
		{"presence-a", sign("key", "secret", c.ID+":presence-a"), "ChannelError", 400}, // nobody has signed in
		{"private-encrypted-a", "", "AuthError", 401},
		{"private-cache-a", "", "AuthError", 401},
		{"privateOrders", "", "AuthError", 401},
		{"presence.room", "", "AuthError", 401},
		{"", "", "ChannelError", 400},
		{"#server-to-user-1", "", "AuthError", 401},
		{"#user-1", "", "ChannelError", 400},
		{"a b", "", "ChannelError", 400},
		{"ä", "", "ChannelError", 400},
		{strings.Repeat("a", 257), "", "ChannelError", 400},
	} {
		e := c.Ask(pusher.Subscribe(x.channel, x.auth))
		var d struct {
			Type, Error string
			Status      int
		}
		if err := json.Unmarshal([]byte(e.Data), &d); err != nil ||
			d.Type != x.kind || d.Status != x.status || d.Error == "" ||
			e.Event != "pusher:subscription_error" || e.Channel != x.channel {
			t.Errorf("%+v: %+v", x, e)
		}
	}
	if n := h.Status().Channels; n != 4 {
		t.Errorf("%d channels, want 4", n)
	}
	for _, name := range []string{"a", "b", "nothing", "a"} {
		c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + name + `"}}`)
	}
	c.Ask(`{"event":"pusher:ping"}`)
	if n := h.Status().Channels; n != 2 {
		t.Errorf("%d channels, want 2", n)
	}
	must(t, publish(h, "a", "1"))
	must(t, publish(h, "private-a", "2"))
	c.Expect("the channel that is left", c.Next(), pusher.EventOf("e", "private-a", "2"))
	c.Close()
	eventually(t, "no channel is left", func() bool { return h.Status().Channels == 0 && h.Status().Connections == 0 })
	for _, s := range h.shards {
		s.mu.Lock()
		if len(s.rosters)+len(s.conns) != 0 {
			t.Error("something is left of the socket")
		}
		s.mu.Unlock()
	}
}

func TestTooManyChannels(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	c := connect(t, addr)
	for i := range maxChannels {
		c.Join(fmt.Sprint("c", i))
	}
	if e := c.Ask(pusher.Subscribe("more", "")); e.Event != "pusher:subscription_error" ||
		!strings.Contains(e.Data, `"status":429`) {
		t.Errorf("%+v", e)
	}
	c.Expect("one that it has", c.Ask(pusher.Subscribe("c7", "")), pusher.Succeeded("c7"))
}

func TestBadApps(t *testing.T) {
	t.Parallel()
	for _, apps := range [][]App{
		nil,
		{{ID: "a", Key: "k"}},
		{{ID: "a", Key: "k", Secret: "s"}, {ID: "a", Key: "l", Secret: "s"}},
		{{ID: "a", Key: "k", Secret: "s"}, {ID: "b", Key: "k", Secret: "s"}},
	} {
		if h, err := New(Config{Apps: apps}); err == nil {
			h.Close()
			t.Errorf("%+v was taken", apps)
		}
	}
}
