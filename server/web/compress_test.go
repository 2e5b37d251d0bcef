package web

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
)

// table is a page of about n bytes, whose rows all differ.
func table(n int) string {
	var b strings.Builder
	for i := 0; b.Len() < n; i++ {
		fmt.Fprintf(&b, "<tr><td><a href=\"/orders/%d\">Order %x</a></td><td>%d.%02d</td></tr>\n", i, i*7919*104729, i*31, i%97)
	}
	return b.String()
}

// compressing serves h with compression, and fails if an encoder is not given back.
func compressing(t *testing.T, h http.Handler, admitted bool) *httptest.Server {
	t.Helper()
	var held atomic.Int64
	srv := httptest.NewServer(Compress(h, func(*http.Request) (func(), bool) {
		if admitted {
			held.Add(1)
		}
		return func() { held.Add(-1) }, admitted
	}))
	srv.Client().Transport.(*http.Transport).DisableCompression = true
	srv.Client().Timeout = time.Minute
	t.Cleanup(func() {
		if srv.Close(); held.Load() != 0 {
			t.Errorf("%d encoders are still held", held.Load())
		}
	})
	return srv
}

// fetch sends a request with headers, given as names and values in turn.
func fetch(t *testing.T, srv *httptest.Server, method, path string, headers ...string) *http.Response {
	t.Helper()
	req, _ := http.NewRequest(method, srv.URL+path, nil)
	for i := 0; i < len(headers); i += 2 {
		req.Header.Add(headers[i], headers[i+1])
	}
	res, err := srv.Client().Do(req)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = res.Body.Close() })
	return res
}

func decoder(t *testing.T, coding string, from io.Reader) io.Reader {
	t.Helper()
	var err error
	switch coding {
	case "gzip":
		from, err = gzip.NewReader(from)
	case "zstd":
		from, err = zstd.NewReader(from, zstd.WithDecoderConcurrency(1))
	}
	if err != nil {
		t.Fatal(err)
	}
	return from
}

// decoded returns the body of an answer, and how many bytes were sent for it.
func decoded(t *testing.T, res *http.Response) (body string, sent int) {
	t.Helper()
	raw, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	all, err := io.ReadAll(decoder(t, res.Header.Get("Content-Encoding"), bytes.NewReader(raw)))
	if err != nil {
		t.Fatal(err)
	}
	return string(all), len(raw)
}

func TestWhatIsCompressed(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name, accept, method, header string
		status, size                 int
		want                         string
		varies                       bool
	}{
		{name: "a browser", accept: "gzip, deflate, br, zstd", want: "zstd", varies: true},
		{name: "gzip", want: "gzip", varies: true},
		{name: "any", accept: "*", want: "zstd", varies: true},
		{name: "weights", accept: "zstd;q=0.5, GZIP ; Q=0.8", want: "gzip", varies: true},
		{name: "all but one", accept: "*, zstd;q=0", want: "gzip", varies: true},
		{name: "refused", accept: "gzip;q=0", varies: true},
		{name: "identity first", accept: "identity, gzip;q=0.5", varies: true},
		{name: "unknown", accept: "br", varies: true},
		{name: "long", size: 3 * mostAtOnce, want: "gzip", varies: true},
		{name: "long zstd", accept: "zstd", size: 3 * mostAtOnce, want: "zstd", varies: true},
		{name: "an error page", status: 404, want: "gzip", varies: true},
		{name: "JSON", header: "Content-Type: application/problem+json", want: "gzip", varies: true},
		{name: "its own Vary", header: "Vary: Cookie, accept-encoding", want: "gzip", varies: true},
		{name: "tiny", size: 100, varies: true},
		{name: "tiny by its head", size: 1, header: "Content-Length: " + strconv.Itoa(len(table(1))), varies: true},
		{name: "HEAD", method: "HEAD", varies: true},
		{name: "a range", status: 206, varies: true},
		{name: "304", status: 304, varies: true},
		{name: "204", status: 204},
		{name: "events", header: "Content-Type: Text/Event-Stream; charset=utf-8"},
		{name: "an image", header: "Content-Type: image/png"},
		{name: "encoded", header: "Content-Encoding: br", want: "br"},
		{name: "no-transform", header: "Cache-Control: public, No-Transform"},
		{name: "a digest", header: "Content-Digest: sha-256=:x:"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			page, status := table(cmp.Or(tc.size, 60_000)), cmp.Or(tc.status, 200)
			srv := compressing(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "text/html; charset=UTF-8")
				if name, value, ok := strings.Cut(tc.header, ": "); ok {
					w.Header().Set(name, value)
				}
				w.WriteHeader(http.StatusEarlyHints)
				w.WriteHeader(status)
				_, _ = io.WriteString(w, page)
			}), true)

			res := fetch(t, srv, cmp.Or(tc.method, "GET"), "/", "Accept-Encoding", cmp.Or(tc.accept, "gzip"))
			body, sent := decoded(t, res)
			if res.StatusCode != status || res.Header.Get("Content-Encoding") != tc.want ||
				(len(res.Header["Vary"]) == 1) != tc.varies {
				t.Error(res.Status, res.Header)
			}
			if body != page && tc.method != "HEAD" && status != 204 && status != 304 {
				t.Errorf("%d bytes of %d", len(body), len(page))
			}
			if (tc.want == "gzip" || tc.want == "zstd") && sent >= len(page)/3 {
				t.Errorf("%d bytes were sent for %d", sent, len(page))
			}
		})
	}
}

