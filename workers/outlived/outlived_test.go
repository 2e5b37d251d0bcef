package outlived

import (
	"context"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/takers"
)

// node has one job with the lease 15, which has outlived the session 10.
type node struct {
	*Scripts
	cfg  Config
	jobs []queue.Delivery
}

func newNode(t *testing.T) *node {
	n := &node{}
	n.cfg = Config{
		Path: filepath.Join(t.TempDir(), File), Node: "a", Machine: takers.ThisMachine(),
		Log:    slog.New(slog.DiscardHandler),
		Remote: func() ([]queue.Delivery, bool) { return append([]queue.Delivery{}, n.jobs...), true },
		Free: func(context.Context, *queue.Delivery) error {
			n.jobs = nil
			return nil
		},
	}
	n.restart(10)
	n.frees()
	n.jobs = []queue.Delivery{{Worker: queue.OutlivedWorker("a"), Lease: 15}}
	return n
}

func (n *node) restart(session uint64) {
	n.Scripts = Open(n.cfg)
	n.Follow(session)
}

func (n *node) ask(pid int) { n.Asks(&link.Conn{Peer: link.Peer{PID: pid}}, false) }

func (n *node) frees() bool {
	n.freeOutlived(context.Background())
	return n.jobs == nil
}

func TestWhenAJobIsFreed(t *testing.T) {
	t.Parallel()
	ended := exec.Command("true")
	if err := ended.Run(); err != nil {
		t.Fatal(err)
	}
	me := os.Getpid()

	for name, c := range map[string]struct {
		asks   int
		then   func(n *node)
		isFree bool
	}{
		"its script has ended":         {ended.Process.Pid, func(n *node) { n.restart(20) }, true},
		"its script runs":              {me, func(n *node) { n.restart(20) }, false},
		"it runs after two restarts":   {me, func(n *node) { n.restart(20); n.ask(os.Getppid()); n.restart(30) }, false},
		"it asks again":                {me, func(n *node) { n.restart(20); n.ask(me) }, true},
		"it asks before the session":   {me, func(n *node) { n.restart(0); n.ask(me); n.Follow(20) }, true},
		"only the session has changed": {me, func(n *node) { n.Follow(20) }, false},
		"it asks in the new session":   {me, func(n *node) { n.Follow(20); n.ask(me) }, true},
		"the node has not heard of it": {me, func(n *node) { n.ask(me) }, false},
		"one of the unseen asks again": {0, func(n *node) { n.restart(20); n.ask(0) }, false},
		"the file is lost":             {me, func(n *node) { _ = os.Remove(n.cfg.Path); n.restart(20); n.ask(me) }, false},
		"it holds several jobs": {me, func(n *node) {
			n.Asks(&link.Conn{Peer: link.Peer{PID: me}}, true)
			n.restart(20)
			n.ask(me)
		}, false},
		"the node has a new id":         {me, func(n *node) { n.cfg.Node = "b"; n.restart(20); n.ask(me) }, true},
		"its container has started new": {me, func(n *node) { n.cfg.Machine.Space++; n.restart(20) }, true},
	} {
		n := newNode(t)
		n.ask(c.asks)
		c.then(n)
		if isFree := n.frees(); isFree != c.isFree {
			t.Errorf("%s: the job is freed: %v", name, isFree)
		}
	}
}
