package wshub

import (
	"fmt"
	"hash/fnv"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// hashOfNext reads n messages and returns their hash.
func hashOfNext(c *pusher.Client, n int) uint64 {
	sum := fnv.New64()
	for range n {
		_ = c.SetReadDeadline(time.Now().Add(pusher.Patience))
		_, text, err := c.ReadMessage()
		if err != nil {
			c.T.Error(err)
			return 0
		}
		_, _ = sum.Write(text)
	}
	return sum.Sum64()
}

// Several publishers at once, and sockets that subscribe meanwhile: all see one order.
func TestOneOrder(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{Ping: time.Hour}) // these clients answer nothing
	const publishers, subscribers, events = 4, 50, 100_000
	all := make([]*pusher.Client, subscribers)
	for i := range all {
		all[i] = connect(t, addr)
		all[i].Join("a")
	}

	var group sync.WaitGroup
	sums := make([]uint64, len(all))
	for i, c := range all {
		group.Go(func() { sums[i] = hashOfNext(c, events) })
	}

	// Who comes in the middle sees a part of the same order, without a gap.
	late := connect(t, addr)
	var seen []string
	group.Go(func() {
		late.Join("a")
		for e := late.Next(); e.Event != "end"; e = late.Next() {
			seen = append(seen, e.Data)
		}
	})

	first := connect(t, addr)
	first.Join("a")
	var order []string
	group.Go(func() {
		for e := first.Next(); e.Event != "end"; e = first.Next() {
			order = append(order, e.Data)
		}
	})

	var publishing sync.WaitGroup
	for p := range publishers {
		publishing.Go(func() {
			for i := range events / publishers {
				for h.Status().Pending > maxBacklog/4 { // nobody is to be too slow
					time.Sleep(time.Millisecond)
				}
				must(t, publish(h, "a", fmt.Sprint(p*events+i)))
			}
		})
	}
	publishing.Wait()
	must(t, h.Publish(Message{
		App: []byte("shop"), Channels: [][]byte{[]byte("a")}, Event: []byte("end"), Data: []byte("0"),
	}))
	group.Wait()
	if t.Failed() {
		return
	}
	for i, sum := range sums {
		if sum != sums[0] {
			t.Fatalf("subscriber %d saw another order than the first", i)
		}
	}
	if len(order) != events {
		t.Errorf("%d events", len(order))
	}
	if tail := order[len(order)-len(seen):]; strings.Join(tail, " ") != strings.Join(seen, " ") {
		t.Error("who came in the middle saw another order")
	}
}

// Sockets that do not read refer to the same bytes, and when these are too many those that are
// furthest behind are closed: events go on, within the budget.
func TestBudget(t *testing.T) {
	t.Parallel()
	const budget, deaf = 16 << 20, 100
	h, addr := newHub(t, Config{MaxPendingBytes: budget, Clock: clock.NewFake(time.Now())}) // nobody times out
	for i := range deaf {
		c := connect(t, addr)
		c.Join("a", fmt.Sprint("own", i%50))
	}
	quick := connect(t, addr)
	quick.Join("a")
	data := `"` + strings.Repeat("x", 100_000) + `"`
	for behind := 0; behind < deaf; {
		must(t, publish(h, "a", data))
		if e := quick.Next(); e.Data != data {
			t.Fatalf("%.100v", e)
		}
		behind = 0
		for _, c := range h.allConns() {
			c.mu.Lock()
			if c.backlogSize() > 0 {
				behind++
			}
			c.mu.Unlock()
		}
	}
	if n := h.Status().Pending; n > 12<<20 || h.Status().Slow > 0 {
		t.Errorf("%d bytes wait for %d sockets, of which %d were closed: they are not shared", n, deaf, h.Status().Slow)
	}
	for i := range 50 * 9 { // what only two of them each wait for
		must(t, publish(h, fmt.Sprint("own", i%50), data))
		eventually(t, "it is written", func() bool { return h.queued.Load() == 0 })
		if n := h.Status().Pending; n > budget+2*int64(len(data))+1000 {
			t.Fatalf("%d bytes wait", n)
		}
	}
	if h.Status().Slow == 0 {
		t.Error("nobody was closed")
	}
	must(t, publish(h, "a", "1"))
	quick.Expect("who reads", quick.Next(), pusher.EventOf("e", "a", "1"))
	h.Close()
	if n := h.Status().Pending; n != 0 {
		t.Errorf("%d bytes are left", n)
	}
}

