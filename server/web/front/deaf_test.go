package front

import (
	"io"
	"net"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pogod/server/web"
)

// pipes is a listener whose connections are in memory, so that synctest can move their time.
type pipes struct {
	conns chan net.Conn
	once  sync.Once
}

func (p *pipes) Accept() (net.Conn, error) {
	if c, ok := <-p.conns; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

func (p *pipes) Close() error {
	p.once.Do(func() { close(p.conns) })
	return nil
}

func (*pipes) Addr() net.Addr { return &net.TCPAddr{} }

// piped serves one client, who has sent request.
func piped(t *testing.T, h http.Handler, request string) net.Conn {
	t.Helper()
	client, server := net.Pipe()
	ln := &pipes{conns: make(chan net.Conn, 1)}
	ln.conns <- server
	srv := web.NewServer(h, discard())
	go func() { _ = srv.Serve(ln) }() // ended by Close
	t.Cleanup(func() {
		_ = client.Close()
		srv.Close()
		time.Sleep(time.Minute) // of synctest: the server lingers before it closes
	})

	_, err := io.WriteString(client, request)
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
