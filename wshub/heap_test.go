//go:build !race

package wshub

import (
	"errors"
	"fmt"
	"io"
	"net"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/wshub/internal/heaptest"
	"pogod/wshub/internal/pusher"
)

// These tests measure the heap, so they are not parallel.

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

func TestRequestsKeepTheBudget(t *testing.T) {
	const eventsPath = "/apps/shop/events"
	event := func(size int, channels string) string {
		return `{"name":"e","data":"` + strings.Repeat("x", size) + `","channels":` + channels + `}`
	}
	batch := func(n int, event string) string { return `{"batch":[` + strings.Repeat(event+",", n-1) + event + `]}` }

	for _, x := range []struct {
		name, path, body string
		senders, status  int
		mostMiB          int64
	}{
		{"too wide", eventsPath, event(9000, userList("user", 3000)), 4, 413, 16},
		{"wide", eventsPath, event(2000, userList("user", 3000)), 8, 200, 32},
		{"many channels", eventsPath, event(1, userList("nobody", 20_000)), 12, 200, 32},
		{"cache channels", eventsPath, event(1, userList("cache-", 10_000)), 12, 200, 32},
		{"too many channels", eventsPath, event(1, `[`+strings.Repeat(`"a",`, 1<<20)+`"a"]`), 2, 400, 28},
		{"batches", batchPath, batch(100, event(9000, `["nobody"]`)), 24, 200, 28},
		{"batches of wide events", batchPath, batch(500, event(300, userList("user", 100))), 2, 413, 32},
	} {
		t.Run(x.name, func(t *testing.T) {
			h, api := newCaller(t, smallNode)
			listenToUsers(t, api.addr, 3000)
			request := api.request(x.path, x.body)

			heaptest.Check(t, x.mostMiB, x.senders, func() {
				if status := statusOf(api.begin(request)); status != x.status {
					t.Errorf("status %d, want %d", status, x.status)
				}
			})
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

			heaptest.Check(t, x.mostMiB, x.senders, func() {
				if err := h.Publish(m); !errors.Is(err, x.want) {
					t.Errorf("%v, want %v", err, x.want)
				}
			})
			awaitNoClaims(t, h)
		})
	}
}

func TestChannelsKeepNoFramesThatWereWritten(t *testing.T) {
	const channels = 500
	h, addr := newHub(t, smallNode)
	listenToUsers(t, addr, channels)
	data := strings.Repeat("1", 150_000)

	heaptest.Check(t, 32, 1, func() {
		for i := range channels {
			if err := publish(h, fmt.Sprint("user", i), data); err != nil {
				t.Error(err)
			}
		}
		runtime.GC()
	})
}

func TestBodiesThatStallAreNotHeldAtOnce(t *testing.T) {
	h, api := newCaller(t, smallNode)
	request := api.paddedBatch(4 << 20)

	var conns [16]net.Conn
	for i := range conns {
		conns[i] = api.begin(nil)
		must(t, conns[i].SetWriteDeadline(time.Now().Add(slowerBy/2))) // one that must wait times out
	}
	var next atomic.Int32
	heaptest.Check(t, 32, len(conns), func() {
		_, _ = conns[next.Add(1)-1].Write(request[:len(request)-1])
		eventually(t, "the allowance is used", func() bool { return h.bodies.held() > h.bodies.limit })
		runtime.GC()
	})

	for _, conn := range conns {
		must(t, conn.Close())
	}
	awaitNoClaims(t, h)
	if n := h.Status().Messages; n != 0 {
		t.Errorf("%d events of senders that have vanished", n)
	}
}
