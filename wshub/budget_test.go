package wshub

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pogod/wshub/internal/pusher"
)

// smallNode has the budget of a node with 256 MiB.
var smallNode = Config{MaxPendingBytes: 15 << 20}

const batchPath = "/apps/shop/batch_events"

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

// paddedBatch returns a request with one event for the channel c0, and size bytes of spaces.
func (c *caller) paddedBatch(size int) []byte {
	return c.request(batchPath, batchOf(1, 1)+strings.Repeat(" ", size))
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
	for _, body := range []string{
		batchOf(1, 10_000), batchOf(1, 1) + strings.Repeat(" ", 2<<20),
		strings.Replace(batchOf(1, 1500), `"data"`, `"info":"occupied","data"`, 1), // only its answer is large
	} {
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
