package wshub

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"pogod/wshub/internal/pusher"
)

// The tests that measure the heap are not parallel.

// smallNode has the budget of a node with 256 MiB.
var smallNode = Config{MaxPendingBytes: 15 << 20}

const eventsPath, batchPath = "/apps/shop/events", "/apps/shop/batch_events"

// heapGrowth returns the most bytes by which the heap was larger while f ran. It counts what collections find in use.
func heapGrowth(f func()) (most int64) {
	defer debug.SetGCPercent(debug.SetGCPercent(10))
	live := func() int64 {
		sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(sample)
		return int64(sample[0].Value.Uint64())
	}
	runtime.GC()
	runtime.GC() // the second empties the pools
	before := live()

	done := make(chan struct{})
	go func() { defer close(done); f() }() // ends with f
	for ticks := time.Tick(time.Millisecond); ; {
		select {
		case <-ticks:
			most = max(most, live()-before)
		case <-done:
			runtime.KeepAlive(f) // what it sends was there before
			return most
		}
	}
}

func checkGrowth(t *testing.T, grown, mostMiB int64) {
	t.Helper()
	if t.Logf("the heap grew by %d MiB", grown>>20); grown > mostMiB<<20 {
		t.Errorf("that is over %d MiB", mostMiB)
	}
}

// held returns the bytes that all claims have.
func (a *allowance) held() int64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.beyond != nil {
		return a.used + a.beyond.counted
	}
	return a.used
}

func awaitNoClaims(t *testing.T, h *Hub) {
	t.Helper()
	eventually(t, "all claims are freed", func() bool { return h.bodies.held() == 0 && h.work.held() == 0 })
}

func atOnce(n int, f func()) {
	var all sync.WaitGroup
	for range n {
		all.Go(f)
	}
	all.Wait()
}

// userList returns the JSON of n channels' names.
func userList(prefix string, n int) string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf(`"%s%d"`, prefix, i)
	}
	return "[" + strings.Join(names, ",") + "]"
}

// listenToUsers subscribes to the channels of userList, with sockets that read all that they get.
func listenToUsers(t *testing.T, addr string, n int) {
	var readers sync.WaitGroup
	t.Cleanup(readers.Wait)
	for from := 0; from < n; from += 100 {
		c := connect(t, addr)
		for i := from; i < from+100; i++ {
			c.Send(pusher.Subscribe(fmt.Sprint("user", i), ""))
		}
		for range 100 {
			c.Next()
		}
		must(t, c.SetReadDeadline(time.Time{}))
		readers.Go(func() { _, _ = io.Copy(io.Discard, c.NetConn()) }) // ended by the client's cleanup
	}
}

// request returns the bytes of a signed request.
func (c *caller) request(path, body string) []byte {
	return fmt.Appendf(nil, "POST %s?%s HTTP/1.1\r\nHost: hub\r\nContent-Length: %d\r\n\r\n%s",
		path, c.query("POST", path, body), len(body), body)
}

// begin sends bytes on a new connection.
func (c *caller) begin(b []byte) net.Conn {
	conn, err := net.Dial("tcp", c.addr)
	must(c.t, err)
	c.t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(pusher.Patience))
	_, _ = conn.Write(b) // a failure shows in the answer
	return conn
}

func statusOf(conn net.Conn) (status int) {
	line, _ := bufio.NewReader(conn).ReadString('\n')
	_, _ = fmt.Sscanf(line, "HTTP/1.1 %d", &status) // 0 is no status
	return status
}

func TestRequestsKeepTheBudget(t *testing.T) {
	event := func(size int, channels, more string) string {
		return `{"name":"e","data":"` + strings.Repeat("x", size) + `","channels":` + channels + more + `}`
	}
	batch := func(n int, event string) string { return `{"batch":[` + strings.Repeat(event+",", n-1) + event + `]}` }

	for _, x := range []struct {
		name, path, body string
		senders, status  int
		mostMiB          int64
	}{
		{"too wide", eventsPath, event(9000, userList("user", 3000), ""), 4, 413, 8},
		{"wide", eventsPath, event(2000, userList("user", 3000), ""), 8, 200, 32},
		{"many channels", eventsPath, event(1, userList("nobody", 50_000), ""), 12, 200, 40},
		{"cache channels", eventsPath, event(1, userList("cache-", 15_000), ""), 12, 200, 40},
		{"with info", eventsPath, event(1, userList("nobody", 15_000), `,"info":"occupied"`), 12, 200, 40},
		{"too many channels", eventsPath, event(1, `[`+strings.Repeat(`"a",`, 1<<20)+`"a"]`, ""), 2, 400, 24},
		{"batches", batchPath, batch(100, event(9000, `["nobody"]`, "")), 32, 200, 32},
		{"batches of wide events", batchPath, batch(1000, event(300, userList("user", 100), "")), 4, 413, 56},
	} {
		t.Run(x.name, func(t *testing.T) {
			h, api := newCaller(t, smallNode)
			listenToUsers(t, api.addr, 3000)
			request := api.request(x.path, x.body)

			grown := heapGrowth(func() {
				atOnce(x.senders, func() {
					if status := statusOf(api.begin(request)); status != x.status {
						t.Errorf("status %d, want %d", status, x.status)
					}
				})
			})
			checkGrowth(t, grown, x.mostMiB)
			awaitNoClaims(t, h)
		})
	}
}

