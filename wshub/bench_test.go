package wshub

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/wshub/internal/pusher"
)

// The clients of the benchmarks are a process of their own, this test binary started once
// more: that theirs and the hub's work are not one figure.
const benchClients = "POGOD_BENCH_CLIENTS"

func init() {
	if spec := os.Getenv(benchClients); spec != "" {
		runClients(spec)
		os.Exit(0)
	}
}

// runClients opens sockets, subscribes each, and parses every frame that comes. It prints a
// line when all have subscribed, and one with the latencies whenever every socket has got as
// many events as standard input says.
func runClients(spec string) {
	var addr string
	var n int
	var kind string // as startClients says
	if _, err := fmt.Sscan(spec, &addr, &n, &kind); err != nil {
		panic(err)
	}
	if kind == deaf {
		runDeaf(addr, n)
		return
	}

	var got, want atomic.Int64
	done := make(chan struct{}, 1)
	var mu sync.Mutex // guards took
	var took []time.Duration
	for i := range n {
		c, r := handshake(addr, kind)
		greeting := string(readPayload(r))
		subscribeAs(c, kind, greeting, i)
		readPayload(r)

		go func() { // ended by the process
			for {
				message := readPayload(r)
				_, at, ok := bytes.Cut(message, []byte(`"{\"at\":`))
				if !ok {
					panic(fmt.Sprintf("another message came: %.200q", message))
				}
				var ns int64
				for _, c := range at {
					if c < '0' || c > '9' {
						break
					}
					ns = 10*ns + int64(c-'0')
				}
				if ns != 0 { // a sample
					mu.Lock()
					took = append(took, time.Duration(time.Now().UnixNano()-ns))
					mu.Unlock()
				}
				if got.Add(1) == want.Load() {
					done <- struct{}{}
				}
			}
		}()
	}

	fmt.Println("ready")
	for in := bufio.NewReader(os.Stdin); ; {
		var events int64
		if _, err := fmt.Fscan(in, &events); err != nil {
			return
		}
		mu.Lock()
		took = nil
		mu.Unlock()
		want.Add(events * int64(n))
		fmt.Println("go")
		<-done
		mu.Lock()
		slices.Sort(took)
		var p50, p99 time.Duration
		if len(took) > 0 {
			p50, p99 = took[len(took)/2], took[len(took)*99/100]
		}
		mu.Unlock()
		fmt.Println("done", p50.Microseconds(), p99.Microseconds())
	}
}

// subscribeAs sends the subscription of client i of this kind.
func subscribeAs(c io.Writer, kind, greeting string, i int) {
	channel, auth, data := "bench", "", ""
	switch kind {
	case own, secured:
		channel = fmt.Sprint("bench", i)
	case members:
		_, id, _ := strings.Cut(greeting, `socket_id\":\"`)
		id, _, _ = strings.Cut(id, `\"`)
		channel, data = fmt.Sprint("presence-bench", i),
			fmt.Sprintf(`{"user_id":"%d","user_info":{"name":"somebody"}}`, i)
		auth = testApp.sign(id + ":" + channel + ":" + data)
	}
	if _, err := c.Write(masked(0x81, `{"event":"pusher:subscribe","data":{"channel":"`+
		channel+`","auth":"`+auth+`","channel_data":`+pusher.Quote(data)+`}}`)); err != nil {
		panic(err)
	}
}

// readPayload reads a frame and returns the beginning of its payload.
func readPayload(r *bufio.Reader) []byte {
	var head [4]byte
	if _, err := io.ReadFull(r, head[:2]); err != nil {
		panic(err)
	}
	size := int(head[1])
	if size == 126 {
		if _, err := io.ReadFull(r, head[2:]); err != nil {
			panic(err)
		}
		size = int(binary.BigEndian.Uint16(head[2:]))
	}
	b := make([]byte, min(size, 512)) // the rest is padding, which would keep the collector busy
	if _, err := io.ReadFull(r, b); err != nil {
		panic(err)
	}
	if _, err := r.Discard(size - len(b)); err != nil {
		panic(err)
	}
	return b
}

