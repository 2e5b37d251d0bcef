package mesh

import (
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// padded makes JSON large enough to get a payload.
func padded(data string) string { return data + strings.Repeat(" ", 2<<10) }

func channelNames(prefix string, n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprint(prefix, i))
	}
	return names
}

// getsOnEach expects one event on each channel, in any order.
func getsOnEach(c *pusher.Client, channels []string, data string) {
	c.T.Helper()
	left := map[string]bool{}
	for _, name := range channels {
		left[name] = true
	}
	for len(left) > 0 {
		e := c.Next()
		if e.Event != "e" || e.Data != data || !left[e.Channel] {
			c.T.Fatalf("%s on %s with %.20s", e.Event, e.Channel, e.Data)
		}
		delete(left, e.Channel)
	}
}

func TestWideBroadcastIsPublished(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		online := []string{l.at(0, "user"), l.at(1, "user"), l.at(2, "user")}
		c, kept := l.client(1, online...), l.at(2, "cache-")

		data := pusher.Quote(strings.Repeat("x", 200_000))
		must(t, broadcast(l.hub[0], append(channelNames("user", 20_000), kept), data))
		getsOnEach(c, online, data)

		l.await(2, kept, func(c *channel) bool { frame, _ := c.Cached(); return frame != nil })
		l.client(0, kept).Gets(kept, data)
	})
}

func TestPayloadCrossesEachConnectionOnce(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		const size = 100_000
		l := newLAN(t, wshub.Config{})
		names := channelNames("a", 30)
		clients := []*pusher.Client{l.client(0, names...), l.client(1, names...), l.client(2, names...)}

		data := pusher.Quote(strings.Repeat("x", size))
		must(t, broadcast(l.hub[0], names, data))
		for _, c := range clients {
			getsOnEach(c, names, data)
		}

		for from := range l.written {
			for to := range l.written {
				if n := l.written[from][to].Load(); n >= 2*size {
					t.Errorf("%d bytes went from %d to %d", n, from, to)
				}
			}
		}
	})
}

// Two nodes publish events for one channel and for several, while channels move.
func TestBroadcastsKeepTheirOrderThroughRestarts(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxHistoryEvents: 100_000, MaxHistoryBytes: 16 << 20})
		names := []string{l.at(0, "a"), l.at(1, "a"), l.at(2, "a")}
		clients := []*pusher.Client{l.client(0, names[0]), l.client(0, names[1]), l.client(0, names[2])}

		var publishers sync.WaitGroup
		var sent [2]int
		stop := make(chan struct{})
		for node, h := range l.hub[:2] {
			publishers.Go(func() { // ended by stop
				for n := &sent[node]; clock.Sleep(clock.System(), 4*time.Millisecond, stop); *n++ {
					data := padded(fmt.Sprintf("[%d,%d]", node, *n))
					alone := *n % 4 // 3: none
					err := broadcast(h, append(names[:alone:alone], names[min(alone+1, 3):]...), data)
					if alone < 3 {
						err = errors.Join(err, publish(h, names[alone], data))
					}
					if err != nil {
						t.Error(err)
					}
				}
			})
		}
		l.restart(2)
		l.restart(2)
		close(stop)
		publishers.Wait()

		for _, c := range clients {
			var next [2]int
			for next != sent {
				e := c.Next()
				node := strings.Count(e.Data, "[1,")
				if want := padded(fmt.Sprintf("[%d,%d]", node, next[node])); e.Data != want {
					t.Fatalf("%.20v, want %.20s", e, want)
				}
				next[node]++
			}
		}
	})
}

func TestBatchOfBroadcastsKeepsItsOrder(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		a, b := l.at(1, "a"), l.at(1, "b")
		first, second := l.client(2, a), l.client(2, b)

		l.api(0).expect(200, "{}", "POST", "/apps/shop/batch_events", fmt.Sprintf(`{"batch":[
			{"name":"e","data":"1%[4]s","channels":[%[1]q,%[2]q]}, {"name":"e","data":"2","channel":%[1]q},
			{"name":"e","data":"3%[4]s","channels":[%[1]q,%[2]q],"socket_id":%[3]q},
			{"name":"e","data":"4%[4]s","channels":[%[2]q,%[1]q,%[2]q]}]}`, a, b, second.ID, padded("")))
		first.Gets(a, padded("1"), "2", padded("3"), padded("4"))
		second.Gets(b, padded("1"), padded("4"))
	})
}

func TestPacketWithoutBodyNeedsAPayload(t *testing.T) {
	t.Parallel()
	conn, _ := net.Pipe()
	p := newPeer(New(Cluster{Features: allFeatures}), "other", conn)
	for _, k := range []packet{{verb: sayPublish}, {verb: sayEvent}, {verb: sayPayload, body: []byte("no frame")}} {
		if err := p.resolve(&k); !errors.Is(err, errPacket) {
			t.Errorf("verb %d: %v", k.verb, err)
		}
	}
}
