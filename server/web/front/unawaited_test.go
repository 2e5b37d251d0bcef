package front

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/link"
)

// occupy keeps the only process busy until the function is called.
func (r *running) occupy(t *testing.T) (release func()) {
	t.Helper()
	slow, gate := make(chan string, 1), filepath.Join(t.TempDir(), "gate")
	go func() { // ended by its answer
		_, body := get(t, newClient(t, false), r.url+"/hold?mark="+gate)
		slow <- body
	}()
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Busy == 1 && f.Requests == 1 })

	return func() {
		mark(gate, "go on")
		if got := <-slow; got != "held" {
			t.Errorf("%q", got)
		}
	}
}

// postAndLeave sends n requests that make a mark, and goes away when all of them wait.
func (r *running) postAndLeave(t *testing.T, client *http.Client, n int, file string) {
	t.Helper()
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	var impatient sync.WaitGroup
	for range n {
		impatient.Go(func() {
			req, _ := http.NewRequestWithContext(ctx, http.MethodPost, r.url+"/mark?mark="+file, strings.NewReader("ran"))
			if res, err := client.Do(req); err == nil {
				_ = res.Body.Close()
				t.Error("it was answered")
			}
		})
	}
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Waiting == n })
	leave()
	impatient.Wait()
	client.CloseIdleConnections()
}

// They run as under php-fpm, also if their front is replaced meanwhile.
func TestRequestsRunAlthoughTheirClientsHaveGone(t *testing.T) {
	t.Parallel()
	for _, http2 := range []bool{false, true} {
		t.Run(fmt.Sprint("http2=", http2), func(t *testing.T) {
			t.Parallel()
			r := startFront(t, startFleet(t, 1), func(w *link.WebSpec) { w.AccessLog = link.AccessToNode })
			file, release := filepath.Join(t.TempDir(), "ran"), r.occupy(t)
			r.postAndLeave(t, newClient(t, http2), 20, file)

			_ = r.control.Send(link.Request(nil, link.Retire))
			time.Sleep(100 * time.Millisecond) // they would be dropped by now
			release()
			waitFor(t, "all have run", func() bool { return marks(file) == 20 })

			for logged := 0; logged < 20; {
				select {
				case lines := <-r.node.lines:
					logged += strings.Count(lines, `/mark`)
				case <-time.After(within):
					t.Fatalf("%d of 20 are in the access log", logged)
				}
			}
		})
	}
}

func TestRequestsWithoutClientsAreBounded(t *testing.T) {
	t.Parallel()
	var logged bytes.Buffer
	pages := NewPages(startFleet(t, 0).path, "", slog.New(slog.NewTextHandler(&logged, nil)))
	pages.store.unawaited.most = 2 * shares

	gone, leave := context.WithCancel(t.Context())
	leave()
	statuses := make(chan int, 5)
	for range cap(statuses) {
		go func() { // ended by the limit, or by Close
			w := httptest.NewRecorder()
			pages.Run(w, httptest.NewRequestWithContext(gone, http.MethodGet, "/hello", nil), "/index.php", "")
			statuses <- w.Code
		}()
	}

	for range 3 {
		if status := <-statuses; status != clientGone {
			t.Errorf("status %d", status)
		}
	}
	if waiting := pages.figures().Waiting; waiting != 2 {
		t.Errorf("%d wait, and one address may have 2", waiting)
	}

	pages.Close()
	<-statuses
	<-statuses
	if n := strings.Count(logged.String(), "too many such requests"); n != 1 {
		t.Errorf("%d warnings:\n%s", n, &logged)
	}
}

// The only connection and the only process are both free for the next request.
func TestHeadEndsAStream(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	client := &http.Client{Transport: &http.Transport{MaxConnsPerHost: 1}, Timeout: within}
	defer client.CloseIdleConnections()

	res, err := client.Head(r.url + "/events?ms=10&mark=" + filepath.Join(t.TempDir(), "gone"))
	if err != nil {
		t.Fatal(err)
	}
	_ = res.Body.Close()
	if res.Header.Get("Content-Type") != "text/event-stream" || res.ContentLength != -1 || res.Close {
		t.Errorf("%+v", res)
	}
	if _, body := get(t, client, r.url+"/hello"); body != "hello" {
		t.Errorf("%q", body)
	}
}

// A proxy may keep its connection for ever.
func TestHeadEndsAnotherStreamAfterAWhile(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), func(spec *link.WebSpec) { spec.FinishSeconds = 0.2 })
	proxy := newClient(t, false)

	marked := filepath.Join(t.TempDir(), "gone")
	res, err := proxy.Head(r.url + "/events?type=application/x-ndjson&ms=10&mark=" + marked)
	noError(t, err)
	_ = res.Body.Close()
	waitFor(t, "the script goes on", func() bool { return marks(marked) == 1 })
}
