package relay

import (
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const within = 20 * time.Second

// script answers a request, and says whether it goes on afterwards: then ended is closed at its end.
type script func(w http.ResponseWriter, r *http.Request) (ended <-chan struct{})

// served is a Server, and a front that has connected to it.
type served struct {
	t     *testing.T
	path  string
	front *net.UnixConn
	in    *Reader
	leave chan struct{}
	*Server
}

// serve answers all requests with a script.
func serve(t *testing.T, cfg Config, run script) *served {
	t.Helper()
	s := listen(t, cfg)
	go func() { // ended by leave
		for x := s.Next(); x != nil; x = s.Next() {
			if ended := run(x, x.Request); ended != nil {
				x.End(Outcome{})
				<-ended
			}
			x.Free(Outcome{})
		}
	}()
	return s
}

// listen leaves it to the test to call Next.
func listen(t *testing.T, cfg Config) *served {
	t.Helper()
	dir, err := os.MkdirTemp("", "relay") // that of t is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	s := &served{t: t, path: filepath.Join(dir, "s"), leave: make(chan struct{})}
	ln, err := net.ListenUnix("unix", &net.UnixAddr{Name: s.path, Net: "unix"})
	if err != nil {
		t.Fatal(err)
	}
	cfg.Log = slog.New(slog.DiscardHandler)
	if s.Server, err = NewServer(ln, cfg, s.leave); err != nil {
		t.Fatal(err)
	}
	s.connect()
	t.Cleanup(func() {
		_ = s.front.Close()
		_ = os.RemoveAll(dir)
	})
	return s
}

func (s *served) connect() {
	s.t.Helper()
	conn, err := net.Dial("unix", s.path)
	if err != nil {
		s.t.Fatal(err)
	}
	_ = conn.SetDeadline(time.Now().Add(within))
	s.front = conn.(*net.UnixConn)
	s.in = NewReader(s.front)
}

func (s *served) ask(path string) {
	s.t.Helper()
	frame, err := AppendPage(nil, &Page{
		Request: &http.Request{Method: "GET", URL: &url.URL{Path: path}, Header: http.Header{}}, Script: "/index.php",
	})
	if err != nil {
		s.t.Fatal(err)
	}
	if _, err := s.front.Write(frame); err != nil {
		s.t.Fatal(err)
	}
}

// hear expects frames with these operations; Piece alone has its bytes compared.
func (s *served) hear(want ...any) {
	s.t.Helper()
	for _, w := range want {
		op, frame, err := s.in.Next()
		if err != nil {
			s.t.Fatalf("%v in the place of %v", err, w)
		}
		if text, ok := w.(string); ok && (op != Piece || string(frame) != text) || !ok && op != w {
			s.t.Fatalf("operation %d %q, not %v", op, frame, w)
		}
	}
}

func (s *served) isLeft() {
	s.t.Helper()
	select {
	case <-s.Done():
		if err := s.Err(); err != nil {
			s.t.Error(err)
		}
	case <-time.After(within):
		s.t.Fatal("it does not leave")
	}
}

func hello(w http.ResponseWriter, _ *http.Request) <-chan struct{} {
	_, _ = io.WriteString(w, "hello")
	return nil
}

// A process that is to leave waits until the front has no more, and answers a request that
// crossed its word.
func TestLeaveCrossed(t *testing.T) {
	t.Parallel()
	s := serve(t, Config{}, hello)
	s.hear(Hello, Free)
	s.ask("/")
	s.hear(Head, "hello", End, Free)
	close(s.leave)
	s.hear(Leaving)
	s.ask("/") // the front had not read it
	s.hear(Head, "hello", End, Free)
	select {
	case <-s.Done():
		t.Fatal("it has left while the front could ask:", s.Err())
	case <-time.After(50 * time.Millisecond):
	}
	_ = s.front.CloseWrite()
	s.isLeft()
}

// One that is told while it works says so before it is free, and one without a front leaves
// at once.
func TestLeaveBusy(t *testing.T) {
	t.Parallel()
	began, end := make(chan struct{}), make(chan struct{})
	s := serve(t, Config{}, func(http.ResponseWriter, *http.Request) <-chan struct{} {
		close(began)
		<-end
		return nil
	})
	s.hear(Hello, Free)
	s.ask("/")
	<-began
	close(s.leave)
	close(end)
	s.hear(Head, End, Leaving, Free)
	_ = s.front.CloseWrite()
	s.isLeft()

	s = serve(t, Config{}, hello)
	s.hear(Hello, Free)
	_ = s.front.Close()
	time.Sleep(20 * time.Millisecond) // it accepts again, or is about to: both are right
	close(s.leave)
	s.isLeft()
}

// A process serves the next front when one has ended.
func TestNextFront(t *testing.T) {
	t.Parallel()
	s := serve(t, Config{}, hello)
	for range 3 {
		s.hear(Hello, Free)
		s.ask("/")
		s.hear(Head, "hello", End, Free)
		_ = s.front.Close()
		s.connect()
	}
	s.hear(Hello, Free)
	close(s.leave)
	s.hear(Leaving)
	_ = s.front.Close()
	s.isLeft()
}

// Pieces come with a flush, or when there is much; the process is free when the script has
// ended, which may be long after the answer.
func TestAnswer(t *testing.T) {
	t.Parallel()
	next := make(chan struct{})
	overdue := make(chan struct{})
	ended := make(chan struct{})
	cfg := Config{FinishTimeout: 10 * time.Millisecond, Overdue: func(<-chan struct{}) { close(overdue) }}
	s := serve(t, cfg, func(w http.ResponseWriter, _ *http.Request) <-chan struct{} {
		_, _ = io.WriteString(w, "a")
		_, _ = io.WriteString(w, "b")
		_ = http.NewResponseController(w).Flush()
		<-next
		_, _ = io.WriteString(w, strings.Repeat("c", sendAt))
		return ended
	})
	s.hear(Hello, Free)
	s.ask("/")
	s.hear(Head, "ab")
	next <- struct{}{}
	got := 0
	for op := Piece; op != End; {
		var frame []byte
		var err error
		if op, frame, err = s.in.Next(); err != nil {
			t.Fatal(err)
		}
		if op == Piece {
			got += len(frame)
		}
	}
	if got != sendAt {
		t.Errorf("%d bytes", got)
	}
	<-overdue
	close(ended)
	s.hear(Free)
	_ = s.front.Close()
	close(s.leave)
	s.isLeft()
}

// An Abort concerns its own request, and the end of a front the one that has begun its answer.
func TestAbort(t *testing.T) {
	t.Parallel()
	gone := make(chan struct{}, 1)
	s := serve(t, Config{}, func(w http.ResponseWriter, r *http.Request) <-chan struct{} {
		if r.URL.Path == "/" {
			return hello(w, r)
		}
		if r.URL.Path == "/stream" {
			_ = http.NewResponseController(w).Flush() // the front may have gone
		}
		for r.Context().Err() == nil { // only a question finds it out
			time.Sleep(lookEvery)
		}
		gone <- struct{}{}
		return nil
	})
	s.hear(Hello, Free)
	s.ask("/")
	s.hear(Head, "hello", End, Free)
	s.ask("/wait")
	_, _ = s.front.Write(AppendAbort(nil, 1)) // it comes late
	select {
	case <-gone:
		t.Error("another request was aborted")
	case <-time.After(50 * time.Millisecond):
	}
	_, _ = s.front.Write(AppendAbort(nil, 2))
	<-gone
	s.hear(Free) // nobody wants an answer
	s.ask("/stream")
	_ = s.front.Close()
	<-gone
	close(s.leave)
	s.isLeft()
}

// A script that works on after its request keeps its process, also when that is to leave, and has no FinishTimeout.
func TestClosedRequestIsNotFree(t *testing.T) {
	t.Parallel()
	s := listen(t, Config{FinishTimeout: time.Millisecond, Overdue: func(<-chan struct{}) { t.Error("it is overdue") }})
	s.ask("/")
	x := s.Next()
	x.Close(Outcome{})
	s.hear(Hello, Free, Head, End)

	close(s.leave)
	_ = s.front.SetReadDeadline(time.Now().Add(50 * time.Millisecond))
	if n, _ := s.front.Read(make([]byte, 1)); n > 0 {
		t.Fatal("the front has heard more")
	}
	_ = s.front.SetReadDeadline(time.Now().Add(within))

	x.Free(Outcome{})
	s.hear(Leaving, Free)
	_ = s.front.CloseWrite()
	if s.Next() != nil {
		t.Error("it has got a request")
	}
	s.isLeft()
}

// The time for finishing is each script's own, and a script is reported once.
func TestFinishing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var f finishing
		var reported []<-chan struct{}
		report := func(ended <-chan struct{}) { reported = append(reported, ended) }
		look := func(after, wantNext time.Duration, wantReports int) {
			t.Helper()
			<-time.After(after)
			next := f.look(&Config{FinishTimeout: time.Minute, Overdue: report})
			if next != wantNext || len(reported) != wantReports {
				t.Fatalf("it looks again in %v, after %d reports", next, len(reported))
			}
		}

		f.begin()
		look(50*time.Second, 10*time.Second, 0)
		f.end()
		f.begin()
		look(10*time.Second, 50*time.Second, 0)
		look(50*time.Second, time.Minute, 1)
		look(time.Minute, time.Minute, 1)
		f.end()
		<-reported[0]
		look(time.Hour, time.Minute, 1)
	})
}
