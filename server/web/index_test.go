package web

import (
	"net/http/httptest"
	"os"
	"strings"
	"testing"
)

func TestIndexHTML(t *testing.T) {
	t.Parallel()
	root := siteRoot(t)
	for _, dir := range []string{"", "/wp", "/.hidden"} {
		if err := os.WriteFile(root+dir+"/index.html", []byte("page"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	handlers := map[string]*Handler{
		"classic": New(root, "index.php", echoRunner{}, discard()),
		"worker":  NewWorker(root, "none.php", echoRunner{}),
		"static":  New(root+"/admin", "index.php", echoRunner{}, discard()),
	}

	for request, want := range map[string]string{
		"classic GET /admin/": "admin", "classic GET /admin?a=1": "/admin/?a=1", "classic GET //admin": "/admin/",
		"classic GET /": "/index.php|", "classic GET /wp/": "/wp/index.php|", "classic GET /.hidden/": "/index.php|",
		"classic POST /admin/": "/index.php|", "classic POST /admin": "/index.php|",
		"classic GET /admin/more": "/index.php|",

		"worker GET /admin/": "admin", "worker GET /": "/none.php|", "worker GET /wp/": "/none.php|",
		"static GET /": "admin",
	} {
		words := strings.Fields(request)
		h, w := handlers[words[0]], httptest.NewRecorder()
		h.IndexHTML = true
		h.ServeHTTP(w, httptest.NewRequest(words[1], words[2], nil))

		got := w.Body.String()
		if w.Code == 301 {
			got = w.Header().Get("Location")
		}
		if got != want {
			t.Errorf("%s: %d %q", request, w.Code, got)
		}
	}
}