// What asks a client for a sign of life counts from when it left: a client with much to read is
// not closed for an answer that it could not give.
func TestAskedBehindABacklog(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy, Ping: 40 * time.Second})
	c := connect(t, addr)
	c.Join("a")
	must(t, c.NetConn().(*net.TCPConn).SetReadBuffer(64<<10)) // so that little is on its way
	for _, one := range h.allConns() {
		must(t, unix.SetsockoptInt(one.fd, unix.SOL_SOCKET, unix.SO_SNDBUF, 64<<10))
	}
	behind := func() (n int) {
		for _, c := range h.allConns() {
			c.mu.Lock()
			n += c.backlogSize()
			c.mu.Unlock()
		}
		return n
	}
	sent, read := 0, 0
	// Two minutes on a busy channel: it reads, but never all.
	for range 120 {
		for behind() < 1_000_000 { // more than the kernel takes at once
			must(t, publish(h, "a", `"`+strings.Repeat("x", 50_000)+`"`))
			eventually(t, "it is written", func() bool { return h.queued.Load() == 0 })
			sent++
		}
		for before := behind(); behind() == before; read++ {
			if e := c.Next(); e.Event != "e" {
				t.Fatalf("%.100v", e)
			}
		}
		spy.Advance(time.Second)
	}
	if behind() == 0 {
		t.Fatal("it was not behind at the end")
	}
	for ; read < sent; read++ {
		if e := c.Next(); e.Event != "e" {
			t.Fatalf("%.100v", e)
		}
	}
	eventually(t, "nothing waits", func() bool { return behind() == 0 })
	spy.Advance(time.Second)
	c.Expect("and now it is asked", c.Next(), pusher.Event{Event: "pusher:ping", Data: "{}"})
	c.Send(`{"event":"pusher:pong"}`)
	c.Expect("it is there", c.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

// One address has so many sockets, subscriptions and bytes; proxies that are trusted say which.
func TestVisitors(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	h, addr := newHub(t, Config{
		Log: slog.New(slog.NewTextHandler(&log, nil)), MaxVisitorConnections: 2, MaxVisitorSubscriptions: 3,
		MaxVisitorBytes: 1000, TrustedProxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")},
	})
	from := func(address string) *pusher.Client {
		t.Helper()
		return dial(t, addr, "/app/key?protocol=7", http.Header{"X-Forwarded-For": {"1.2.3.4, " + address}})
	}
	a, b := from("[2001:db8::1]:4711"), from("2001:db8::2") // of one customer
	for _, c := range []*pusher.Client{a, b} {
		if e := c.Next(); e.Event != "pusher:connection_established" {
			t.Errorf("%+v", e)
		}
	}
	for range 2 {
		if code := from("2001:db8::3").Closed(); code != 4100 {
			t.Error(code)
		}
	}
	other := from("192.0.2.1:80")
	other.Next()
	a.Join("1", "2")
	b.Join("1")
	if e := b.Ask(pusher.Subscribe("2", "")); e.Event != "pusher:subscription_error" ||
		!strings.Contains(e.Data, `"status":429`) {
		t.Errorf("%+v", e)
	}
	other.Join("2")
	a.Send(`{"event":"pusher:unsubscribe","data":{"channel":"1"}}`)
	a.Ask(`{"event":"pusher:ping"}`)
	b.Join("2")
	// A message in pieces that never ends.
	_, err := other.NetConn().Write(masked(0x01, strings.Repeat("x", 1001)))
	must(t, err)
	if code := other.Closed(); code != 4100 {
		t.Error(code)
	}
	for _, c := range []*pusher.Client{a, b, other} {
		c.Close()
	}
	eventually(t, "all are gone", func() bool {
		h.visitors.mu.Lock()
		defer h.visitors.mu.Unlock()
		return h.Status().Connections == 0 && len(h.visitors.by) == 0
	})
	if n := h.Status().Pending; n != 0 {
		t.Errorf("%d bytes are left", n)
	}
	h.Close()
	if text := log.String(); strings.Count(text, "trusted_proxies") != 1 || !strings.Contains(text, "2001:db8::3") {
		t.Errorf("the log says %q", text)
	}
	if got := strings.Join(reachedNames(h), " "); got != "visitor_connections visitor_subscriptions visitor_bytes" {
		t.Errorf("these limits were reached: %s", got)
	}
}
