package wshub

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// quiet checks that nothing waits for the client.
func quiet(c *pusher.Client) {
	c.T.Helper()
	c.Expect("nothing else", c.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

func TestDataOfClientEventsIsEncodedOnce(t *testing.T) {
	t.Parallel()
	hooks := make(chan string, 10)
	app := hookedApp()
	app.WebhookEvents = []string{hookClientEvent}
	_, addr := newHub(t, Config{Apps: []App{app}, PushWebhook: func(_ context.Context, _ string, job []byte) error {
		hooks <- string(job)
		return nil
	}})
	a, b := connect(t, addr), connect(t, addr)
	for _, c := range []*pusher.Client{a, b} {
		c.Ask(pusher.Subscribe("private-x", app.sign(c.ID+":private-x")))
	}

	for sent, want := range map[string]string{`{"a":1}`: `{"a":1}`, `"{\"a\":1}"`: `{"a":1}`, `""`: ``} {
		a.Send(`{"event":"client-x","channel":"private-x","data":` + sent + `}`)
		b.Expect(sent, b.Next(), pusher.EventOf("client-x", "private-x", want))
		eventually(t, "a webhook", func() bool { return len(hooks) > 0 })
		if hook := <-hooks; !strings.Contains(hook, `"data":`+pusher.Quote(want)) {
			t.Errorf("%s: %s", sent, hook)
		}
	}
}

func TestAnswerToAPingFrameKeepsASocket(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy, Ping: 8 * time.Second})
	c := connect(t, addr)
	socket := h.allConns()[0]

	for range 4 { // for longer than the time-out
		for range 11 {
			spy.Advance(time.Second)
		}
		c.Next() // it answers the frame that comes before this event, and never the event
		eventually(t, "the pong is there", func() bool { return socket.seen.Load() == h.time.Load() })
	}
	quiet(c)
}

func TestCloseCodesOfAClient(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	valid := []int{1000, 1001, 1003, 1007, 1011, 1013, 3000, 4999}
	for _, code := range append([]int{0, 999, 1004, 1005, 1006, 1015, 1016, 2999, 5000, 65535}, valid...) {
		c := connect(t, addr)
		_, err := c.NetConn().Write(masked(0x88, string(binary.BigEndian.AppendUint16(nil, uint16(code)))+"adiós"))
		must(t, err)

		want := 1002
		if slices.Contains(valid, code) {
			want = code
		}
		if got := c.Closed(); got != want {
			t.Errorf("%d is answered with %d, want %d", code, got, want)
		}
	}
}

func TestProtocol5GetsAnErrorBeforeAClose(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	for protocol, want := range map[int]int{5: 1, 6: 0, 7: 0} {
		c := dial(t, addr, fmt.Sprint("/app/key?protocol=", protocol), nil)
		c.Next()
		must(t, c.WriteMessage(websocket.BinaryMessage, nil))

		for range want {
			c.Expect("the reason", c.Next(),
				pusher.Event{Event: "pusher:error", Data: `{"code":4003,"message":"messages are text"}`})
		}
		if _, text, err := c.ReadMessage(); !websocket.IsCloseError(err, 4003) {
			t.Errorf("protocol %d: %s %v", protocol, text, err)
		}
	}
}

func TestALongWatchlistIsCut(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	for _, length := range []int{100, 101, 5000} {
		ids := make([]int, length)
		for i := range ids {
			ids[i] = length*1000 + i
		}
		data, _ := json.Marshal(map[string]any{"id": "ada", "watchlist": ids})
		ada := connect(t, addr)
		if e := signIn(ada, string(data)); e.Event != "pusher:signin_success" {
			t.Fatalf("%d: %.100v", length, e)
		}
		if length > 100 {
			e := ada.Next()
			if !strings.HasPrefix(e.Data, `{"code":4302,`) || !strings.HasSuffix(e.Data, fmt.Sprint(ids[99], `"}`)) {
				t.Errorf("%d: %+v", length, e)
			}
		}
		quiet(ada)

		for _, id := range []int{ids[0] + 100, ids[99]} {
			other := connect(t, addr)
			signIn(other, fmt.Sprintf(`{"id":"%d"}`, id))
			quiet(other)
		}
		if e := ada.Next(); !strings.Contains(e.Data, fmt.Sprintf(`"online","user_ids":["%d"]`, ids[99])) {
			t.Errorf("%d: %+v", length, e)
		}
	}
}

