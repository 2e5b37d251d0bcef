package front

import (
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

const announcesBody = "GET / HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n"

// net/http itself reads a body that nobody wanted: that of a request for a file, or one that found
// no room. A client that never sends it is cut off.
func TestUnwantedBodyNeverComes(t *testing.T) {
	t.Parallel()
	p := &Pages{log: discard(), store: newStore("/nowhere")}
	for name, h := range map[string]http.HandlerFunc{
		"no page": http.NotFound,
		"no room": func(w http.ResponseWriter, r *http.Request) { p.Run(w, r, "/index.php", "") },
	} {
		synctest.Test(t, func(t *testing.T) {
			client := piped(t, p.store.paced(h), announcesBody)
			_ = client.SetReadDeadline(time.Now().Add(time.Hour))
			if _, err := io.ReadAll(client); err != nil {
				t.Errorf("%s: it is not cut off: %v", name, err)
			}
		})
	}
}

// The body of a page may take as long as it keeps moving.
func TestUploadOutlastsPatience(t *testing.T) {
	t.Parallel()
	s := newStore(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		received := make(chan error, 1)
		client := piped(t, s.paced(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			b, err := s.receive(w, r)
			if received <- err; err == nil {
				b.close()
			}
		})), announcesBody)

		_ = client.SetWriteDeadline(time.Now().Add(time.Hour))
		for range 10 {
			time.Sleep(patience / 2)
			_, _ = client.Write(make([]byte, 10_000))
		}
		noError(t, <-received)
	})
}
