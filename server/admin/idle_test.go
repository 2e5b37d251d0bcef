package admin

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"pogod/server/api"
)

func TestContinueAfterIdle(t *testing.T) {
	s := serve(t, &fake{})
	c, err := net.Dial("tcp", s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	answers := bufio.NewReader(c)

	fmt.Fprint(c, "HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
	if r, err := http.ReadResponse(answers, &http.Request{Method: "HEAD"}); err != nil || r.Close {
		t.Fatal(r, err)
	}

	// As after a long rest, the deadline of that answer is over.
	s.ln.mu.Lock()
	for accepted := range s.ln.conns {
		_ = accepted.SetWriteDeadline(time.Unix(1, 0))
	}
	s.ln.mu.Unlock()

	fmt.Fprintf(c, "POST %s/mail/jobs HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n", api.ListQueues.Path)
	fmt.Fprint(c, "Content-Length: 2\r\n\r\n")
	if r, err := http.ReadResponse(answers, nil); err != nil || r.StatusCode != http.StatusContinue {
		t.Fatal(r, err)
	}
}

func TestAnIdleConnectionEndsWhenTheKeySaysSo(t *testing.T) {
	t.Parallel()
	s := onPort(t, &fake{}, nil)
	s.CloseIdleAfter(time.Millisecond)
	start(t, s)

	c := connect(t, s)
	_ = c.SetDeadline(time.Now().Add(idleTimeout / 2))
	fmt.Fprint(c, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
	if answer, err := io.ReadAll(c); err != nil || len(answer) == 0 {
		t.Fatalf("%q, %v", answer, err)
	}
}
