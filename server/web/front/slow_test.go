package front

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/link"
	"pogod/server/web"
)

// trickle moves a KiB a second over a connection of its own, up or down, until ctx ends.
func trickle(ctx context.Context, addr, request string, up bool) error {
	d := net.Dialer{Control: func(_, _ string, raw syscall.RawConn) error {
		return raw.Control(func(fd uintptr) {
			_ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_RCVBUF, 4<<10)
		})
	}}
	c, err := d.DialContext(ctx, "tcp", addr)
	if err != nil {
		return err
	}
	defer func() { _ = c.Close() }()
	if _, err := io.WriteString(c, request); err != nil {
		return err
	}
	for part := make([]byte, 1<<10); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Second):
		}
		if up {
			_, err = c.Write(part)
		} else {
			_, err = io.ReadFull(c, part)
		}
		if err != nil {
			return err
		}
	}
}

// beside asks for a quick page 50 times a second while hundreds of slow clients are there, and
// returns how long each took. 16 clients ask for the page busy; a hold lasts to the end.
func beside(t testing.TB, lasting time.Duration, busy string) (took []time.Duration) {
	t.Helper()
	r := startFront(t, startFleet(t, 17), nil)
	addr := r.ln.Addr().String()
	ctx, end := context.WithCancel(t.Context())
	var slow sync.WaitGroup
	defer slow.Wait()
	gate := filepath.Join(t.TempDir(), "gate")
	defer mark(gate, "go on")
	defer end()
	for i := range 400 {
		slow.Go(func() { // ended by end
			request := "GET /big?kb=1024 HTTP/1.1\r\nHost: x\r\n\r\n"
			if i%2 == 0 {
				request = "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n"
			}
			if err := trickle(ctx, addr, request, i%2 == 0); err != nil && ctx.Err() == nil {
				t.Error(err)
			}
		})
	}
	late := time.Now().Add(3 * within) // before slow clients are cut off
	for now := (link.PageFigures{}); now.Requests < 200 || now.Busy > 0; {
		if time.Now().After(late) {
			t.Fatalf("the long answers are not written: %+v", now)
		}
		r.awaitFigures(t, func(f link.PageFigures) bool { now = f; return true })
	}

	sleepers := newClient(t, false)
	sleepers.Timeout = 4 * within
	for range 16 {
		slow.Go(func() { // ended by end
			for ctx.Err() == nil {
				if status, _ := get(t, sleepers, r.url+busy+"&mark="+gate); status != 200 {
					t.Errorf("a page that sleeps: %d", status)
				}
			}
		})
	}
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Requests > 200 && f.Busy == 16 })

	client := newClient(t, false)
	tick := time.NewTicker(time.Second / 50)
	defer tick.Stop()
	for begin := time.Now(); time.Since(begin) < lasting; <-tick.C {
		asked := time.Now()
		if status, body := get(t, client, r.url+"/hello"); status != 200 || body != "hello" {
			t.Errorf("%d %q", status, body)
		}
		took = append(took, time.Since(asked))
	}
	slices.Sort(took)
	return took
}

// Slow uploads and slow readers occupy no PHP process: beside 16 that are busy, the 17th is
// there for quick pages at once.
func TestSlowClients(t *testing.T) {
	// With a single slow client in its process, or behind a page that is held, a page would wait
	// for longer than its client does.
	took := beside(t, 3*time.Second, "/hold?")
	t.Logf("median %s, p99 %s", took[len(took)/2], took[len(took)*99/100])
}

// BenchmarkBesideSlowClients reports what a quick page takes then, in milliseconds.
func BenchmarkBesideSlowClients(b *testing.B) {
	for b.Loop() {
		took := beside(b, 10*time.Second, "/sleep?ms=2000")
		b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "median-ms")
		b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
	}
}

// A long answer is taken from its script at once, up to the bound of the space; then the
// script waits, and what its client takes makes space again. Nothing is lost or mixed up.
func TestSpool(t *testing.T) {
	t.Parallel()
	s := newStore(t.TempDir())
	s.files.most = 1 << 20
	x := newExchange(s)
	sent := make([]byte, 5<<20)
	for i := range sent {
		sent[i] = byte(i >> 8)
	}
	done := make(chan struct{})
	go func() { // ended by taking all
		defer close(done)
		for part := range slices.Chunk(sent, 32<<10) {
			x.piece(part)
			x.signal() // as when no more has come yet
		}
	}()
	waitFor(t, "the script does not wait", func() bool {
		return s.memory.taken.Load()+s.files.taken.Load() >= 1<<20+answerMemory
	})
	select {
	case <-done:
		t.Fatal("there was space for all")
	case <-time.After(20 * time.Millisecond):
	}
	var got bytes.Buffer
	for got.Len() < len(sent) {
		part, err := x.body.take()
		if err != nil {
			t.Fatal(err)
		}
		got.Write(part)
		if len(part) == 0 {
			<-x.changed
		}
	}
	if !bytes.Equal(got.Bytes(), sent) {
		t.Error("another answer came out")
	}
	<-done
	x.body.close()
	if m, f := s.memory.taken.Load(), s.files.taken.Load(); m != 0 || f != 0 {
		t.Errorf("%d bytes of memory and %d of files are still taken", m, f)
	}
}