// What is flushed arrives while the handler waits, also if there is no encoder for it.
func TestFlushIsCompressed(t *testing.T) {
	t.Parallel()
	for _, coding := range []string{"gzip", "zstd", ""} {
		read := make(chan struct{}, 2)
		srv := compressing(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "text/plain")
			_ = http.NewResponseController(w).Flush()
			for range 2 {
				if r.URL.Path == "/empty" {
					return
				}
				_, _ = io.WriteString(w, "part")
				_ = http.NewResponseController(w).Flush()
				select {
				case <-read:
				case <-r.Context().Done():
				}
			}
		}), coding != "")

		res := fetch(t, srv, "GET", "/", "Accept-Encoding", cmp.Or(coding, "gzip"))
		if got := res.Header.Get("Content-Encoding"); got != coding {
			t.Fatalf("%q, not %q", got, coding)
		}
		from, part := decoder(t, coding, res.Body), make([]byte, 4)
		for range 2 {
			if _, err := io.ReadFull(from, part); err != nil || string(part) != "part" {
				t.Fatal(coding, string(part), err)
			}
			read <- struct{}{}
		}
		if rest, err := io.ReadAll(from); len(rest) > 0 || err != nil {
			t.Error(coding, rest, err)
		}

		body, sent := decoded(t, fetch(t, srv, "GET", "/empty", "Accept-Encoding", cmp.Or(coding, "gzip")))
		if body != "" || (sent == 0) != (coding == "") {
			t.Errorf("%s: %q in %d bytes", coding, body, sent)
		}
	}
}

// An answer ends at its announced length, and a client notices if it is shorter or its handler fails.
func TestEndOfCompressed(t *testing.T) {
	t.Parallel()
	page := table(5000)
	srv := compressing(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		q := r.URL.Query()
		w.Header().Set("Content-Type", "text/html")
		w.Header().Set("Content-Length", strconv.Itoa(len(page)+len(q.Get("missing"))))
		_, _ = io.WriteString(w, page[:2000])
		if q.Has("flush") {
			_ = http.NewResponseController(w).Flush()
		}
		if q.Has("crash") {
			panic(http.ErrAbortHandler)
		}
		_, _ = io.WriteString(w, page[2000:])
		if q.Has("stay") {
			_ = http.NewResponseController(w).Flush()
			<-r.Context().Done()
		}
	}), true)

	for query, whole := range map[string]bool{
		"stay": true, "flush": true, "missing=x": false, "flush&missing=x": false, "flush&crash": false,
	} {
		res := fetch(t, srv, "GET", "/?"+query, "Accept-Encoding", "gzip", "Connection", "close")
		body, err := io.ReadAll(decoder(t, res.Header.Get("Content-Encoding"), res.Body))
		if (err == nil) != whole || whole && string(body) != page {
			t.Errorf("%s: %d bytes, %v", query, len(body), err)
		}
	}
}

// HTTP/1.0 has no chunks, so only the length tells a proxy that an answer was cut.
func TestLengthIsKeptForHTTP10(t *testing.T) {
	t.Parallel()
	page := table(2 * mostAtOnce)
	h := Compress(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		w.Header().Set("Content-Length", strconv.Itoa(len(page)))
		_, _ = io.WriteString(w, page)
	}), func(*http.Request) (func(), bool) { return func() {}, true })

	r, w := httptest.NewRequest("GET", "/", nil), httptest.NewRecorder()
	r.ProtoMinor = 0
	r.Header.Set("Accept-Encoding", "gzip")
	if h.ServeHTTP(w, r); w.Header().Get("Content-Length") != strconv.Itoa(w.Body.Len()) {
		t.Error(w.Header(), w.Body.Len())
	}
}

func TestCompressedFile(t *testing.T) {
	t.Parallel()
	root, page := t.TempDir(), table(60_000)
	if err := os.WriteFile(filepath.Join(root, "a.html"), []byte(page), 0o600); err != nil {
		t.Fatal(err)
	}
	srv := compressing(t, NewWorker(root, "index.php", echoRunner{}), false)
	get := func(headers ...string) *http.Response {
		return fetch(t, srv, "GET", "/a.html", append(headers, "Accept-Encoding", "gzip")...)
	}

	res := get()
	tag := res.Header.Get("Etag")
	if body, sent := decoded(t, res); body != page || sent >= len(page)/3 || res.ContentLength != int64(sent) ||
		!strings.HasPrefix(tag, `W/"`) || res.Header["Accept-Ranges"] != nil {
		t.Error(len(body), sent, res.Header)
	}
	if res = get("If-None-Match", tag); res.StatusCode != 304 || res.Header.Get("Etag") != tag {
		t.Error(res.Status, res.Header)
	}
	res = get("Range", "bytes=100-4999")
	if body, sent := decoded(t, res); res.StatusCode != 206 || body != page[100:5000] || sent != 4900 {
		t.Error(res.Status, res.Header)
	}
	if res = get("Range", "bytes=100-", "If-Range", tag); res.StatusCode != 200 { // it has compressed bytes
		t.Error(res.Status)
	}
}
