package front

import (
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/phpext/relay"
	"pogod/server/web"
)

// A script prints more than its Content-Length, as an empty line after ?> does. The client gets
// what was announced.
func TestMoreThanContentLength(t *testing.T) {
	t.Parallel()
	p := &Pages{log: discard(), store: newStore(t.TempDir()), accel: web.NewAccel(nil, discard())}
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		x := newExchange(p.store)
		defer x.body.close()
		x.head, x.state = &relay.Answer{Status: 200, Header: http.Header{"Content-Length": {"5"}}}, whole
		x.piece([]byte("hello\n"))
		x.signal()
		p.answer(w, r, x)
	}))
	defer srv.Close()

	if _, body := get(t, srv.Client(), srv.URL); body != "hello" {
		t.Errorf("%q", body)
	}
}

// A script announces a length to let its client go, and continues. A compressed answer has lost that length, so the
// server must end it.
func TestAnswerEndsAtItsLength(t *testing.T) {
	t.Parallel()
	page := strings.Repeat("a line of the page\n", 10_000)
	p := &Pages{log: discard(), store: newStore(t.TempDir()), accel: web.NewAccel(nil, discard())}
	srv := httptest.NewServer(web.Compress(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		x := newExchange(p.store)
		defer x.body.close()
		x.head = &relay.Answer{Status: 200, Header: http.Header{
			"Content-Type": {"text/html"}, "Content-Length": {strconv.Itoa(len(page))},
		}}
		x.piece([]byte(page))
		x.signal()
		if _, next := p.answer(w, r, x); next != goesOn {
			t.Error("the script is told that its client has gone")
		}
	}), p.admitEncoder))
	defer srv.Close()

	srv.Client().Timeout = 20 * time.Second
	if _, body := get(t, srv.Client(), srv.URL); body != page {
		t.Errorf("%d bytes of %d", len(body), len(page))
	}
}
