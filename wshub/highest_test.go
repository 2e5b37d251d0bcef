package wshub

import (
	"bufio"
	"fmt"
	"net"
	"net/netip"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// The hub's memory under the highest limits, which pogod:install writes for an application of Reverb.

func TestAnswersAreBoundedBetweenTicks(t *testing.T) {
	t.Parallel()
	const budget = 4 << 20
	h, addr := newHub(t, Config{MaxVisitorBytes: 1 << 40, MaxPendingBytes: budget, Clock: clock.NewFake(time.Now())})
	must(t, publish(h, "cache-a", pusher.Quote(strings.Repeat("x", 200_000))))

	c := connect(t, addr) // it reads no more
	for range 300 {
		c.Send(pusher.Subscribe("cache-a", ""))
		c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"cache-a"}}`)
	}
	eventually(t, "it is closed, or too much waits", func() bool {
		s := h.Status()
		return s.Slow > 0 || s.Pending > 3*budget
	})
	if s := h.Status(); s.Pending > 3*budget {
		t.Errorf("%d bytes wait", s.Pending)
	}
}

// It measures the heap, so it is not parallel.
func TestLargeRequestsAreNotHeldAtOnce(t *testing.T) {
	const requests, size = 8, 8 << 20
	_, api := newCaller(t, Config{MaxBatchEvents: 10_000})
	const path = "/apps/shop/batch_events"
	body := batchOf(1, 1) + strings.Repeat(" ", size)
	request := fmt.Appendf(nil, "POST %s?%s HTTP/1.1\r\nHost: hub\r\nContent-Length: %d\r\n\r\n%s",
		path, api.query("POST", path, body), len(body), body)
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}

	before := heap()
	var conns []net.Conn
	var writers sync.WaitGroup
	for range requests {
		conn, err := net.Dial("tcp", api.addr)
		must(t, err)
		conns = append(conns, conn)
		must(t, conn.SetWriteDeadline(time.Now().Add(time.Second)))
		writers.Go(func() { _, _ = conn.Write(request[:len(request)-1]) }) // one that must wait times out
	}
	writers.Wait()
	if held := heap() - before; held > requests*size/2 {
		t.Errorf("%d requests hold %d MiB", requests, held>>20)
	}
	runtime.KeepAlive(request)

	api.expect(200, "{}", "POST", path, batchOf(1, 1)) // a small one does not wait
	for _, conn := range conns {
		must(t, conn.Close())
	}
	api.expect(200, "{}", "POST", path, body)
}

// It counts allocations, so it is not parallel.
func TestLongBatchIsRefusedBeforeItIsDecoded(t *testing.T) {
	_, api := newCaller(t, Config{MaxBatchEvents: 10_000})
	body := `{"batch":[` + strings.Repeat("{},", 500_000) + `{}]}`

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	api.expect(400, "1 to 10000 events", "POST", "/apps/shop/batch_events", body)
	runtime.ReadMemStats(&after)
	if used := after.TotalAlloc - before.TotalAlloc; used > 20*uint64(len(body)) {
		t.Errorf("a body of %d bytes took %d MiB", len(body), used>>20)
	}
}

func TestLargeRequestKeepsItsTimeWhileItWaits(t *testing.T) {
	t.Parallel()
	h, api := newCaller(t, Config{MaxHTTPEventBytes: 1 << 20})
	const path = "/apps/shop/batch_events"
	body := batchOf(1, 1) + strings.Repeat(" ", 2<<20)
	request := fmt.Appendf(nil, "POST %s?%s HTTP/1.1\r\nHost: hub\r\nContent-Length: %d\r\n\r\n%s",
		path, api.query("POST", path, body), len(body), body)

	var running sync.WaitGroup
	defer running.Wait()
	client, server := net.Pipe()
	defer func() { _ = client.Close() }()
	running.Go(func() { _ = h.ServeConn(server, nil, netip.MustParseAddr("127.0.0.1")) })

	const begin = 3 * maxUnsigned // the hub reads so much before it waits
	h.largeRequest.Lock()
	_, err := client.Write(request[:begin])
	_ = server.SetReadDeadline(time.Unix(1, 0)) // as if the request before it had stalled
	h.largeRequest.Unlock()
	must(t, err)

	running.Go(func() { _, _ = client.Write(request[begin:]) }) // a failure shows in the answer
	if status, err := bufio.NewReader(client).ReadString('\n'); !strings.Contains(status, " 200 ") {
		t.Errorf("%q, %v", status, err)
	}
}