func TestMissesAreBoundedAndEndWithAnEvent(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{Clock: clock.NewFake(time.Now()), MaxPendingBytes: 4 * EndingCost})
	news := func(name string) bool {
		return h.cache.firstMiss(&Channel{app: h.apps["shop"], name: name, kind: kindOf(name)})
	}

	for _, name := range []string{"cache-a", "cache-b", "cache-c", "private-cache-a"} {
		if first, again := news(name), news(name); !first || again != (name == "cache-c") {
			t.Errorf("%s: %v, then %v", name, first, again)
		}
	}
	must(t, publish(h, "cache-a", "1"))
	if !news("cache-a") {
		t.Error("a miss after an event is not news")
	}
}

func TestRateOfSubscriptions(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy, MaxVisitorSubscriptions: 2000})
	c := connect(t, addr)
	for range paceBurst { // all that a socket may hold, at once
		var frames []byte
		for i := range maxChannels {
			frames = append(frames, masked(0x81, pusher.Subscribe(fmt.Sprint("c", i), ""))...)
		}
		_, err := c.NetConn().Write(frames)
		must(t, err)
		for i := range maxChannels {
			c.Expect("within the burst", c.Next(), pusher.Succeeded(fmt.Sprint("c", i)))
		}
	}

	if e := c.Ask(pusher.Subscribe("c0", "")); e.Event != "pusher:subscription_error" ||
		!strings.Contains(e.Data, "429") {
		t.Errorf("%+v", e)
	}
	connect(t, addr).Join("c0")
	spy.Advance(time.Second)
	c.Join(slices.Repeat([]string{"c0"}, 100)...)

	// More sockets give a visitor no more.
	v, allowed := h.visitors.enter(netip.MustParseAddr("192.0.2.1")), 0
	for range 10_000 {
		if (&conn{shard: h.shards[0], visitor: v}).maySubscribe() {
			allowed++
		}
	}
	if allowed != 8000 {
		t.Errorf("a visitor may subscribe %d times at once", allowed)
	}
}

func TestParametersAndInfo(t *testing.T) {
	t.Parallel()
	_, api := newCaller(t, Config{})
	c := connect(t, api.addr)
	c.Join("x")
	const events = "/apps/shop/events"
	posted := func(want, body string, query ...string) {
		t.Helper()
		api.expect(200, want, "POST", events, body, query...)
		c.Expect(body, c.Next(), pusher.EventOf("e", "x", `"1" & 2`))
	}

	const body = `{"name":"e","data":"\"1\" & 2",`
	posted(`{"channels":{"x":{"subscription_count":1}}}`, "",
		"name=e", "channel=x", `data="1" & 2`, "info=subscription_count")
	posted(`{}`, body+`"channel":"x"}`, "name=other")
	posted(`{}`, body+`"channel":"x","channels":["x","x"]}`)
	posted(`{}`, body+`"channel":"x","socket_id":"12345678901.1"}`)
	posted(`{"channels":{"x":{}}}`, body+`"channel":"x","info":"user_count"}`)
	posted(`{"x":{"occupied":true,"subscription_count":1}}`, body+`"channel":"x","info":"occupied, subscription_count"}`)
	api.expect(200, "{}", "POST", events, "", "name=e", "channel=x", "data=excluded", "socket_id="+c.ID)
	api.expect(400, "name", "POST", events, "")

	// The values of a list are signed in their order, or sorted.
	auth := fmt.Sprint("auth_key=key&auth_timestamp=", api.now.Unix(), "&auth_version=1.0&")
	const list = "channels[]=y&channels[]=x&data=3&name=e"
	for _, signed := range []string{list, "channels[]=x&channels[]=y&data=3&name=e"} {
		signature := testApp.mac("POST\n" + events + "\n" + auth + signed)
		if status, text := api.send("POST", events, auth+list+"&auth_signature="+signature, ""); status != 200 {
			t.Fatal(status, text)
		}
		c.Gets("x", "3")
	}

	api.expect(200, `{"batch":[{"subscription_count":1},{}]}`, "POST", "/apps/shop/batch_events",
		`{"batch":[{"name":"e","channels":["x"],"data":"4","info":"subscription_count"},`+body+`"channel":"y"}]}`)
	api.expect(200, `{"cache":null,"occupied":false}`, "GET", "/apps/shop/channels/cache-x", "", "info=cache")
	api.expect(200, `{"occupied":true}`, "GET", "/apps/shop/channels/x", "", "info=cache")
}
