package web

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"pogod/internal/link"
)

// ownSite serves root, of which the configuration says named. The last three are relative to dir.
func ownSite(dir, named, root, own string) (*Handler, *link.WebSpec) {
	spec := &link.WebSpec{Root: dir + named, Index: "index.php", IndexHTML: true}
	for name := range strings.FieldsSeq(own) {
		spec.OwnFiles = append(spec.OwnFiles, dir+name)
	}
	return NewFor(spec, dir+root, nil, echoRunner{}, discard()), spec
}

func expectSent(t *testing.T, h *Handler, sent bool, paths string) {
	t.Helper()
	for path := range strings.FieldsSeq(paths) {
		if _, got := served(t, h, "GET", path); (got == "<?php") != sent {
			t.Errorf("%s gives %q", path, got)
		}
	}
}

func TestOwnFilesAreNeverSent(t *testing.T) {
	t.Parallel()
	dir := lay(t, `index.php a.css key.pem key.pem.gz keys.txt log log.1 log-20270101.gz log-in.html old/pogod.toml
		data/state.db data/https/a.pem data/index.html database.css vault/real live>vault/real a.css.gz>key.pem
		alias>key.pem folder>data/https up>. b/pogod-20270101T031700Z-n1.backup`)
	if err := errors.Join(os.Link(dir+"/key.pem", dir+"/hard"), os.Link(dir+"/data/state.db", dir+"/hard.db")); err != nil {
		t.Fatal(err)
	}
	h, spec := ownSite(dir, "", "", "/key.pem /log /data /live /later")

	const own = `/key.pem /data/../%6bey.pem /key.pem.gz /log /log.1 /log-20270101.gz /old/pogod.toml /data/state.db
		/data/https/a.pem /data/ /vault/real /live /alias /folder/a.pem /up/up/log /hard /hard.db
		/b/pogod-20270101T031700Z-n1.backup`
	expectSent(t, h, false, own)
	expectSent(t, h, true, "/a.css /keys.txt /log-in.html /database.css /up/a.css")

	w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/a.css", nil)
	r.Header.Set("Accept-Encoding", "gzip")
	if h.ServeHTTP(w, r); w.Header().Get("Content-Encoding") != "" {
		t.Error("a key was sent as a sibling")
	}

	if err := os.WriteFile(dir+"/later", []byte("<?php"), 0o600); err != nil {
		t.Fatal(err)
	}
	expectSent(t, h, false, "/later")

	accel := NewAccel(map[string]string{"/": dir}, discard())
	accel.OwnFiles = spec.OwnFiles
	for path := range strings.FieldsSeq(own + " /keys.txt") {
		w := httptest.NewRecorder()
		accel.Send(w, r, http.Header{AccelRedirect: {path}})
		if (w.Code == 200) != (path == "/keys.txt") {
			t.Errorf("a page that names %s gets %d", path, w.Code)
		}
	}
}

func TestOwnFilesOfTheReleaseThatIsStillServed(t *testing.T) {
	t.Parallel()
	dir := lay(t, "1/public/index.php 1/public/key 1/public/a 1/etc/users 1/public/etc>../etc 2/public/key current>2")
	h, _ := ownSite(dir, "/current/public", "/1/public", "/current/public/key /current/etc/users")
	expectSent(t, h, false, "/key /etc/users")
	expectSent(t, h, true, "/a")
}

func TestASiteInTheDataDirectoryIsServed(t *testing.T) {
	t.Parallel()
	dir := lay(t, "https/key public/index.php public/a public/up>..")
	h, _ := ownSite(dir, "/public", "/public", "/")
	expectSent(t, h, false, "/up/https/key")
	expectSent(t, h, true, "/a")
}