func TestPublishKeepsTheBudget(t *testing.T) {
	for _, x := range []struct {
		name, list    string
		size, senders int
		want          error
		mostMiB       int64
	}{
		{"too wide", userList("user", 3000), 100_000, 4, ErrTooWide, 8},
		{"wide", userList("user", 3000), 2000, 8, nil, 32},
		{"many channels", userList("nobody", 30_000), 1, 12, nil, 24},
	} {
		t.Run(x.name, func(t *testing.T) {
			h, addr := newHub(t, smallNode)
			listenToUsers(t, addr, 3000)
			m := Message{App: []byte("shop"), List: []byte(x.list), Data: []byte(strings.Repeat("1", x.size))}

			grown := heapGrowth(func() {
				atOnce(x.senders, func() {
					if err := h.Publish(m); !errors.Is(err, x.want) {
						t.Errorf("%v, want %v", err, x.want)
					}
				})
			})
			checkGrowth(t, grown, x.mostMiB)
			awaitNoClaims(t, h)
		})
	}
}

// paddedBatch returns a request with one event for the channel c0, and size bytes of spaces.
func (c *caller) paddedBatch(size int) []byte {
	return c.request(batchPath, batchOf(1, 1)+strings.Repeat(" ", size))
}

func TestBodiesThatStallAreNotHeldAtOnce(t *testing.T) {
	h, api := newCaller(t, smallNode)
	request := api.paddedBatch(4 << 20)

	var conns [16]net.Conn
	for i := range conns {
		conns[i] = api.begin(nil)
		must(t, conns[i].SetWriteDeadline(time.Now().Add(slowerBy/2))) // one that must wait times out
	}
	checkGrowth(t, heapGrowth(func() {
		var next atomic.Int32
		atOnce(len(conns), func() { _, _ = conns[next.Add(1)-1].Write(request[:len(request)-1]) })
		eventually(t, "the allowance is used", func() bool { return h.bodies.held() > h.bodies.limit })
		runtime.GC()
	}), 24)

	for _, conn := range conns {
		must(t, conn.Close())
	}
	awaitNoClaims(t, h)
	if n := h.Status().Messages; n != 0 {
		t.Errorf("%d events of senders that have vanished", n)
	}
}

func TestSlowSendersHoldUpNoOther(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, smallNode)
	request := api.paddedBatch(8 << 20)

	const begun = 100_000
	slow := []net.Conn{api.begin(request[:begun]), api.begin(request[:begun]), api.begin(request[:begun])}
	eventually(t, "they have begun", func() bool { return h.bodies.held() >= 3*begun })
	if status := statusOf(api.begin(request)); status != 200 {
		t.Errorf("the quick one: %d", status)
	}

	for _, conn := range slow {
		_, err := conn.Write(request[begun:])
		if status := statusOf(conn); status != 200 {
			t.Errorf("a slow one: %d, %v", status, err)
		}
	}
}

func TestSenderThatStallsLosesItsPlace(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, Config{MaxPendingBytes: 1 << 20})
	request := api.paddedBatch(1 << 20)

	stalled := api.begin(request[:len(request)-1])
	eventually(t, "it holds its bytes", func() bool { return h.bodies.held() > 1<<20 })
	if status := statusOf(api.begin(request)); status != 200 {
		t.Errorf("the quick one: %d", status)
	}

	_, err := stalled.Write(request[len(request)-1:])
	must(t, err)
	answer, err := io.ReadAll(stalled)
	if text := string(answer); !strings.Contains(text, " 503 ") || !strings.Contains(text, "arrived slowly") {
		t.Errorf("%q, %v", answer, err)
	}
	if n := h.Status().Messages; n != 1 {
		t.Errorf("%d events", n)
	}
	awaitNoClaims(t, h)
}

