package mesh

import (
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// BenchmarkThreeNodes publishes on one node, and reads every event from a socket on another. A third of the channels
// have their home on each node. An op is one event on one channel.
func BenchmarkThreeNodes(b *testing.B) {
	const (
		channels = 300
		window   = 1200 // events that may be on their way
	)
	for _, c := range []struct{ width, size int }{{1, 200}, {3, 200}, {100, 3000}} {
		b.Run(fmt.Sprintf("channels=%d/bytes=%d", c.width, c.size), func(b *testing.B) {
			hubs := threeOverTCP(b)
			client := dialOverTCP(b, hubs[1])
			var names [][]byte
			for i := range channels {
				names = append(names, fmt.Append(nil, "user", i))
				client.Join(string(names[i]))
			}
			must(b, client.SetReadDeadline(time.Time{}))

			onTheWay := make(chan struct{}, window)
			go func() { // ended by the hub's Close
				for _, _, err := client.NextReader(); err == nil; _, _, err = client.NextReader() {
					<-onTheWay
				}
			}()

			data := []byte(pusher.Quote(strings.Repeat("x", c.size)))
			m := wshub.Message{App: []byte("shop"), Event: []byte("e"), Data: data}
			before := cpuTime(b)
			b.ResetTimer()
			for n := 0; n < b.N; n += c.width {
				m.Channels = names[n%channels:][:c.width]
				for range c.width {
					onTheWay <- struct{}{}
				}
				must(b, hubs[0].Publish(m))
			}
			eventually(b, "all have arrived", func() bool { return len(onTheWay) == 0 })
			b.ReportMetric(float64(cpuTime(b)-before)/float64(b.N), "cpu-ns/op")
		})
	}
}

func cpuTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

func listen(b *testing.B) net.Listener {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(b, err)
	b.Cleanup(func() { _ = ln.Close() })
	return ln
}

func dialOverTCP(b *testing.B, h *wshub.Hub) *pusher.Client {
	ln := listen(b)
	go func() { _ = h.Serve(ln) }() // ended by the hub's Close
	ws, _, err := websocket.DefaultDialer.Dial("ws://"+ln.Addr().String()+"/app/key?protocol=7", nil)
	must(b, err)
	c := pusher.New(b, ws)
	c.Greeted()
	return c
}

// threeOverTCP returns three hubs that have agreed on their homes.
func threeOverTCP(b *testing.B) (hubs [3]*wshub.Hub) {
	var meshes [3]*Mesh
	for i := range meshes {
		listeners := [3]net.Listener{listen(b), listen(b), listen(b)} // by the node that is dialed
		others := func() map[string]string {
			return map[string]string{fmt.Sprint((i + 1) % 3): "", fmt.Sprint((i + 2) % 3): ""}
		}
		dial := func(node string) (net.Conn, error) {
			to, _ := strconv.Atoi(node)
			near, err := net.Dial("tcp", listeners[to].Addr().String())
			if err != nil {
				return nil, err
			}
			far, err := listeners[to].Accept()
			if err == nil {
				go meshes[to].ServePeer(fmt.Sprint(i), far) // ended by either hub
			}
			return near, err
		}
		meshes[i] = New(Cluster{
			Node: fmt.Sprint(i), Others: others, Lasting: others, Features: allFeatures, Dial: dial,
			ToDisposable: func(net.Conn) bool { return false }, KnowsLeader: func() bool { return true },
		})

		var err error
		hubs[i], err = wshub.New(wshub.Config{Apps: []wshub.App{testApp}, Broker: meshes[i]})
		must(b, err)
		b.Cleanup(hubs[i].Close)
	}

	var joined sync.WaitGroup
	for _, m := range meshes {
		joined.Go(m.Join)
	}
	joined.Wait()
	for _, m := range meshes {
		eventually(b, "the homes are settled", func() bool { v := m.view.Load(); return v.settled && len(v.homes) == 2 })
	}
	return hubs
}
