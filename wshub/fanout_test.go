package wshub

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fasthttp/websocket"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// Every subscriber gets every event of its channel once, in the order of their publishing,
// whichever shard it is in.
func TestFanOut(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	var clients []*pusher.Client
	for range 10 {
		c := connect(t, addr)
		c.Join("a")
		clients = append(clients, c)
	}
	other := connect(t, addr)
	other.Join("b")
	const each, publishers = 500, 4
	var wg sync.WaitGroup
	for p := range publishers {
		wg.Go(func() {
			for i := range each {
				must(t, publish(h, "a", fmt.Sprintf(`{"from":%d,"n":%d}`, p, i)))
				if i%100 == 0 {
					must(t, publish(h, "nobody", "1"))
				}
			}
		})
	}
	for _, c := range clients {
		var last [publishers]int
		for range each * publishers {
			e := c.Next()
			var from, n int
			if k, err := fmt.Sscanf(e.Data, `{"from":%d,"n":%d}`, &from, &n); k != 2 ||
				err != nil || e.Event != "e" || e.Channel != "a" {
				t.Fatalf("%+v", e)
			}
			if n != last[from] {
				t.Fatalf("event %d of %d came where %d was due", n, from, last[from])
			}
			last[from]++
		}
	}
	wg.Wait()
	must(t, publish(h, "b", `"only here"`))
	other.Expect("of another channel", other.Next(), pusher.EventOf("e", "b", `"only here"`))
	eventually(t, "nothing is queued", func() bool { return h.queued.Load() == 0 })
	if s := h.Status(); s.Connections != 11 || s.Channels != 2 ||
		s.Messages != each*publishers+publishers*(each/100)+1 || s.Slow != 0 {
		t.Errorf("%+v", s)
	}
}

// An event that is published when the client knows that it has subscribed reaches it.
func TestSubscribedAtOnce(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	for i := range 1000 {
		channel := fmt.Sprint("c", i)
		c.Join(channel)
		must(t, publish(h, channel, "1"))
		c.Expect("the event", c.Next(), pusher.EventOf("e", channel, "1"))
		c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + channel + `"}}`)
	}
}

// What gathers while the shard writes comes in order, also when it fills several batches.
func TestBatches(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	c.Join("a")
	var s *shard
	var held *conn
	for _, c := range h.allConns() {
		s, held = c.shard, c
	}
	const n = 400
	held.mu.Lock() // the shard comes no further than the first batch
	for i := range n {
		must(t, publish(h, "a", fmt.Sprintf(`"%d %s"`, i, strings.Repeat("x", 1000))))
	}
	s.mu.Lock()
	var batches int
	for _, r := range s.rosters {
		batches += len(r.batches)
	}
	s.mu.Unlock()
	held.mu.Unlock()
	if batches < 3 {
		t.Fatalf("%d batches", batches)
	}
	for i := range n {
		if e := c.Next(); !strings.HasPrefix(e.Data, fmt.Sprintf(`"%d x`, i)) {
			t.Fatalf("%.40v, where %d was due", e, i)
		}
	}
	eventually(t, "nothing is queued", func() bool { return h.queued.Load() == 0 })
}

// Who an event excepts gets all others, also those of one batch.
func TestExcept(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	a, b := connect(t, addr), connect(t, addr)
	a.Join("x", "y")
	b.Join("x", "y")
	const n = 300
	for i := range n {
		m := Message{App: []byte("shop"), Channels: [][]byte{[]byte("x")}, Event: []byte("e"), Data: fmt.Append(nil, i)}
		switch i % 3 {
		case 1:
			m.Except = []byte(a.ID)
		case 2:
			m.Except = []byte("1.1") // nobody
		}
		must(t, h.Publish(m))
	}
	for i := range n {
		want := pusher.EventOf("e", "x", fmt.Sprint(i))
		if i%3 != 1 {
			a.Expect("with an exception", a.Next(), want)
		}
		b.Expect("without one", b.Next(), want)
	}
	// In many channels at once.
	must(t, h.Publish(Message{
		App: []byte("shop"), Channels: [][]byte{[]byte("x"), []byte("y"), []byte("z")}, Event: []byte("both"),
		Data: []byte("{}"), Except: []byte(a.ID),
	}))
	var got []string
	for range 2 {
		got = append(got, b.Next().Channel)
	}
	slices.Sort(got)
	if !slices.Equal(got, []string{"x", "y"}) {
		t.Error(got)
	}
	must(t, publish(h, "y", "9"))
	a.Expect("after it", a.Next(), pusher.EventOf("e", "y", "9"))
}