func TestChunkedBodies(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, smallNode)
	for size, want := range map[int]int{100: 200, 1 << 20: 200, leastMaxBody: 200, leastMaxBody + 1: 413} {
		body := batchOf(1, 1) + strings.Repeat(" ", size-len(batchOf(1, 1)))
		request := fmt.Appendf(nil, "POST %s?%s HTTP/1.1\r\nHost: hub\r\nTransfer-Encoding: chunked\r\n\r\n"+
			"%x\r\n%s\r\n0\r\n\r\n", batchPath, api.query("POST", batchPath, body), size, body)
		if status := statusOf(api.begin(request)); status != want {
			t.Errorf("%d bytes: %d", size, status)
		}
	}
	awaitNoClaims(t, h)
}

func TestWithoutMemoryOnlyLargePublishesAreRefused(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, Config{HasMemory: func(int64) bool { return false }})
	c := connect(t, api.addr)
	c.Join("c0")

	var large sync.WaitGroup
	for _, body := range []string{batchOf(1, 10_000), batchOf(1, 1) + strings.Repeat(" ", 2<<20)} {
		large.Go(func() { api.expect(503, "memory is used up", "POST", batchPath, body) })
	}
	large.Wait()

	must(t, publish(h, "c0", "2"))
	c.Gets("c0", "2")
	if got := reachedNames(h); !slices.Equal(got, []string{"memory"}) {
		t.Error(got)
	}
	awaitNoClaims(t, h)
}

func TestPublishWaitsForTheShards(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, smallNode)
	c := connect(t, addr)
	c.Join("cache-a")
	c.Next()
	channel := h.apps["shop"].find([]byte("cache-a"))

	h.count(channel.on.Load(), int(smallNode.MaxPendingBytes/2))
	published := make(chan error)
	go func() { published <- publish(h, "cache-a", strings.Repeat("1", uncounted)) }() // ended by its patience
	eventually(t, "it has begun", func() bool { return h.work.held() > 0 })
	c.Expect("nothing yet", c.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})

	h.count(channel.on.Load(), -int(smallNode.MaxPendingBytes/2))
	must(t, <-published)
	c.Gets("cache-a", strings.Repeat("1", uncounted))
	eventually(t, "nothing is queued", func() bool { return h.queued.Load() == 0 })
}

func TestClaimWaitsForItsPatience(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a := newAllowance(&Config{MaxPendingBytes: 2 << 20})
		within, beyond, late := claim{of: a}, claim{of: a}, claim{of: a}
		must(t, errors.Join(within.take(1<<20, 0), beyond.take(5<<20, 0)))

		began := time.Now()
		if err := late.take(1<<20, 0); !errors.Is(err, errBusy) || time.Since(began) != patience {
			t.Errorf("%v after %v", err, time.Since(began))
		}

		late = claim{of: a}
		time.AfterFunc(time.Second, within.free)
		must(t, late.take(1<<20, 0))
	})
}

// Most frames of this batch are made only when they are delivered.
func TestLongBatchArrivesWhole(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, Config{})
	a, b := connect(t, api.addr), connect(t, api.addr)
	a.Join("a")
	b.Join("long-name")

	var events, data []string
	for i := range 300 {
		data = append(data, fmt.Sprint(i, strings.Repeat(`"é`, i)))
		events = append(events, `{"name":"e","channels":["nobody","a","long-name"],"data":`+pusher.Quote(data[i])+`}`)
	}
	api.expect(200, "{}", "POST", batchPath, `{"batch":[`+strings.Join(events, ",")+`]}`)
	a.Gets("a", data...)
	b.Gets("long-name", data...)
	eventually(t, "nothing is queued", func() bool { return h.queued.Load() == 0 })
}

func TestSmallFramesKeepNoLargeBuffers(t *testing.T) {
	s := &shard{rosters: map[*Channel]*roster{}}
	for range 1000 {
		batches.Put(&batch{frames: make([]byte, 0, maxBatch)})
		c := new(Channel)
		s.rosters[c] = new(roster)
		s.put(c, 1, []byte("frame"), exception{})
	}

	kept := 0
	for _, r := range s.rosters {
		kept += cap(r.batches[0].frames)
	}
	if kept > (fewChannels+1)*maxBatch {
		t.Errorf("%d KiB", kept>>10)
	}
}

func TestCountItems(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int{
		``: 0, `"\`: 0, `]}`: 0,
		`["a","b,[\",","data",["c"]]`:                                     5,
		`{"name":"e","data":"[1,2]","channels":["a","b"]}`:                2,
		`{"data":{"a":[1,[2]],"b":"]"},"channels":["a"],"channels":[1]}`:  2,
		`{"batch":[{"data":[1,2],"channel":"a"},{"channels":["a","b"]}]}`: 4,
	} {
		if got := countItems([]byte(text)); got != want {
			t.Errorf("%s: %d, want %d", text, got, want)
		}
	}
}
