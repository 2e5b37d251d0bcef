package front

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"pogod/internal/link"
)

// load is clients that keep asking for pages.
type load struct {
	stop    chan struct{}
	clients sync.WaitGroup
	asked   atomic.Int64
	dialled atomic.Int64
}

// startLoad has n clients, half of them of HTTP/2, ask for path over one kept connection
// each, and check each answer, until end.
func startLoad(t *testing.T, n int, url, path, want string) *load {
	l := &load{stop: make(chan struct{})}
	for i := range n {
		client := newClient(t, i%2 == 1)
		l.clients.Go(func() { // ended by end
			for givenUp := false; ; {
				select {
				case <-l.stop:
					return
				default:
				}
				trace := &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) {
					if !c.Reused && !givenUp {
						l.dialled.Add(1)
					}
				}}
				var kept atomic.Bool
				trace.PutIdleConn = func(error) { kept.Store(true) }
				req, _ := http.NewRequestWithContext(httptrace.WithClientTrace(t.Context(), trace),
					http.MethodPost, url+path, strings.NewReader("a body, so that no client asks twice"))
				res, err := client.Do(req)
				if err != nil {
					t.Error(err)
					return
				}
				body, err := io.ReadAll(res.Body)
				_ = res.Body.Close()
				if err != nil || res.StatusCode != http.StatusOK || string(body) != want {
					t.Errorf("%s %q %v", res.Status, body, err)
					return
				}
				l.asked.Add(1)

				// Go's client gives a good connection up when its own writer has to wait 50 ms for a processor.
				givenUp = res.ProtoMajor == 1 && !res.Close && !kept.Load()
			}
		})
	}
	return l
}

// end stops the clients.
func (l *load) end() {
	close(l.stop)
	l.clients.Wait()
}

// Processes come and go under load: no request fails, no connection ends, and what a script
// does after its answer is done.
func TestReload(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 3)
	r := startFront(t, f, nil)
	const clients = 8
	l := startLoad(t, clients, r.url, "/hello", "hello")
	marked := filepath.Join(t.TempDir(), "mark")
	finished := 0
	for range 20 {
		if _, body := get(t, newClient(t, false), r.url+"/finish?ms=30&mark="+marked); body == "done" {
			finished++
		}
		old := f.now()
		for range old {
			f.start()
		}
		for _, cmd := range old {
			_ = cmd.Process.Signal(syscall.SIGTERM)
		}
		waitFor(t, "a process does not leave", func() bool {
			for _, cmd := range f.now() {
				if slices.Contains(old, cmd) {
					return false
				}
			}
			return true
		})
		for _, cmd := range old {
			if !cmd.ProcessState.Success() {
				t.Error(cmd.ProcessState)
			}
		}
	}
	l.end()
	if l.dialled.Load() != clients {
		t.Errorf("%d clients had %d connections", clients, l.dialled.Load())
	}
	if marks(marked) != finished {
		t.Errorf("%d of %d scripts finished", marks(marked), finished)
	}
	t.Logf("%d requests", l.asked.Load())
}

// A crash ends the answer that had begun, and is a 502 before that. It concerns nobody else.
func TestCrash(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 4)
	r := startFront(t, f, nil)
	const clients = 4
	l := startLoad(t, clients, r.url, "/hello", "hello")
	for i := range 40 {
		two, half := i%2 == 0, i%4 < 2
		client := newClient(t, two)
		if _, body := get(t, client, r.url+"/hello"); body != "hello" {
			t.Errorf("%q", body)
		}
		path := "/crash"
		if half {
			path += "?half"
		}
		req, _ := http.NewRequest(http.MethodPost, r.url+path, strings.NewReader("once"))
		res, err := client.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(res.Body)
		_ = res.Body.Close()
		if half && (res.StatusCode != 200 || string(body) != "half" || err == nil) ||
			!half && (res.StatusCode != 502 || err != nil) {
			t.Errorf("half %v: %s %q %v", half, res.Status, body, err)
		}
		f.start()
	}
	l.end()
	if l.dialled.Load() != clients {
		t.Errorf("%d clients had %d connections", clients, l.dialled.Load())
	}
}

// A front takes over from another on the same listener and the same processes, also when
// there is only one: no request fails, and a connection ends when its client is told so.
func TestFrontTakesOver(t *testing.T) {
	t.Parallel()
	for _, processes := range []int{1, 4} {
		t.Run(fmt.Sprintf("processes=%d", processes), func(t *testing.T) {
			t.Parallel()
			f := startFleet(t, processes)
			ln := listen(t)
			file, err := ln.(*net.TCPListener).File()
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = file.Close() }()
			r := startFrontOn(t, f, ln, nil)
			l := startLoad(t, 6, r.url, "/hello", "hello")
			for range 5 {
				again, err := net.FileListener(file)
				if err != nil {
					t.Fatal(err)
				}
				next := startFrontOn(t, f, again, nil)
				if err := r.control.Send(link.Request(nil, link.Retire)); err != nil {
					t.Error(err)
				}
				r.gone()
				r = next
			}
			l.end()
			t.Logf("%d requests", l.asked.Load())
		})
	}
}

