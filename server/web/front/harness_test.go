package front

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/leaktest"
	"pogod/internal/link"
	"pogod/phpext/relay"
	"pogod/server/web/traffic"
)

// patience bounds a wait in a test that fails.
const within = 30 * time.Second

// asPHP in the environment makes the test binary a PHP process.
const asPHP = "POGOD_TEST_AS_PHP"

func TestMain(m *testing.M) {
	if os.Getenv(asPHP) != "" {
		if err := beProcess(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	leaktest.Main(m)
}

// beProcess serves scripts at descriptor 3 until SIGTERM.
func beProcess() error {
	ln, err := net.FileListener(os.NewFile(3, "pages"))
	if err != nil {
		return err
	}
	leave := make(chan struct{})
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	go func() { // ended by the signal, or with the process
		<-signals
		close(leave)
	}()
	fmt.Println("ready")
	cfg := relay.Config{Log: slog.Default(), FinishTimeout: time.Second, Overdue: overdue}
	cfg.TellsPID = true
	return ServeScripts(ln.(*net.UnixListener), scripts{}, cfg, leave)
}

// isEndless says that the script of this process has no end.
var isEndless atomic.Bool

// overdue ends the process of an endless script. Others are late because the machine is busy.
func overdue(<-chan struct{}) {
	if isEndless.Load() {
		os.Exit(9)
	}
}

// scripts stand for PHP.
type scripts struct{}

// echoed is what /echo answers.
type echoed struct {
	Method, Host, Remote, URI, Path, Query, Proto, Script, Info string
	TLS                                                         bool
	Header                                                      http.Header
	Length                                                      int64
	Hash                                                        string
	PID                                                         int
}

func (scripts) ServePage(w http.ResponseWriter, r *http.Request, script, info string) (ended <-chan struct{}) {
	q := r.URL.Query()
	number := func(name string) int { n, _ := strconv.Atoi(q.Get(name)); return n }
	flush := func() { _ = http.NewResponseController(w).Flush() }
	switch strings.TrimPrefix(r.URL.Path, "/") {
	case "hello":
		_, _ = io.WriteString(w, "hello")
	case "mark":
		body, _ := io.ReadAll(r.Body)
		mark(q.Get("mark"), string(body))
	case "echo":
		echoRequest(w, r, script, info)
	case "sleep":
		time.Sleep(time.Duration(number("ms")) * time.Millisecond)
		_, _ = io.WriteString(w, "slept")
	case "hold": // until the test makes its mark
		for marks(q.Get("mark")) == 0 && r.Context().Err() == nil {
			time.Sleep(50 * time.Millisecond)
		}
		_, _ = io.WriteString(w, "held")
	case "work": // keeps its processor busy outside of Go, as PHP does
		work(w, number("kb"))
	case "big":
		part := bytes.Repeat([]byte("0123456789abcdef"), 1<<8) // 4 KiB, as PHP writes
		for n := number("kb"); n > 0; n -= 4 {
			if _, err := w.Write(part); err != nil || r.Context().Err() != nil { // as PHP ends a script
				return nil
			}
		}
		if file := q.Get("mark"); file != "" {
			mark(file, "written")
		}
	case "events":
		w.Header().Set("Content-Type", cmp.Or(q.Get("type"), "text/event-stream"))
		for i := 0; r.Context().Err() == nil; i++ {
			_, _ = fmt.Fprintf(w, "data: %d\n\n", i)
			flush()
			awaitGone(r, time.Duration(number("ms"))*time.Millisecond)
		}
		mark(q.Get("mark"), "gone")
	case "hints":
		sendHints(w, number("status"))
	case "late":
		failLate(w, r)
	case "endless":
		_, _ = io.WriteString(w, "done")
		isEndless.Store(true)
		return make(chan struct{})
	case "finish":
		_, _ = io.WriteString(w, "done")
		done := make(chan struct{})
		go func() { // ended by its sleep and its gate
			time.Sleep(time.Duration(number("ms")) * time.Millisecond)
			for q.Has("gate") && marks(q.Get("gate")) == 0 {
				time.Sleep(5 * time.Millisecond)
			}
			mark(q.Get("mark"), "finished")
			close(done)
		}()
		return done
	case "crash":
		if q.Has("half") {
			_, _ = io.WriteString(w, "half")
			flush()
			time.Sleep(10 * time.Millisecond)
		}
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		select {}
	default:
		w.WriteHeader(http.StatusNotFound)
	}
	return nil
}

func mark(file, text string) {
	f, err := os.OpenFile(file, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		panic(err)
	}
	_, _ = f.WriteString(text + "\n")
	_ = f.Close()
}

// fleet are PHP processes on one socket.
type fleet struct {
	t    testing.TB
	path string
	file *os.File

	mu  sync.Mutex // guards all
	all map[*exec.Cmd]chan struct{}
}

// startFleet opens a socket and starts n processes, which end with the test.
func startFleet(t testing.TB, n int) *fleet {
	t.Helper()
	dir, err := os.MkdirTemp("", "pogod-front") // that of t is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	f := &fleet{t: t, path: filepath.Join(dir, "pages"), all: map[*exec.Cmd]chan struct{}{}}
	ln, err := net.ListenUnix("unix", &net.UnixAddr{Name: f.path, Net: "unix"})
	if err != nil {
		t.Fatal(err)
	}
	if f.file, err = ln.File(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		f.mu.Lock()
		var ends []chan struct{}
		for cmd, end := range f.all {
			_ = cmd.Process.Kill()
			ends = append(ends, end)
		}
		f.mu.Unlock()
		for _, end := range ends {
			<-end
		}
		_ = ln.Close()
		_ = f.file.Close()
		_ = os.RemoveAll(dir)
	})
	for range n {
		f.start()
	}
	return f
}

// start starts a process. ended is closed when it has.
func (f *fleet) start() (cmd *exec.Cmd, ended chan struct{}) {
	cmd = exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), asPHP+"=1", "GOMAXPROCS=1")
	cmd.ExtraFiles = []*os.File{f.file}
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err == nil {
		_, err = io.ReadFull(out, make([]byte, len("ready\n")))
	}
	if err != nil {
		f.t.Error(err)
		return nil, nil
	}
	ended = make(chan struct{})
	f.mu.Lock()
	f.all[cmd] = ended
	f.mu.Unlock()
	go func() { // ended by the process
		_ = cmd.Wait()
		f.mu.Lock()
		delete(f.all, cmd)
		f.mu.Unlock()
		close(ended)
	}()
	return cmd, ended
}

