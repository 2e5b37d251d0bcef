package front

import (
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/bubble"
	"pogod/server/web"
)

// piped serves one client, who has sent request.
func piped(t *testing.T, h http.Handler, request string) net.Conn {
	t.Helper()
	ln := bubble.Listen()
	srv := web.NewServer(h, discard())
	go func() { _ = srv.Serve(ln) }() // ended by Close
	client, err := ln.Dial()
	noError(t, err)
	t.Cleanup(func() {
		_ = client.Close()
		srv.Close()
		time.Sleep(time.Minute) // of synctest: the server lingers before it closes
	})

	_, err = io.WriteString(client, request)
	noError(t, err)
	return client
}

// A client of HTTP/2 that does not read its socket cannot be told that its stream has ended. It is
// cut off all the same: it holds the room of its answer, and perhaps a PHP process.
func TestDeafClientOfHTTP2(t *testing.T) {
	t.Parallel()
	const request = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" +
		"\x00\x00\x00\x04\x00\x00\x00\x00\x00" + // SETTINGS
		"\x00\x00\x03\x01\x05\x00\x00\x00\x01\x82\x86\x84" // HEADERS: GET http /

	synctest.Test(t, func(t *testing.T) {
		cut := make(chan struct{})
		piped(t, newStore("").paced(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.Copy(w, zeros{})
			close(cut)
		})), request)

		select {
		case <-cut:
		case <-time.After(time.Hour):
			t.Error("it is not cut off")
		}
	})
}