// A front that a slow client keeps for long shares the only process with its successor.
func TestFrontsShareProcess(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 1)
	ln := listen(t)
	file, err := ln.(*net.TCPListener).File()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	old := startFrontOn(t, f, ln, nil)
	slow, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = slow.Close() }()
	_ = slow.SetDeadline(time.Now().Add(within))
	ask := func(path string) { _, _ = io.WriteString(slow, "GET "+path+" HTTP/1.1\r\nHost: x\r\n\r\n") }
	ask("/big?kb=20000") // more than the kernel takes
	answers := bufio.NewReader(slow)
	res, err := http.ReadResponse(answers, nil)
	if err != nil {
		t.Fatal(err)
	}

	again, err := net.FileListener(file)
	if err != nil {
		t.Fatal(err)
	}
	next := startFrontOn(t, f, again, nil)
	if err := old.control.Send(link.Request(nil, link.Retire)); err != nil {
		t.Fatal(err)
	}
	l := startLoad(t, 8, next.url, "/hello", "hello")
	waitFor(t, "the new front gets no process", func() bool { return l.asked.Load() > 10 })
	if n, err := io.Copy(io.Discard, res.Body); n != 20000<<10 || err != nil {
		t.Error(n, err)
	}
	ask("/hello") // its connection is that of the old front
	if res, err = http.ReadResponse(answers, nil); err != nil || res.StatusCode != 200 || !res.Close {
		t.Fatal(res, err)
	}
	old.gone()
	l.end()
}

// When the node leaves and the last process dies, a page that waits for it is answered.
func TestLastProcessDies(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 1)
	r := startFront(t, f, nil)
	answers := make(chan int, 3)
	for range cap(answers) {
		go func() { // ended by its answer
			status, _ := get(t, newClient(t, false), r.url+"/sleep?ms=60000")
			answers <- status
		}()
	}
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Busy == 1 && f.Waiting == 2 })
	if err := r.control.Send(link.Request(nil, link.Drain)); err != nil {
		t.Fatal(err)
	}
	_ = f.now()[0].Process.Kill()
	noError(t, r.control.Send(link.Request(nil, link.Down).String("the server stops")))
	var got []int
	for range cap(answers) {
		select {
		case status := <-answers:
			got = append(got, status)
		case <-time.After(within):
			t.Fatalf("answers: %d", got)
		}
	}
	slices.Sort(got)
	if got[0] != 502 || got[1] != 503 || got[2] != 503 {
		t.Errorf("answers: %d", got)
	}
	r.gone()
}

// Hurry ends what is idle, and waits for what runs.
func TestHurry(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	idle, err := net.Dial("tcp", r.ln.Addr().String())
	noError(t, err)
	defer func() { _ = idle.Close() }()
	_ = idle.SetDeadline(time.Now().Add(within))
	_, _ = io.WriteString(idle, "GET /hello HTTP/1.1\r\nHost: x\r\n\r\n")
	_, err = idle.Read(make([]byte, 1))
	noError(t, err)

	slow, gate := make(chan string, 1), filepath.Join(t.TempDir(), "gate")
	go func() { // ended by its answer
		_, body := get(t, newClient(t, true), r.url+"/hold?mark="+gate)
		slow <- body
	}()
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Requests == 2 && f.Busy == 1 })
	begin := time.Now()
	_ = r.control.Send(link.Request(nil, link.Retire))
	_ = r.control.Send(link.Request(nil, link.Hurry))
	_, _ = io.Copy(io.Discard, idle) // without Hurry it is closed after 5 seconds
	if waited := time.Since(begin); waited > 4*time.Second {
		t.Errorf("it took %s", waited)
	}

	mark(gate, "go on")
	r.gone()
	if body := <-slow; body != "held" {
		t.Errorf("%q", body)
	}
}

// A front ends with its node, and says so.
func TestNodeGone(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 0)
	ln := listen(t)
	defer func() { _ = ln.Close() }()
	n := startNode(t)
	ended := make(chan error, 1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() { // ended by the node
		spec := &link.WebSpec{Root: "/", Index: "i.php", Pages: f.path}
		ended <- Run(ctx, link.HostSpec{Name: "web", Socket: n.path, Web: spec}, ln, discard())
	}()
	(<-n.ready).Close()
	select {
	case err := <-ended:
		if !errors.Is(err, ErrNodeGone) {
			t.Error(err)
		}
	case <-time.After(within):
		t.Error("it lives on")
	}
}
