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

	"pogod/internal/await"
	"pogod/internal/memory"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/status"
)

func connect(t *testing.T, s *Server) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(2 * time.Minute))
	return c
}

// pushing is a connection on which a push of so many bytes is under way.
func pushing(t *testing.T, s *Server, bytes int, more string) net.Conn {
	t.Helper()
	c := connect(t, s)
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

// serveSmall serves with the budget of 64 MiB, in which a body of 1 MiB leaves no room for its like.
func serveSmall(t *testing.T, src status.Source, patience time.Duration) *Server {
	t.Helper()
	s := onPort(t, src, nil)
	s.Share(memory.NewBudget(64<<20, func() time.Duration { return patience }))
	start(t, s)
	return s
}

func (s *Server) inUse() int { return int(s.budget.Stats().Used) }

var longPush = `{"payload":"` + strings.Repeat("x", 1_000_000) + `"}`

// A push without room learns why after it has sent all, and small ones are served.
func TestBodiesAreBounded(t *testing.T) {
	t.Parallel()
	s := serveSmall(t, &queued{fake: &fake{status: some}}, time.Millisecond)
	for _, size := range []int{1 << 20, 16 << 20} {
		other := s.budget.For(memory.Change)
		other.Await(size)
	}

	r, body := answerOn(t, pushing(t, s, len(longPush), longPush))
	if problemOf(t, "a push too many", r, body) != 503 || r.Header.Get("Retry-After") != "1" ||
		!strings.Contains(body, "the node is busy") || !strings.Contains(body, `"not_accepted":true`) {
		t.Fatal(r.StatusCode, r.Header, body)
	}
	short := `{"payload":"short"}`
	if r, body := answerOn(t, pushing(t, s, len(short), short)); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	for text, want := range map[string]int{short: 200, longPush: 503} {
		if r, body := send(t, s, chunkedPush(text)); r.StatusCode != want {
			t.Error(r.StatusCode, body)
		}
	}
}

func chunkedPush(body string) string {
	return fmt.Sprintf("POST %s/mail/jobs HTTP/1.1\r\nHost: localhost\r\n%sTransfer-Encoding: chunked\r\n\r\n"+
		"%x\r\n%s\r\n0\r\n\r\n", api.ListQueues.Path, asJSON, len(body), body)
}

func TestABodyWaitsUntilAnotherClientGoes(t *testing.T) {
	t.Parallel()
	s := serveSmall(t, &queued{fake: &fake{status: some}}, time.Hour)
	first := pushing(t, s, 1<<20, "{")
	await.Until(t, "it is read", func() bool { return s.inUse() > 0 })

	second := connect(t, s)
	go fmt.Fprint(second, chunkedPush(strings.Repeat(" ", 2<<20)+longPush)) // ends with the connection, at the latest
	await.Until(t, "the second waits", func() bool { return s.budget.Stats().Waiting > 0 })
	_ = first.Close()

	if r, body := answerOn(t, second); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	await.Until(t, "all is given back", func() bool { return s.inUse() == 0 })
}

// A share is held while its push is worked on, not only while it is read.
func TestShareIsHeldUntilTheAnswer(t *testing.T) {
	t.Parallel()
	src := &slow{queued: &queued{fake: &fake{status: some}}, entered: make(chan struct{}), release: make(chan struct{})}
	s := serveSmall(t, src, time.Hour)
	c := pushing(t, s, len(longPush), longPush)
	<-src.entered
	if got := s.inUse(); got != len(longPush) {
		t.Error(got)
	}
	close(src.release)
	if r, body := answerOn(t, c); r.StatusCode != 200 {
		t.Error(r.StatusCode, body)
	}
	await.Until(t, "it is given back", func() bool { return s.inUse() == 0 })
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

// A body that ends before its Content-Length is not acted on, and its bytes return to the budget.
func TestTruncatedBody(t *testing.T) {
	t.Parallel()
	s := serveSmall(t, &queued{fake: &fake{status: some}}, time.Hour)
	c := pushing(t, s, 1<<20, `{"payload":"a"}`)
	if err := c.(*net.TCPConn).CloseWrite(); err != nil {
		t.Fatal(err)
	}
	if r, body := answerOn(t, c); r.StatusCode != 400 || !r.Close || s.inUse() != 0 {
		t.Error(r.StatusCode, body, s.inUse())
	}
}

func TestAChunkedBodyNeedsNoMoreFreeMemoryThanOneWithALength(t *testing.T) {
	t.Parallel()
	s := onPort(t, &queued{fake: &fake{status: some}}, nil)
	free := memory.NewHeadroom(func() int64 { return 60 << 20 })
	s.Share(memory.NewBudget(64<<20, func() time.Duration { return time.Second }).Within(free))
	start(t, s)

	for size, want := range map[int]int{3 << 20: 200, 15 << 19: 503, 9 << 20: 503} {
		if r, body := send(t, s, chunkedPush(`{"payload":"a"}`+strings.Repeat(" ", size))); r.StatusCode != want {
			t.Error(size, r.StatusCode, body)
		}
	}
}