// A client that does not take its answer frees the script as soon as it leaves, however much
// that still writes.
func TestReaderLeaves(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	marked := filepath.Join(t.TempDir(), "mark")
	res, err := newClient(t, true).Get(r.url + "/big?kb=2000000&mark=" + marked)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.CopyN(io.Discard, res.Body, 100)
	_ = res.Body.Close()
	if _, body := get(t, newClient(t, false), r.url+"/hello"); body != "hello" {
		t.Errorf("%q", body)
	}
}

// Who moves bytes too slowly is cut off; who has none to move is not.
func TestPace(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		cuts := make(chan struct{}, 1)
		p := newPace(2*time.Second, func() { cuts <- struct{}{} })
		p.left = time.Second
		_, _ = move(p, func() (int64, error) { return 50, nil }) // worth half a second
		if p.left <= time.Second || p.left > 1500*time.Millisecond {
			t.Errorf("%s are left", p.left)
		}
		time.Sleep(p.left + 20*time.Millisecond) // a script thinks
		select {
		case <-cuts:
			t.Fatal("it was cut off while there was nothing to move")
		default:
		}
		_, _ = move(p, func() (int64, error) { // a client that hangs
			select {
			case <-cuts:
			case <-time.After(within):
				t.Error("it is not cut off")
			}
			return 0, nil
		})
	})
}

// What is wrong with a body is said, and takes no process.
func TestBadBody(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 0), nil)
	c, err := net.Dial("tcp", r.ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = c.Close() }()
	_, _ = io.WriteString(c, "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nno length\r\n")
	res, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		t.Fatal(err)
	}
	if res.StatusCode != 400 || !res.Close {
		t.Error(res.Status, res.Close)
	}

	s := newStore("/nowhere")
	for _, size := range []int{10, bodyMemory + 1} {
		req, _ := http.NewRequest(http.MethodPost, "/", bytes.NewReader(make([]byte, size)))
		b, err := s.receive(nil, req)
		if fits := size <= bodyMemory; (err == nil) != fits {
			t.Errorf("%d bytes: %v", size, err)
		}
		if err == nil {
			b.close()
		}
	}
	if n := s.memory.taken.Load(); n != 0 {
		t.Errorf("%d bytes are still taken", n)
	}
	s = newStore(t.TempDir())
	s.files.most = 1 << 20
	req, _ := http.NewRequest(http.MethodPost, "/", io.LimitReader(zeros{}, 1<<21))
	req.ContentLength = -1
	if _, err := s.receive(nil, req); err == nil || !errors.Is(err, errFull) {
		t.Error(err)
	}
	if n := s.files.taken.Load(); n != 0 {
		t.Errorf("%d bytes of files are still taken", n)
	}
	req.ContentLength = 1 << 21
	if _, err := s.receive(nil, req); !errors.Is(err, errTooLarge) {
		t.Error(err)
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) { return len(p), nil }

// Without a place for files a long answer still reaches its client: the script waits.
func TestNoPlaceForFiles(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), func(w *link.WebSpec) { w.Temp = "/nowhere" })
	if status, body := get(t, newClient(t, false), r.url+"/big?kb=20000"); status != 200 || len(body) != 20000<<10 {
		t.Error(status, len(body))
	}
	req, _ := http.NewRequest(http.MethodPost, r.url+"/echo", io.LimitReader(zeros{}, 1<<20))
	res, err := newClient(t, false).Do(req)
	if err != nil {
		t.Fatal(err)
	}
	_ = res.Body.Close()
	if res.StatusCode != 503 || res.Header.Get("Retry-After") == "" {
		t.Error(res.Status, res.Header)
	}
}

// A client that hangs in the middle of a body or an answer is cut off, over both versions, and
// what was kept for it is gone. One that waits for an event is not.
func TestHangingClients(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 1)
	p := NewPages(f.path, "", discard())
	p.store.patience = time.Second
	ln := listen(t)
	if err := prepare(ln); err != nil {
		t.Fatal(err)
	}
	var cut atomic.Bool // the long answer has ended
	srv := web.NewServer(p.store.paced(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if p.Run(w, r, "/index.php", ""); r.URL.Path == "/big" {
			cut.Store(true)
		}
	})), discard())
	var serving sync.WaitGroup
	serving.Go(func() { _ = srv.Serve(ln) }) // ended by Close
	defer func() {
		srv.Close()
		serving.Wait()
		p.Close()
	}()
	url := "http://" + ln.Addr().String()
	nothing := func() bool {
		return p.store.memory.taken.Load() == 0 && p.store.files.taken.Load() == 0
	}
	for name, two := range versions {
		t.Run(name, func(t *testing.T) {
			client := newClient(t, two)
			r, w := io.Pipe()
			defer func() { _ = w.Close() }()
			go func() { _, _ = w.Write([]byte("half")) }() // ended by the client, which reads it
			if res, err := client.Post(url+"/echo", "", r); err == nil {
				_ = res.Body.Close()
				if res.StatusCode != http.StatusRequestTimeout {
					t.Errorf("an upload that hangs: %s", res.Status)
				}
			} // else it was cut off before it had read that

			res, err := newClient(t, two).Get(url + "/big?kb=40000")
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = res.Body.Close() }()
			waitFor(t, "it is not cut off", func() bool { return cut.Swap(false) })
			waitFor(t, "what a client does not take is kept for ever", nothing)
			if n, err := io.Copy(io.Discard, res.Body); err == nil {
				t.Errorf("the answer is whole: %d bytes", n)
			}

			if status, body := get(t, client, url+"/sleep?ms=1500"); status != 200 || body != "slept" {
				t.Errorf("a page that takes longer: %d %q", status, body)
			}
		})
	}
}
