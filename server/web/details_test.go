package web

import (
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
)

func TestARangeOfAnotherUnitIsIgnored(t *testing.T) {
	t.Parallel()
	h := site(t)
	for header, want := range map[string]int{"items=0-1": 200, "bytes=0-1": 206, "BYTES=0-1": 206, "bytes=9-": 416} {
		r, w := httptest.NewRequest("GET", "/app.css", nil), httptest.NewRecorder()
		r.Header.Set("Range", header)
		h.ServeHTTP(w, r)
		if w.Code != want {
			t.Errorf("%s: %d", header, w.Code)
		}
	}
}

func TestHeadNamesNoLengthThatGetWouldNotHave(t *testing.T) {
	t.Parallel()
	root := siteRoot(t)
	if err := os.WriteFile(root+"/long.txt", []byte(strings.Repeat("a", 5000)), 0o600); err != nil {
		t.Fatal(err)
	}
	admit := func(*http.Request) (func(), bool) { return func() {}, true }
	server := httptest.NewServer(Compress(New(root, "index.php", echoRunner{}, discard()), admit))
	defer server.Close()

	for request, want := range map[string]int64{"/long.txt gzip": -1, "/long.txt identity": 5000, "/app.css gzip": 3} {
		path, accepts, _ := strings.Cut(request, " ")
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodHead, server.URL+path, nil)
		r.Header.Set("Accept-Encoding", accepts)
		res, err := server.Client().Do(r)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		if res.ContentLength != want {
			t.Errorf("%s: %d bytes", request, res.ContentLength)
		}
	}
}

func TestBuiltFilesAreCheckedAgainInDevelopment(t *testing.T) {
	t.Parallel()
	h := New(lay(t, "build/app.4f3a9c1e.js"), "index.php", echoRunner{}, discard())
	for development, want := range map[bool]string{false: forever, true: "no-cache"} {
		h.Development = development
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest("GET", "/build/app.4f3a9c1e.js", nil))
		if got := w.Header().Get("Cache-Control"); got != want {
			t.Errorf("in development mode: %t: %q", development, got)
		}
	}
}

func TestARangeOfAnotherUnitChangesNoEncoding(t *testing.T) {
	t.Parallel()
	h := New(lay(t, "a.js a.js.gz"), "index.php", echoRunner{}, discard())
	r, w := httptest.NewRequest("GET", "/a.js", nil), httptest.NewRecorder()
	r.Header.Set("Accept-Encoding", "gzip")
	r.Header.Set("Range", "items=0-1")
	h.ServeHTTP(w, r)
	if got := w.Header().Get("Content-Encoding"); !strings.Contains(got, "gzip") {
		t.Errorf("%d, encoded as %q", w.Code, got)
	}
}
