package web

import (
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestAccelStaysInside(t *testing.T) {
	t.Parallel()
	root := siteRoot(t)
	if err := errors.Join(
		os.Symlink("app.css", root+"/same"), os.Symlink("../secret.txt", root+"/out"),
		os.Symlink(filepath.Dir(root)+"/secret.txt", root+"/absolute"), syscall.Mkfifo(root+"/pipe", 0o600),
		os.WriteFile(root+"/100%.txt", []byte("all"), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	a := NewAccel(map[string]string{"/in/": root, "/in/deep/": root + "/storage", "/gone/": root + "/gone"}, discard())

	for target, want := range map[string]string{
		"/in/app.css": "css", "/in//app.css?v=1": "css", "/in/same": "css", "/in/deep/a.txt": "stored",
		"/in/sp%20ace/%C3%BC.txt": "space", "/in/sp ace/ü.txt": "space", "/in/100%.txt": "all",

		"/in/../secret.txt": "", "/in/%2e%2e%2fsecret.txt": "", "/in/admin/../app.css": "", "/in/out": "",
		"/in/absolute": "", "/in/storage/a.txt": "", "/in/" + root + "/app.css": "", "/in/app.css%00": "",
		"/in/": "", "/in/admin": "", "/in/pipe": "", "/in/app.css/": "", "/inapp.css": "", "/app.css": "",
		"/gone/a": "", "@named": "", root + "/app.css": "",
	} {
		w := httptest.NewRecorder()
		a.Send(w, httptest.NewRequest("GET", "/", nil), http.Header{AccelRedirect: {target}})
		if want == "" && w.Code != 404 || want != "" && (w.Code != 200 || w.Body.String() != want) {
			t.Errorf("%s: %d %q", target, w.Code, w.Body)
		}
	}
}

func TestAccelHeaders(t *testing.T) {
	t.Parallel()
	a := NewAccel(map[string]string{"/in/": siteRoot(t)}, discard())
	script := http.Header{
		AccelRedirect: {"/in/app.css"}, "Content-Type": {"a/b"}, "Content-Disposition": {"attachment"},
		"Set-Cookie": {"a=1", "b=2"}, "Cache-Control": {"private"}, "Expires": {"0"},
		"Content-Length": {"0"}, "Content-Encoding": {"gzip"}, "Etag": {`"own"`}, "X-Other": {"1"},
	}
	send := func(method, name, value string) *httptest.ResponseRecorder {
		w, r := httptest.NewRecorder(), httptest.NewRequest(method, "/", nil)
		r.Header.Set(name, value)
		a.Send(w, r, script)
		return w
	}

	w := send("POST", "Range", "bytes=1-")
	h := w.Header()
	if w.Code != 206 || w.Body.String() != "ss" || len(h["Set-Cookie"]) != 2 || h.Get("Content-Length") != "2" ||
		h.Get("Etag") == `"own"` || h.Get(AccelRedirect)+h.Get("Content-Encoding")+h.Get("X-Other") != "" {
		t.Error(w.Code, w.Body, h)
	}
	for _, name := range []string{"Content-Type", "Content-Disposition", "Cache-Control", "Expires"} {
		if h.Get(name) != script.Get(name) {
			t.Errorf("%s: %q", name, h.Get(name))
		}
	}
	if w := send("POST", "If-None-Match", h.Get("Etag")); w.Code != 304 {
		t.Error(w.Code)
	}
	if w := send("HEAD", "Accept", "*/*"); w.Code != 200 || w.Body.Len() != 0 {
		t.Error(w.Code, w.Body)
	}
}

func TestAccelOffer(t *testing.T) {
	t.Parallel()
	root, err := filepath.EvalSymlinks(siteRoot(t))
	if err != nil {
		t.Fatal(err)
	}
	h := http.Header{"X-Accel-Mapping": {"/=/in/"}, "X-Sendfile-Type": {"X-Sendfile"}}
	NewAccel(map[string]string{"/a/": "/no where", "/b/": root + "/storage"}, discard()).Offer(h)

	want := quoted(filepath.Dir(root)+"/storage/") + `=/b/,"/no where/"=/a/`
	if len(h["X-Accel-Mapping"]) != 1 || h.Get("X-Accel-Mapping") != want || h.Get("X-Sendfile-Type") != AccelRedirect {
		t.Error(h)
	}
}

func TestAFileThatNobodySendsIsLoggedOnce(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	a := NewAccel(nil, slog.New(slog.NewTextHandler(&log, nil)))
	for _, script := range []http.Header{{AccelRedirect: {"/in/7.pdf"}}, {sendfile: {"/srv/7.pdf"}}} {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil)
		a.Send(w, r, script)
		if !a.Takes(r, script) || w.Code != 500 || strings.Count(log.String(), "[web] accel_redirect") != 1 {
			t.Error(script, w.Code, &log)
		}
	}
}
