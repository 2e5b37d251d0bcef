package admin

import (
	"bufio"
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/internal/leaktest"
	"pogod/server/api"
	"pogod/server/status"
	"pogod/server/subjects/members"
)

func TestMain(m *testing.M) {
	leaktest.Main(m)
}

// fake is a Source with fixed answers. Alone it is a node that does not serve. Other fakes embed it, and add the
// methods that their tests call.
type fake struct {
	unused
	ready  error
	status func(context.Context, api.StatusOptions) (*api.Status, error)
}

func (f *fake) Notes() []string { return nil }
func (f *fake) Ready() error    { return f.ready }
func (f *fake) Status(ctx context.Context, o api.StatusOptions) (*api.Status, error) {
	return f.status(ctx, o)
}

// onPort makes a server on a free port.
func onPort(t *testing.T, src status.Source, cl members.Cluster) *Server {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	routes := status.UnservingHandlers(src)
	if _, alone := src.(*fake); !alone || cl != nil {
		routes = routesOf(src.(unused), cl)
	}
	s := New(ln, routes, slog.New(slog.DiscardHandler))
	s.SetAccess(Access{Open: true})
	return s
}

func serve(t *testing.T, src status.Source) *Server { t.Helper(); return serveCluster(t, src, nil) }

func serveCluster(t *testing.T, src status.Source, cl members.Cluster) *Server {
	t.Helper()
	s := onPort(t, src, cl)
	start(t, s)
	return s
}

// send writes a raw request and reads its answer.
func send(t *testing.T, s *Server, request string) (*http.Response, string) {
	t.Helper()
	c, err := net.Dial(s.Addr().Network(), s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	// Under the race detector, the longest push takes six seconds of processor time.
	if err := c.SetDeadline(time.Now().Add(2 * time.Minute)); err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(c, request); err != nil {
		t.Fatal(err)
	}
	method, _, _ := strings.Cut(request, " ")
	r, err := http.ReadResponse(bufio.NewReader(c), &http.Request{Method: method})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r, string(body)
}

func get(path string) string { return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n" }
