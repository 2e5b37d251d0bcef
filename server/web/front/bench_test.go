package front

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"
)

// BenchmarkPage is pages over kept connections of HTTP/1.1, by PHP processes behind a front
// and, for comparison, by a plain handler in the server itself. hello is 5 bytes; work keeps
// its processor busy for about 5 ms. cpu-us/page is the processor time of all processes, the client's
// too: it says more than the rest on a machine that has other things to do.
func BenchmarkPage(b *testing.B) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	plain := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		scripts{}.ServePage(w, r, "", "")
	})}
	go func() { _ = plain.Serve(ln) }() // ended by Close
	defer func() { _ = plain.Close() }()
	f := startFleet(b, 4)
	r := startFront(b, f, nil)
	for _, page := range []struct{ name, path string }{{"hello", "/hello"}, {"work", "/work?kb=1400"}} {
		for _, by := range []struct {
			name string
			addr net.Addr
		}{{"front", r.ln.Addr()}, {"plain", ln.Addr()}} {
			for _, clients := range []int{1, 8} {
				b.Run(fmt.Sprintf("page=%s/by=%s/clients=%d", page.name, by.name, clients), func(b *testing.B) {
					before := f.processorTime(b)
					benchmark(b, by.addr.String(), page.path, clients)
					b.ReportMetric(float64((f.processorTime(b)-before).Microseconds())/float64(b.N), "cpu-us/page")
				})
			}
		}
	}
}

func benchmark(b *testing.B, addr, path string, clients int) {
	turns := make(chan struct{}, b.N)
	for range b.N {
		turns <- struct{}{}
	}
	close(turns)
	ended := make(chan error, clients)
	begin := time.Now()
	b.ResetTimer()
	for range clients {
		go func() { ended <- ask(addr, path, turns) }() // ended by turns
	}
	for range clients {
		if err := <-ended; err != nil {
			b.Error(err)
		}
	}
	b.ReportMetric(float64(b.N)/time.Since(begin).Seconds(), "pages/s")
}

// ask asks once for each turn, with as little work as a client can have.
func ask(addr, path string, turns <-chan struct{}) error {
	c, err := net.Dial("tcp", addr)
	if err != nil {
		return err
	}
	defer func() { _ = c.Close() }()
	r := bufio.NewReader(c)
	request := []byte("GET " + path + " HTTP/1.1\r\nHost: x\r\nUser-Agent: bench\r\nAccept: */*\r\n\r\n")
	for range turns {
		if _, err := c.Write(request); err != nil {
			return err
		}
		length := 0
		for line := ""; line != "\r\n"; {
			if line, err = r.ReadString('\n'); err != nil {
				return err
			}
			if said, ok := strings.CutPrefix(line, "Content-Length: "); ok {
				_, _ = fmt.Sscan(said, &length)
			}
		}
		if length == 0 {
			return fmt.Errorf("%s has no length", path)
		}
		if _, err := io.CopyN(io.Discard, r, int64(length)); err != nil {
			return err
		}
	}
	return nil
}

// processorTime is what this process and those of the fleet have used.
func (f *fleet) processorTime(b *testing.B) (all time.Duration) {
	pids := []int{os.Getpid()}
	for _, cmd := range f.now() {
		pids = append(pids, cmd.Process.Pid)
	}
	for _, pid := range pids {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil {
			b.Fatal(err)
		}
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')'):]))
		for _, ticks := range fields[12:14] { // utime and stime, in hundredths of a second
			n, err := strconv.Atoi(ticks)
			if err != nil {
				b.Fatal(err)
			}
			all += time.Duration(n) * 10 * time.Millisecond
		}
	}
	return all
}
