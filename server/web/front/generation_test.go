package front

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"pogod/phpext/relay"
	"pogod/server/web"
)

// number answers with the generation that it belongs to.
type number uint64

func (n number) ServePage(w http.ResponseWriter, _ *http.Request, _, _ string) <-chan struct{} {
	_, _ = io.WriteString(w, strconv.Itoa(int(n)))
	return nil
}

// A process of an older generation, which does not know yet that it is to leave, gets no request
// once a newer one has answered.
func TestNewestGenerationAlone(t *testing.T) {
	t.Parallel()
	socket := filepath.Join(t.TempDir(), "s")
	first, err := net.ListenUnix("unix", &net.UnixAddr{Name: socket, Net: "unix"})
	if err != nil {
		t.Fatal(err)
	}
	file, err := first.File()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	leave := make(chan struct{})
	var serving sync.WaitGroup
	serve := func(generation uint64) {
		ln, err := net.FileListener(file)
		if err != nil {
			t.Fatal(err)
		}
		serving.Go(func() {
			cfg := relay.Config{Generation: generation, Log: discard()}
			if err := ServeScripts(ln.(*net.UnixListener), number(generation), cfg, leave); err != nil {
				t.Error(err)
			}
		})
	}
	pages := NewPages(socket, t.TempDir(), discard())
	defer serving.Wait()
	defer close(leave)
	defer pages.Close()
	site := web.NewWorker(t.TempDir(), "index.php", pages)
	ask := func() string {
		w := httptest.NewRecorder()
		site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/", nil))
		return w.Body.String()
	}

	serve(1)
	if got := ask(); got != "1" {
		t.Errorf("%q", got)
	}
	serve(2)
	waitFor(t, "the new generation answers", func() bool { return ask() == "2" })
	var asking sync.WaitGroup
	for range 4 {
		asking.Go(func() {
			for range 100 {
				if got := ask(); got != "2" {
					t.Errorf("%q after the new generation has answered", got)
					return
				}
			}
		})
	}
	asking.Wait()
}