// The checks in their order: each message has all faults from one on.
func TestPublishChecks(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxEventBytes: 1000, MaxPendingBytes: 400})
	c := connect(t, addr)
	c.Join("a")
	long := func(n int) []byte { return []byte(strings.Repeat("é", n)) }
	m := Message{
		App: []byte("key"), Channels: [][]byte{[]byte("ok"), long(257)}, Event: long(201),
		Data: []byte(strings.Repeat("x", 1001)),
	}
	check := func(want error) {
		t.Helper()
		if err := h.Publish(m); !errors.Is(err, want) {
			t.Errorf("%v, want %v", err, want)
		}
	}
	check(ErrNoApp)
	m.App = []byte("shop")
	check(ErrChannelTooLong)
	m.Channels = [][]byte{[]byte("a"), long(256)}
	check(ErrEventTooLong)
	m.Event = long(200)
	check(ErrTooLarge)
	for _, bad := range []string{"", "x", "{", `"` + "\xff" + `"`, "1 2", strings.Repeat("x", 1000)} {
		m.Data = []byte(bad)
		check(ErrNotJSON)
	}
	m.Event, m.Data = []byte("e"), []byte(`"`+strings.Repeat("x", 400)+`"`)
	check(ErrHubFull)
	m.Data = []byte(`"` + strings.Repeat("x", 250) + `"`)
	check(ErrShardFull)
	m.Channels = [][]byte{[]byte("nobody")} // where nobody listens there is room
	check(nil)
	must(t, publish(h, "a", "1"))
	c.Expect("what was taken", c.Next(), pusher.EventOf("e", "a", "1"))
	if got := h.Status().Messages; got != 2 {
		t.Error(got)
	}
	eventually(t, "nothing is queued", func() bool { return h.queued.Load() == 0 && h.shards[0].queued.Load() == 0 })
	h.Close()
	check(ErrClosed)
	m.Data = nil
	check(ErrNotJSON)
}

// A client that does not read is closed with 4200, behind a frame that is whole; the others
// get everything meanwhile.
func TestSlowConsumer(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	slow, quick := connect(t, addr), connect(t, addr)
	slow.Join("a")
	quick.Join("a")
	data := `"` + strings.Repeat("x", 10_000) + `"`
	sent := 0
	for ; h.Status().Slow == 0; sent++ {
		if sent > 5000 {
			t.Fatal("it was never too slow")
		}
		must(t, publish(h, "a", data))
		if e := quick.Next(); e.Data != data {
			t.Fatalf("%.100v", e)
		}
	}
	got := 0
	_ = slow.SetReadDeadline(time.Now().Add(pusher.Patience))
	for {
		_, _, err := slow.ReadMessage()
		if websocket.IsCloseError(err, 4200) {
			break
		}
		must(t, err)
		got++
	}
	if got == 0 || got >= sent {
		t.Errorf("it got %d of %d", got, sent)
	}
	slow.Close()
	eventually(t, "it is gone", func() bool { return h.Status().Connections == 1 })
	must(t, publish(h, "a", "1"))
	quick.Expect("the other one", quick.Next(), pusher.EventOf("e", "a", "1"))
	if h.Status().Slow != 1 {
		t.Error(h.Status())
	}
}

// A client that reads late but in time gets everything.
func TestBacklog(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	c.Join("a")
	backlog := func() (n int) {
		for _, c := range h.allConns() {
			c.mu.Lock()
			n += c.backlogSize()
			c.mu.Unlock()
		}
		return n
	}
	sent := 0
	for ; backlog() < maxBacklog/2; sent++ {
		must(t, publish(h, "a", fmt.Sprintf(`"%d %s"`, sent, strings.Repeat("x", 1000+sent%5000))))
		eventually(t, "it is written", func() bool { return h.queued.Load() == 0 })
	}
	for i := range sent {
		if e := c.Next(); !strings.HasPrefix(e.Data, fmt.Sprintf(`"%d x`, i)) {
			t.Fatalf("%.40v, where %d was due", e, i)
		}
	}
	eventually(t, "the backlog is empty", func() bool { return backlog() == 0 })
	must(t, publish(h, "a", "1"))
	c.Expect("and then", c.Next(), pusher.EventOf("e", "a", "1"))
	c.Expect("ping", c.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
	if h.Status().Slow != 0 {
		t.Error("it was closed")
	}
}

// stalled makes a socket whose client reads nothing, with a backlog.
func stalled(t *testing.T, h *Hub, addr string) {
	t.Helper()
	c := connect(t, addr)
	c.Join("a")
	for {
		must(t, publish(h, "a", `"`+strings.Repeat("x", 50_000)+`"`))
		eventually(t, "it is written", func() bool { return h.queued.Load() == 0 })
		for _, c := range h.allConns() {
			c.mu.Lock()
			n := c.backlogSize()
			c.mu.Unlock()
			if n > 100_000 {
				return
			}
		}
	}
}

// A backlog of which nothing is taken for half a minute is too slow; who does not take the
// close within five is cut off.
func TestStalled(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy})
	stalled(t, h, addr)
	for range stallLimit / time.Second {
		spy.Advance(time.Second)
	}
	if h.Status().Slow != 0 || h.Status().Connections != 1 {
		t.Errorf("too soon: %+v", h.Status())
	}
	spy.Advance(time.Second)
	if h.Status().Slow != 1 || h.Status().Connections != 1 {
		t.Errorf("%+v", h.Status())
	}
	for range 7 {
		spy.Advance(time.Second)
	}
	eventually(t, "it is cut off", func() bool { return h.Status().Connections == 0 })
}

