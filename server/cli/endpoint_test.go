package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"testing"
	"time"

	"pogod/raftfsm/leader"
	"pogod/server/admin"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/cluster/compare"
	"pogod/server/subjects/members"
)

// source is the admin endpoint's fake node.
type source struct {
	unused // other fakes add the methods that their tests call
	s      *api.Status
}

func newAdmin(ln net.Listener, n unused, c members.Cluster) *admin.Server {
	return admin.New(ln, routesOf(n, c), slog.New(slog.DiscardHandler))
}

// start serves until the test ends.
func start(t *testing.T, a *admin.Server) {
	served := make(chan error, 1)
	go func() { served <- a.Serve() }() // ended by Shutdown
	t.Cleanup(func() {
		if err := errors.Join(a.Shutdown(context.Background()), <-served); err != nil {
			t.Error(err)
		}
	})
}

// serveOpen serves a node on a free port, without tokens.
func serveOpen(t *testing.T, n unused, c members.Cluster) *admin.Server {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	a := newAdmin(ln, n, c)
	a.SetAccess(admin.Access{Open: true})
	start(t, a)
	return a
}

func (s source) Ready() error { return nil }

func (s source) Status(_ context.Context, o api.StatusOptions) (*api.Status, error) {
	c := *s.s
	c.Read.Consistent = o.Consistent
	return &c, nil
}

func (s source) Clock() api.Clock { return s.s.Clock }

func (s source) ResetClock(context.Context) (leader.Reset, error) {
	if s.s.Clock.AheadMS == 0 {
		return leader.Reset{}, fmt.Errorf("%w: it is not ahead of the clocks", leader.ErrNotReset)
	}
	return leader.Reset{Back: time.Duration(s.s.Clock.AheadMS) * time.Millisecond, To: noon}, nil
}

// member is the admin endpoint's fake cluster.
type member struct{ list []api.Member }

func (m member) NewToken(worker bool) (string, time.Time, error) {
	if worker {
		return "pogod1_worker", noon.Add(15 * time.Minute), nil
	}
	return "pogod1_abc", noon.Add(15 * time.Minute), nil
}

func (m member) Leave(_ context.Context, node string, force bool) error {
	if node == "none" || !force && node == "up" {
		return fmt.Errorf("%w: node %s stays", cluster.ErrDeclined, node)
	}
	return nil
}

func (member) Compare(context.Context, string) (*compare.Result, error) {
	return nil, compare.ErrRefused
}

func (m member) Transfer(_ context.Context, node string) (string, error) {
	if node == "none" {
		return "", fmt.Errorf("%w: node none is no member", cluster.ErrDeclined)
	}
	return "led-by-" + node, nil
}

func (m member) Members(context.Context) ([]api.Member, error) { return m.list, nil }

// endpointOf serves the status of a file of testdata, and returns its address.
func endpointOf(t *testing.T, file string, clustered bool) (address string, s *api.Status) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	s = &api.Status{}
	if err := json.Unmarshal(data, s); err != nil {
		t.Fatal(err)
	}
	var c members.Cluster
	if clustered {
		c = member{s.Raft.Members}
	}
	a := serveOpen(t, source{s: s}, c)
	return a.Addr().String(), s
}

// bareStatus is that of a node with the version of the commands, and nothing else.
func bareStatus() *api.Status { return &api.Status{Build: api.Build{Version: "dev"}} }
