package admin

import (
	"context"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/internal/await"
	"pogod/kv"
	"pogod/server/api"
)

// withHeldLock serves a node on which the lock "held" never becomes free. waits has a signal for each wait.
func withHeldLock(t *testing.T) (s *Server, node *complete, waits chan struct{}) {
	t.Helper()
	node, waits = newComplete(false, nil), make(chan struct{}, maxLockWaiters)
	node.store.acquire = func(ctx context.Context, r kv.Request) error {
		switch {
		case r.Name == "free", r.Name == "freed soon" && r.Wait > 0:
			return nil
		case r.Wait == 0:
			return kv.ErrHeld
		}
		waits <- struct{}{}
		<-ctx.Done()
		return ctx.Err()
	}
	return serve(t, node), node, waits
}

const maxLockWaiters = 256

func waitingFor(name string) string {
	return request("POST", api.ListLocks.Path+"/acquire", asJSON, `{"name":"`+name+`","owner":"o","wait":20}`)
}

// sendOnly sends a request, and does not wait for its answer.
func sendOnly(t *testing.T, s *Server, request string) net.Conn {
	t.Helper()
	c, err := net.Dial(s.Addr().Network(), s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	if _, err := io.WriteString(c, request); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestWaitersAreBoundedAndEndAtAStop(t *testing.T) {
	t.Parallel()
	s, node, waits := withHeldLock(t)
	var waiters []net.Conn
	for range maxLockWaiters {
		waiters = append(waiters, sendOnly(t, s, waitingFor("held")))
		<-waits
	}

	if r, body := send(t, s, waitingFor("held")); r.StatusCode != 503 || !strings.Contains(body, `"code":0`) {
		t.Error("one waiter too many:", r.StatusCode, body)
	}
	if _, body := send(t, s, waitingFor("free")); !strings.Contains(body, `"code":1`) {
		t.Error("a free lock:", body)
	}

	_ = waiters[0].Close()
	await.Until(t, "a waiter that has gone makes room", func() bool {
		_, body := send(t, s, waitingFor("freed soon"))
		return strings.Contains(body, `"code":1`)
	})

	node.store.leaving.Store(true)
	for _, c := range waiters[1:] {
		if _, body := answerOn(t, c); !strings.Contains(body, `"code":4`) || !strings.Contains(body, `"nothing"`) {
			t.Fatal(body)
		}
	}
}

// The lock is granted just after its client has gone.
func TestLockOfAGoneClientIsGivenBack(t *testing.T) {
	t.Parallel()
	for network, address := range map[string]string{"tcp": "127.0.0.1:0", "unix": filepath.Join(t.TempDir(), "s")} {
		ln, err := net.Listen(network, address)
		if err != nil {
			t.Fatal(err)
		}
		node := newComplete(false, nil)
		s := New(ln, routesOf(node, nil), slog.New(slog.DiscardHandler))
		s.SetAccess(Access{Open: true})

		asked := make(chan struct{})
		node.store.acquire = func(ctx context.Context, r kv.Request) error {
			if r.Name == "late" {
				close(asked)
				<-ctx.Done()
			}
			return nil
		}
		start(t, s)

		_, body := send(t, s, waitingFor("now"))
		if !strings.Contains(body, `"ok":true`) || node.store.givenBack.Load() > 0 {
			t.Errorf("%s: a client that stays gets %s", network, body)
		}
		c := sendOnly(t, s, waitingFor("late"))
		<-asked
		_ = c.Close()
		await.Until(t, network+": it is given back", func() bool { return node.store.givenBack.Load() == 1 })
	}
}