// handshake opens a socket, and returns what comes behind the handshake.
func handshake(addr, kind string) (net.Conn, *bufio.Reader) {
	var dialer net.Dialer
	if kind == deaf {
		dialer.Control = asOnANetwork
	}
	c, err := dialer.Dial("tcp", addr)
	if kind == secured {
		c = tls.Client(c, &tls.Config{InsecureSkipVerify: true})
	}
	if err != nil {
		panic(err)
	}
	r := bufio.NewReaderSize(c, 4096)
	_, err = c.Write([]byte("GET /app/key?protocol=7 HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: " +
		"websocket\r\nSec-WebSocket-Version: 13\r\n" +
		"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"))
	if err != nil {
		panic(err)
	}
	for {
		line, err := r.ReadString('\n')
		if err != nil {
			panic(err)
		}
		if line == "\r\n" {
			return c, r
		}
	}
}

// asOnANetwork gives a socket the segments of Ethernet and a small window. With the segments of
// loopback the kernel takes megabytes for a client that does not read, and the hub sees nothing of it.
func asOnANetwork(_, _ string, raw syscall.RawConn) error {
	return raw.Control(func(fd uintptr) {
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_MAXSEG, 1400) // the test sees if nothing waits
		_ = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RCVBUF, 4096)
	})
}

