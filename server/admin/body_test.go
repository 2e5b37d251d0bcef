package admin

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/queue/client"
	"pogod/server/api"
)

// pushing is a connection on which a push of so many bytes is under way.
func pushing(t *testing.T, s *Server, bytes int, more string) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(60 * time.Second))
	fmt.Fprintf(c, "POST %s/mail/jobs HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %d\r\n\r\n%s",
		api.ListQueues.Path, asJSON, bytes, more)
	return c
}

func answerOn(t *testing.T, c net.Conn) (*http.Response, string) {
	t.Helper()
	r, err := http.ReadResponse(bufio.NewReader(c), &http.Request{Method: "POST"})
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r, string(body)
}

func (b *budget) inUse() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.used
}

// until waits for what has no other signal.
func until(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for begin := time.Now(); !ok(); time.Sleep(5 * time.Millisecond) {
		if time.Since(begin) > 30*time.Second {
			t.Fatal("not within 30 s: " + what)
		}
	}
}

// However many connections send long bodies, those that are held at once are bounded; a
// push over the bound learns when to come again, and others are served.
func TestBodiesAreBounded(t *testing.T) {
	t.Parallel()
	s := serve(t, &queued{fake: &fake{status: some}})
	const long = 16 << 20
	begin := `{"payload":"`
	var under []net.Conn
	for range maxBodies / long {
		under = append(under, pushing(t, s, long, begin))
	}
	until(t, "all are read", func() bool { return s.budget.inUse() == maxBodies })
	for range 3 * maxBodies / long {
		r, body := answerOn(t, pushing(t, s, long, begin))
		got := problemOf(t, "a push too many", r, body)
		if got != 503 || r.Header.Get("Retry-After") != "1" || !r.Close ||
			!strings.Contains(body, "bodies of 64 MiB are already in progress") {
			t.Fatal(r.StatusCode, r.Header, body)
		}
	}
	short := `{"payload":"short"}`
	if r, body := answerOn(t, pushing(t, s, len(short), short)); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	chunked := "POST " + api.ListQueues.Path + "/mail/jobs HTTP/1.1\r\nHost: localhost\r\n" + asJSON +
		"Transfer-Encoding: chunked\r\n\r\n"
	if r, body := send(t, s, chunked+"13\r\n"+short+"\r\n0\r\n\r\n"); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	if r, body := send(t, s, chunked+"2000\r\n"+strings.Repeat(" ", 0x2000)+"\r\n0\r\n\r\n"); r.StatusCode != 503 {
		t.Error(r.StatusCode, body)
	}

	// One that is answered, and one whose client goes, free their bytes; on a slow machine those that
	// send nothing for the read time-out do, too.
	rest := strings.Repeat("x", long-len(begin)-2) + `"}`
	if _, err := io.WriteString(under[0], rest); err != nil {
		t.Fatal(err)
	}
	if r, body := answerOn(t, under[0]); r.StatusCode != 200 {
		t.Fatal(r.StatusCode, body)
	}
	until(t, "a share is given back", func() bool { return s.budget.inUse() <= maxBodies-long })
	_ = under[1].Close()
	until(t, "another is given back", func() bool { return s.budget.inUse() <= maxBodies-2*long })
	// The connection that was answered is kept, its body is not.
	next := pushing(t, s, long, begin)
	if _, err := io.WriteString(next, rest); err != nil {
		t.Fatal(err)
	}
	if r, body := answerOn(t, next); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	for _, c := range under[2:] {
		_ = c.Close()
	}
	until(t, "all is given back", func() bool { return s.budget.inUse() == 0 })
}

// A share is held while its push is worked on, not only while it is read.
func TestShareIsHeldUntilTheAnswer(t *testing.T) {
	t.Parallel()
	src := &slow{queued: &queued{fake: &fake{status: some}}, entered: make(chan struct{}), release: make(chan struct{})}
	s := serve(t, src)
	text := `{"payload":"` + strings.Repeat("x", 1<<20) + `"}`
	c := pushing(t, s, len(text), text)
	<-src.entered
	if got := s.budget.inUse(); got != len(text) {
		t.Error(got)
	}
	close(src.release)
	if r, body := answerOn(t, c); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	until(t, "it is given back", func() bool { return s.budget.inUse() == 0 })
}

type slow struct {
	*queued
	entered, release chan struct{}
}

func (q *slow) PushWith(ctx context.Context, name string, payload []byte, o client.PushOptions) (client.Pushed, error) {
	close(q.entered)
	<-q.release
	return q.queued.PushWith(ctx, name, payload, o)
}

// The budget is exact, and a refusal takes nothing from it.
func TestBudget(t *testing.T) {
	t.Parallel()
	var b budget
	if !b.take(maxBodies-10) || b.take(11) || !b.take(10) || b.take(1) || b.used != maxBodies {
		t.Errorf("%d are used", b.used)
	}

	b.release(maxBodies - 10)
	b.release(10)
	if b.used != 0 {
		t.Errorf("%d are used", b.used)
	}
}

// A body that ends before its Content-Length is not acted on, and its bytes return to the budget.
func TestTruncatedBody(t *testing.T) {
	t.Parallel()
	s := serve(t, &queued{fake: &fake{status: some}})
	c := pushing(t, s, 1<<20, `{"payload":"a"}`)
	if err := c.(*net.TCPConn).CloseWrite(); err != nil {
		t.Fatal(err)
	}
	if r, body := answerOn(t, c); r.StatusCode != 400 || !r.Close || s.budget.inUse() != 0 {
		t.Error(r.StatusCode, body, s.budget.inUse())
	}
}
