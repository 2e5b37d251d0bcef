//go:build php

package phphost

import (
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/server/web"
	"pogod/server/web/front"
)

// site is testdata/site, served by PHP hosts behind the HTTP side, which runs in the test.
type site struct{ url string }

// startSite starts so many hosts; worker is a script of testdata, "" for classic mode.
func startSite(t testing.TB, n *node, worker string, hosts int) *site {
	t.Helper()
	root, err := filepath.Abs("testdata/site")
	if err != nil {
		t.Fatal(err)
	}
	ln, err := link.Open(n.path+".w", link.Nobody)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ln.Close() })
	listener, err := ln.File()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })

	pageTime := link.PageTime{Timeout: time.Second, Yields: true, CoversFinish: true} // max_execution_time decides
	spec := link.PagesSpec{Root: root, Index: "index.php", FinishSeconds: 1}
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	pages := front.NewPages(n.path+".w", t.TempDir(), log)
	handler := web.New(root, "index.php", pages, log)
	if worker != "" {
		spec.Worker = filepath.Join(filepath.Dir(root), worker)
		handler = web.NewWorker(root, "index.php", pages)
	}
	n.keepHosts(link.HostSpec{Name: "pages", Pages: &spec, PageTime: pageTime}, hosts, listener)
	srv := httptest.NewServer(handler)
	t.Cleanup(func() {
		srv.Close()
		pages.Close()
	})
	return &site{srv.URL}
}

// get asks a page; header pairs follow the path.
func (h *site) get(t testing.TB, path string, header ...string) (int, http.Header, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.url+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i+1 < len(header); i += 2 {
		r.Header[header[i]] = []string{header[i+1]}
	}
	return answer(t, r)
}

func answer(t testing.TB, r *http.Request) (int, http.Header, string) {
	t.Helper()
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, resp.Header, string(b)
}

func TestPages(t *testing.T) {
	n := newNode(t)
	h := startSite(t, n, "", 2)
	for _, tc := range []struct{ path, body string }{
		{"/", `{"PATH_INFO":"","SCRIPT_NAME":"/index.php","REQUEST_URI":"/","QUERY_STRING":"","REQUEST_METHOD":"GET"}`},
		{"/a%20b/c?d=e", `{"PATH_INFO":"","SCRIPT_NAME":"/index.php",` +
			`"REQUEST_URI":"/a%20b/c?d=e","QUERY_STRING":"d=e","REQUEST_METHOD":"GET"}`},
		{"/index.php/a%20b?d=e", `{"PATH_INFO":"/a b","SCRIPT_NAME":"/index.php",` +
			`"REQUEST_URI":"/index.php/a%20b?d=e","QUERY_STRING":"d=e","REQUEST_METHOD":"GET"}`},
		{"/sub/tool.php", "tool /sub/tool.php  sub"},
		{"/sub/tool.php/x/y", "tool /sub/tool.php /x/y sub"},
		{"/app.css", "body {}\n"},
		{"/?do=streams", "not defined"},
		{"/?do=https", `[false,"http"]`},
		{"/?do=handle", "frankenphp_handle_request() called while not in worker mode"},
		{"/?do=fake", "frankenphp_handle_request() called while not in worker mode"},
	} {
		if code, _, body := h.get(t, tc.path); code != 200 || body != tc.body {
			t.Errorf("%s: %d %s\nwant %s", tc.path, code, body, tc.body)
		}
	}
	code, header, body := h.get(t, "/x?code=418", "Foo_Bar", "spoofed", "Proxy", "spoofed", "X-Real", "real")
	if code != 418 || header.Get("X-Made-By") != "index" || len(header["Server"]) != 0 ||
		strings.Contains(body, "spoofed") || !strings.Contains(body, `"HTTP_X_REAL":"real"`) {
		t.Error(code, header, body)
	}
	payload := strings.Repeat("größer\x00", 100_000)
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, h.url+"/?do=push", strings.NewReader(payload))
	if err != nil {
		t.Fatal(err)
	}
	if code, _, body := answer(t, r); code != 200 || body != payload {
		t.Error(code, len(body))
	}
}