// now are the processes that run.
func (f *fleet) now() (all []*exec.Cmd) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for cmd := range f.all {
		all = append(all, cmd)
	}
	return all
}

// fakeNode is the node of a front.
type fakeNode struct {
	path    string
	ready   chan *link.Conn
	lines   chan string
	figures chan link.PageFigures
	tallies chan traffic.Tally
}

func startNode(t testing.TB) *fakeNode {
	t.Helper()
	dir, err := os.MkdirTemp("", "pogod-node")
	if err != nil {
		t.Fatal(err)
	}
	n := &fakeNode{
		path: filepath.Join(dir, "s"), ready: make(chan *link.Conn, 4),
		lines: make(chan string, 1000), figures: make(chan link.PageFigures, 1000),
		tallies: make(chan traffic.Tally, 1000),
	}
	srv, err := link.Listen(n.path, n, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		srv.Close()
		_ = os.RemoveAll(dir)
	})
	return n
}

func (n *fakeNode) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	switch op {
	case link.Ready:
		if err := c.Send(link.Request(nil, link.Begin)); err != nil {
			return err
		}
		n.ready <- c
	case link.Access:
		n.lines <- f.String()
	case link.Pages:
		var now link.PageFigures
		if err := json.Unmarshal(f.Bytes(), &now); err != nil {
			return err
		}
		n.figures <- now
	case link.Tally:
		tally, err := traffic.DecodeTally(f.Bytes())
		n.tallies <- tally
		return err
	default:
		return fmt.Errorf("operation %d", op)
	}
	return nil
}

func (n *fakeNode) Closed(*link.Conn) {}

// running is a front.
type running struct {
	t       testing.TB
	url     string
	node    *fakeNode
	control *link.Conn
	ln      net.Listener
	ended   chan error
}

