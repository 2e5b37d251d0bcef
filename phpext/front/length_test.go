package front

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"pogod/phpext/relay"
)

// A script prints more than its Content-Length, as an empty line after ?> does. The client gets
// what was announced.
func TestMoreThanContentLength(t *testing.T) {
	t.Parallel()
	p := &Pages{log: discard(), store: newStore(t.TempDir())}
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