func TestLimitsThatYieldLetAPageFinish(t *testing.T) {
	n := newNode(t)
	pushes := make(chan string, 1)
	n.onFrame(func(c *link.Conn, op link.Op, f *link.Fields) (bool, error) {
		if op != link.Push {
			return false, nil
		}
		pushes <- f.String()
		return true, c.Answer(1, f.Bytes())
	})

	startSite(t, n, "", 1).get(t, "/?do=afterwards")
	if queue := receive(t, "the push", pushes); queue != "late" {
		t.Error(queue)
	}
}

// The time limit of a page ends a call that waits for the node, and the answer
// that comes too late is nobody's.
func TestTimeLimitEndsACall(t *testing.T) {
	n := newNode(t)
	pushes := make(chan *link.Conn, 1)
	n.onFrame(func(c *link.Conn, op link.Op, f *link.Fields) (bool, error) {
		if op != link.Push {
			return false, nil
		}
		if f.String() == "default" {
			pushes <- c
			return true, nil
		}
		return true, c.Answer(1, f.Bytes())
	})
	h := startSite(t, n, "", 1)
	_, _, body := h.get(t, "/?do=limit")
	if !strings.Contains(body, "Maximum execution time of 1 second exceeded") {
		t.Error(body)
	}
	late := receive(t, "the push", pushes)
	_ = late.Answer(1, []byte("late"))
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, h.url+"/?do=push", strings.NewReader("mine"))
	if err != nil {
		t.Fatal(err)
	}
	if _, _, body := answer(t, r); body != "mine" {
		t.Error(body)
	}
}

// Drain lets a page that runs come to its end.
func TestDrainWaitsForPages(t *testing.T) {
	n := newNode(t)
	asked := make(chan *link.Conn, 1)
	n.onFrame(func(c *link.Conn, op link.Op, _ *link.Fields) (bool, error) {
		if op == link.Push {
			asked <- c
			return true, nil
		}
		return false, nil
	})
	h := startSite(t, n, "", 1)
	got := make(chan string, 1)
	go func() { // ended by the answer
		_, _, body := h.get(t, "/?do=push")
		got <- body
	}()
	c := receive(t, "the push", asked)
	n.drain()
	_ = c.Answer(1, []byte("in the end"))
	if body := receive(t, "the page", got); body != "in the end" {
		t.Error(body)
	}
}

// BenchmarkPush is the time of a push from PHP to a node in memory and back.
func BenchmarkPush(b *testing.B) {
	for _, hosts := range []int{1, 4, 16} {
		b.Run(fmt.Sprintf("hosts=%d", hosts), func(b *testing.B) {
			n := newNode(b)
			n.onFrame(func(c *link.Conn, op link.Op, _ *link.Fields) (bool, error) {
				if op != link.Push {
					return false, nil
				}
				return true, c.Answer(1, []byte(`{"ok":true,"id":"1763849472123-57","code":1}`))
			})
			h := startSite(b, n, "", hosts)
			b.ResetTimer()
			var wg sync.WaitGroup
			var sum [16]float64
			for i := range hosts {
				wg.Go(func() {
					_, _, body := h.get(b, fmt.Sprintf("/?do=bench&n=%d", max(b.N/hosts, 1)))
					sum[i], _ = strconv.ParseFloat(body, 64)
				})
			}
			wg.Wait()
			var each float64
			for _, s := range sum[:hosts] {
				each += s / float64(hosts)
			}
			b.ReportMetric(each/1e3, "us/call")
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "calls/s")
		})
	}
}

// One script serves pages and a queue: for jobs the node hands them to it, for pages FrankenPHP
// its requests.
func TestWebWorkerBesideJobs(t *testing.T) {
	n := newNode(t)
	h := startSite(t, n, "web-worker.php", 2)
	n.keepHosts(worker(t, "web-worker.php"), 2, nil)
	var all sync.WaitGroup
	for range 3 {
		all.Go(func() {
			for i := range 50 {
				if code, _, body := h.get(t, fmt.Sprint("/", i)); code != 200 || body != fmt.Sprintf("page /%d", i) {
					t.Errorf("%d %q", code, body)
				}
			}
		})
	}
	for i := range 50 {
		n.push(strconv.Itoa(i))
	}
	for range 50 {
		if payload := receive(t, "an ack", n.acked); payload == "" {
			t.Error("an ack names no delivery")
		}
	}
	all.Wait()
}