// startFront runs a front before the fleet until the end of the test.
func startFront(t testing.TB, f *fleet, change func(*link.WebSpec)) *running {
	t.Helper()
	return startFrontOn(t, f, listen(t), change)
}

// listen listens as the node does.
func listen(t testing.TB) net.Listener {
	t.Helper()
	var lc net.ListenConfig
	lc.SetMultipathTCP(false)
	ln, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return ln
}

func startFrontOn(t testing.TB, f *fleet, ln net.Listener, change func(*link.WebSpec)) *running {
	t.Helper()
	r := &running{t: t, url: "http://" + ln.Addr().String(), ln: ln, node: startNode(t), ended: make(chan error, 1)}
	spec := link.WebSpec{Root: t.TempDir(), Index: "index.php", Worker: "/worker.php", Pages: f.path}
	if change != nil {
		change(&spec)
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() { // ended by cancel, or by the node
		log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
		r.ended <- Run(ctx, link.HostSpec{Name: "web", Socket: r.node.path, Web: &spec}, ln, log)
	}()
	select {
	case r.control = <-r.node.ready:
	case err := <-r.ended:
		t.Fatal(err)
	case <-time.After(within):
		t.Fatal("it is not ready")
	}
	t.Cleanup(func() {
		_ = r.control.Send(link.Request(nil, link.Drain))
		_ = r.control.Send(link.Request(nil, link.Hurry))
		r.gone()
		cancel()
	})
	return r
}

// gone waits until the front has ended by itself.
func (r *running) gone() {
	r.t.Helper()
	select {
	case err := <-r.ended:
		if err != nil {
			r.t.Error(err)
		}
		r.ended <- nil // for the next
	case <-time.After(within):
		r.t.Error("it does not end")
	}
}

// get returns what one request is answered.
func get(t testing.TB, c *http.Client, url string) (status int, body string) {
	t.Helper()
	res, err := c.Get(url)
	if err != nil {
		t.Error(err)
		return 0, ""
	}
	defer func() { _ = res.Body.Close() }()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		t.Error(err)
	}
	return res.StatusCode, string(b)
}

func discard() *slog.Logger { return slog.New(slog.DiscardHandler) }

// newClient makes a client of HTTP/1.1, or of HTTP/2 without TLS.
func newClient(t testing.TB, two bool) *http.Client {
	tr := &http.Transport{Protocols: new(http.Protocols), MaxIdleConnsPerHost: 1000}
	tr.Protocols.SetHTTP1(!two)
	tr.Protocols.SetUnencryptedHTTP2(two)
	t.Cleanup(tr.CloseIdleConnections)
	return &http.Client{Transport: tr, Timeout: within}
}

func echoRequest(w http.ResponseWriter, r *http.Request, script, info string) {
	hash := sha256.New()
	n, err := io.Copy(hash, r.Body)
	if err != nil {
		w.WriteHeader(599)
	}
	_ = json.NewEncoder(w).Encode(echoed{
		r.Method, r.Host, r.RemoteAddr, r.RequestURI, r.URL.Path, r.URL.RawQuery, r.Proto,
		script, info, r.TLS != nil, r.Header,
		n, fmt.Sprintf("%x", hash.Sum(nil)), os.Getpid(),
	})
}

func work(w http.ResponseWriter, kb int) {
	for text := make([]byte, kb<<10); len(text) > 0; {
		n, err := unix.Getrandom(text, 0)
		if err != nil && !errors.Is(err, unix.EINTR) {
			w.WriteHeader(599)
			return
		}
		text = text[max(n, 0):]
	}
	_, _ = io.WriteString(w, "worked")
}

func sendHints(w http.ResponseWriter, status int) {
	w.Header().Set("Link", "</a.css>; rel=preload")
	w.WriteHeader(http.StatusEarlyHints)
	w.Header().Del("Link")
	w.Header().Set("X-Accel-Redirect", "/inside/file.txt")
	w.Header().Set("Keep-Alive", "timeout=5")
	w.Header().Set("X-Sendfile", "/srv/file")
	w.Header()["Set-Cookie"] = []string{"a=1", "b=2"}
	w.WriteHeader(status)
}