// With a long ping, too, a client has time to answer.
func TestLongPing(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	_, addr := newHub(t, Config{Clock: spy, Ping: 10 * time.Minute})
	c := connect(t, addr)
	for range 751 {
		spy.Advance(time.Second)
	}
	c.Expect("the server's ping", c.Next(), pusher.Event{Event: "pusher:ping", Data: "{}"})
	for range 10 {
		spy.Advance(time.Second)
	}
	c.Expect("it is there", c.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

func TestActivity(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy, Ping: 40 * time.Second})
	silent, lively := connect(t, addr), connect(t, addr)
	for _, c := range []*pusher.Client{silent, lively} {
		c.SetPingHandler(func(string) error { return nil }) // they answer no ping frame
	}
	advance := func(seconds int) {
		for range seconds {
			spy.Advance(time.Second)
		}
	}
	advance(48)
	for _, c := range []*pusher.Client{silent, lively} {
		c.Expect("ping", c.Ask(`{"event":"x"}`), pusher.Event{
			Event: "pusher:error", Data: `{"code":null,"message":"the event x is not known"}`,
		})
	}
	advance(51) // a quarter over the 40 s since it said something
	for _, c := range []*pusher.Client{silent, lively} {
		c.Expect("the server's ping", c.Next(), pusher.Event{Event: "pusher:ping", Data: "{}"})
	}
	lively.Send(`{"event":"pusher:pong"}`)
	lively.Expect("ping", lively.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
	advance(21)
	if code := silent.Closed(); code != 4201 {
		t.Error(code)
	}
	lively.Expect("the one that answered",
		lively.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
	if n := h.Status().Connections; n > 2 {
		t.Error(n)
	}
}

// Sockets that come and go, subscribe and unsubscribe while much is published leave nothing
// behind.
func TestChurn(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	stop := make(chan struct{})
	var publishers, sockets sync.WaitGroup
	for p := range 2 {
		publishers.Go(func() {
			for i := 0; ; i++ {
				select {
				case <-stop:
					return
				default:
				}
				err := publish(h, fmt.Sprint("c", (i+p)%5), `"`+strings.Repeat("x", i%2000)+`"`)
				if err != nil && !errors.Is(err, ErrShardFull) && !errors.Is(err, ErrHubFull) {
					t.Error(err)
				}
			}
		})
	}
	for w := range 8 {
		sockets.Go(func() {
			for i := range 25 {
				ws, _, err := websocket.DefaultDialer.Dial("ws://"+addr+"/app/key?protocol=7", nil)
				if err != nil {
					t.Error(err)
					return
				}
				for j := range 5 {
					_ = ws.WriteMessage(websocket.TextMessage, []byte(pusher.Subscribe(fmt.Sprint("c", (w+i+j)%5), "")))
				}
				_ = ws.WriteMessage(websocket.TextMessage,
					[]byte(`{"event":"pusher:unsubscribe","data":{"channel":"c1"}}`))
				_ = ws.SetReadDeadline(time.Now().Add(pusher.Patience))
				for range 10 + i {
					if _, _, err := ws.ReadMessage(); err != nil {
						t.Error(err)
						break
					}
				}
				if i%2 == 0 {
					_ = ws.WriteMessage(websocket.CloseMessage, nil)
				}
				_ = ws.Close()
			}
		})
	}
	sockets.Wait()
	close(stop)
	publishers.Wait()
	eventually(t, "nothing is left", func() bool {
		return h.Status().Connections == 0 && h.Status().Channels == 0 && h.queued.Load() == 0
	})
	for _, s := range h.shards {
		s.mu.Lock()
		if len(s.conns)+len(s.rosters) != 0 || s.queued.Load() != 0 {
			t.Errorf("%d sockets, %d rosters, %d bytes", len(s.conns), len(s.rosters), s.queued.Load())
		}
		s.mu.Unlock()
	}
}

// What a client sends with its handshake is not lost.
func TestEarlyMessages(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c, err := net.Dial("tcp", addr)
	must(t, err)
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(pusher.Patience))
	request := "GET /app/key?protocol=7 HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
		"Sec-WebSocket-Version: 13\r\n" +
		"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
	sub := masked(0x81, pusher.Subscribe("a", ""))
	_, err = c.Write(append([]byte(request), sub[:len(sub)-3]...))
	must(t, err)
	var all strings.Builder
	read := func(want string) {
		t.Helper()
		buf := make([]byte, 4096)
		for !strings.Contains(all.String(), want) {
			n, err := c.Read(buf)
			must(t, err)
			all.Write(buf[:n])
		}
	}
	read("pusher:connection_established")
	_, err = c.Write(sub[len(sub)-3:])
	must(t, err)
	read("subscription_succeeded")
	must(t, publish(h, "a", `"here"`))
	read(`"data":"\"here\""`)
}

// A reset ends the socket as a close does.
func TestReset(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	c.Join("a")
	raw, err := c.NetConn().(*net.TCPConn).SyscallConn()
	must(t, err)
	must(t, raw.Control(func(fd uintptr) {
		must(t, unix.SetsockoptLinger(int(fd), unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1}))
	}))
	c.Close()
	eventually(t, "it is gone", func() bool { return h.Status().Connections == 0 && h.Status().Channels == 0 })
}