// runDeaf opens sockets that subscribe and read nothing more. They come back when the hub has
// closed them.
func runDeaf(addr string, n int) {
	var opened sync.WaitGroup
	opened.Add(n)
	for i := range n {
		go func() { // ended by the process
			for first := true; ; first = false {
				c, _ := handshake(addr, deaf)
				if _, err := c.Write(masked(0x81, pusher.Subscribe("bench", ""))); err != nil {
					return // the hub has ended
				}
				if first {
					opened.Done()
				}
				for err := error(nil); err == nil; _, err = c.Write(masked(0x8a, "")) { // a pong, until it is refused
					time.Sleep(time.Second + time.Duration(i%100)*10*time.Millisecond)
				}
				_ = c.Close()
			}
		}()
	}
	opened.Wait()
	fmt.Println("ready")
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// What the clients do: all have one channel, each has its own, each is on a presence channel of its
// own, all have one and do not read, or each has its own over TLS.
const (
	together = "together"
	own      = "own"
	members  = "members"
	deaf     = "deaf"
	secured  = "secured"
)

// clients are the sockets of a benchmark.
type clients struct {
	in  io.WriteCloser
	out *bufio.Reader
}

func startClients(b testing.TB, addr string, n int, kind string) *clients {
	b.Helper()
	exe, err := os.Executable()
	must(b, err)
	cmd := exec.Command(exe)
	cmd.Env = append(os.Environ(), fmt.Sprintf("%s=%s %d %v", benchClients, addr, n, kind))
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	in, err := cmd.StdinPipe()
	must(b, err)
	out, err := cmd.StdoutPipe()
	must(b, err)
	must(b, cmd.Start())
	b.Cleanup(func() {
		in.Close()
		_ = cmd.Wait()
	})
	c := &clients{in, bufio.NewReader(out)}
	c.expect(b, "ready")
	return c
}

func (c *clients) expect(b testing.TB, what string) (line string) {
	b.Helper()
	line, err := c.out.ReadString('\n')
	if err != nil || !strings.HasPrefix(line, what) {
		b.Fatal(line, err)
	}
	return line
}

// cpu is the processor time of this process.
func cpu(b *testing.B) time.Duration {
	b.Helper()
	var r unix.Rusage
	must(b, unix.Getrusage(unix.RUSAGE_SELF, &r))
	return time.Duration(r.Utime.Nano() + r.Stime.Nano())
}

// BenchmarkFanOut publishes events with 200 bytes of data to sockets of another process,
// which parses all of them: in a burst, as fast as the hub takes them, or at a pace. An
// operation is one event; a burst of over some thousand is more than clients may lag behind.
func BenchmarkFanOut(b *testing.B) {
	for _, x := range []struct {
		sockets int
		pace    time.Duration // between events; 0: a burst
	}{{1000, 0}, {5000, 0}, {1000, 100 * time.Millisecond}, {5000, 500 * time.Millisecond}} {
		how := "burst"
		if x.pace > 0 {
			how = "paced"
		}
		b.Run(fmt.Sprintf("sockets=%d/%s", x.sockets, how), func(b *testing.B) {
			h, addr := newHub(b, Config{})
			c := startClients(b, addr, x.sockets, together)
			fmt.Fprintln(c.in, b.N)
			c.expect(b, "go")
			cpu0 := cpu(b)
			b.ResetTimer()
			begin := time.Now()
			for i := range b.N {
				if x.pace > 0 {
					time.Sleep(time.Until(begin.Add(time.Duration(i) * x.pace)))
				}
				at := int64(0) // no sample of a burst: it would be the time to its end
				if x.pace > 0 {
					at = time.Now().UnixNano()
				}
				data := fmt.Sprintf(`{"at":%d,"pad":"`, at)
				data += strings.Repeat("x", 200-2-len(data)) + `"}`
				for publish(h, "bench", data) != nil { // full
					runtime.Gosched()
				}
			}
			var p50, p99 float64
			line := c.expect(b, "done")
			if _, err := fmt.Sscanf(line, "done %f %f", &p50, &p99); err != nil {
				b.Fatal(line, err)
			}
			elapsed, used := time.Since(begin), cpu(b)-cpu0
			deliveries := float64(b.N * x.sockets)
			b.ReportMetric(deliveries/elapsed.Seconds(), "deliveries/s")
			b.ReportMetric(float64(used.Nanoseconds())/deliveries, "hub-cpu-ns/delivery")
			if x.pace > 0 {
				b.ReportMetric(p50, "p50-us")
				b.ReportMetric(p99, "p99-us")
			} else {
				b.ReportMetric(elapsed.Seconds()*1000, "last-ms")
			}
			if h.Status().Slow > 0 {
				b.Fatalf("%d sockets were too slow", h.Status().Slow)
			}
		})
	}
}

// BenchmarkPublish is Publish alone: without a subscriber, and with one socket that reads.
func BenchmarkPublish(b *testing.B) {
	data := []byte(`{"pad":"` + strings.Repeat("x", 200-10) + `"}`)
	for _, sockets := range []int{0, 1} {
		b.Run(fmt.Sprintf("sockets=%d", sockets), func(b *testing.B) {
			h, addr := newHub(b, Config{})
			if sockets > 0 {
				c := connect(b, addr)
				c.Join("bench")
				_ = c.SetReadDeadline(time.Time{})                      // next set one
				go func() { _, _ = io.Copy(io.Discard, c.NetConn()) }() // ended by the hub's Close
			}
			m := Message{App: []byte("shop"), Channels: [][]byte{[]byte("bench")}, Event: []byte("e"), Data: data}
			b.ReportAllocs()
			b.ResetTimer()
			for range b.N {
				for h.Publish(m) != nil {
					runtime.Gosched()
				}
			}
		})
	}
}

// BenchmarkIdle is what a socket costs that has subscribed to a channel of its own, public, with
// a member or over TLS, and says nothing. An operation is one socket.
func BenchmarkIdle(b *testing.B) {
	for _, kind := range []string{own, members, secured} {
		b.Run("channel="+kind, func(b *testing.B) {
			cfg := Config{Ping: time.Hour}
			if kind == secured {
				cfg.TLS, _ = secureHub(b)
			}
			h, addr := newHub(b, cfg)
			before := resident(b)
			startClients(b, addr, b.N, kind)
			after := resident(b)
			if n := h.Status().Connections; n != b.N {
				b.Fatal(n)
			}
			b.ReportMetric(float64(after-before)/float64(b.N), "rss-B/socket")
			b.ReportMetric(float64(runtime.NumGoroutine()), "goroutines")
		})
	}
}

// resident is the memory of the process after a collection.
func resident(b testing.TB) int {
	b.Helper()
	debug.FreeOSMemory()
	return residentNow(b)
}

// residentNow is the memory of the process with its garbage.
func residentNow(b testing.TB) int {
	b.Helper()
	var pages, rss int
	raw, err := os.ReadFile("/proc/self/statm")
	must(b, err)
	if _, err := fmt.Sscan(string(raw), &pages, &rss); err != nil {
		b.Fatal(err)
	}
	return rss * os.Getpagesize()
}