// Close cuts off a client that takes nothing.
func TestCloseStalled(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	stalled(t, h, addr)
	h.Close()
	if n := h.Status().Connections; n != 0 {
		t.Errorf("%d sockets are left", n)
	}
}

// narrow connects the only client of a hub. The kernel takes as little for it at once as on a real network.
func narrow(t *testing.T, h *Hub, addr string) *pusher.Client {
	c := connect(t, addr)
	must(t, unix.SetsockoptInt(h.allConns()[0].fd, unix.SOL_SOCKET, unix.SO_SNDBUF, 64<<10))
	return c
}

// A list of members can be larger than maxBacklog. A client that is closed for it would come back for ever.
func TestLargeListClosesNobody(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	const room = "presence-a"
	info := []byte(pusher.Quote(strings.Repeat("x", 5000)))
	others := h.apps["shop"].Acquire(room)
	others.addSubscribers(1)
	for i := range DefaultMaxMembers - 1 {
		others.addSockets(fmt.Sprint(i), info, 1)
	}
	others.Release()

	c := narrow(t, h, addr)
	c.Send(pusher.SignedSubscribe(c.ID, room, `{"user_id":"ada"}`))
	c.Send(pusher.Subscribe("b", ""))
	eventually(t, "it has both", func() bool { return h.Status().Channels == 2 })
	must(t, publish(h, room, "1"))
	eventually(t, "it is handed out", func() bool { return h.queued.Load() == 0 })

	c.Next()
	c.Expect("the second answer", c.Next(), pusher.Succeeded("b"))
	c.Gets(room, "1")
}

// A client that comes back to several busy channels gets their events on its first socket.
func TestLargeReplaysCloseNobody(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	names, data := strings.Fields("a b c d e f g"), pusher.Quote(strings.Repeat("x", 200_000))
	first, at := connect(t, addr), map[string]pusher.Position{}
	for _, name := range names {
		at[name] = first.Recover(name, pusher.Position{}).Position
	}
	first.Close()
	eventually(t, "it is away", func() bool { return h.Status().Connections == 0 })
	for _, name := range slices.Repeat(names, 4) {
		must(t, publish(h, name, data))
	}

	c := narrow(t, h, addr)
	for _, name := range names {
		c.Send(pusher.Recovering(name, at[name]))
	}
	eventually(t, "all are answered", func() bool { return h.Status().Channels == len(names) || h.Status().Slow > 0 })
	for _, name := range names {
		c.Expect("the answer", c.Next(), pusher.Succeeded(name))
		c.Gets(name, data, data, data, data)
	}
}

// An address of this machine has no limit, but each of its sockets has.
func TestUnreadAnswersAreBounded(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{})
	c, _ := pairedConn(t, h)
	defer c.shard.remove(c)

	for range 20 {
		c.write(appendEvent(nil, "answer", "", strings.Repeat("x", 1<<20)))
		if n := h.Status().Pending; n > DefaultMaxVisitorBytes+2<<20 {
			t.Fatalf("%d bytes are kept for one socket", n)
		}
	}
}
