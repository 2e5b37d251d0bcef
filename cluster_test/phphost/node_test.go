//go:build php

package phphost

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/workers/hosts"
)

// node runs PHP hosts as a node does, with one queue in memory. A push is answered with its payload.
type node struct {
	t     testing.TB
	path  string
	ready chan struct{} // a host is up
	acked chan string   // the payloads of acked jobs; "" for an unknown delivery

	mu        sync.Mutex              // guards the rest
	sets      map[string]*hosts.Hosts // by name
	jobs      []string                // payloads
	waiting   []*link.Conn
	running   map[string]string // payloads, by delivery
	lease     uint64
	draining  bool
	intercept func(c *link.Conn, op link.Op, f *link.Fields) (bool, error)
}

func newNode(t testing.TB) *node {
	t.Helper()
	dir, err := os.MkdirTemp("", "pogo") // t.TempDir is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })

	n := &node{
		t: t, path: filepath.Join(dir, "s"), sets: map[string]*hosts.Hosts{}, running: map[string]string{},
		ready: make(chan struct{}, 1<<10), acked: make(chan string, 1<<10), // more than a test sends
	}
	server, err := link.Listen(n.path, n, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return n
}

// keepHosts keeps so many hosts running until the test ends, and waits until they are ready.
func (n *node) keepHosts(spec link.HostSpec, count int, listener *os.File) {
	n.t.Helper()
	spec.App, spec.Socket = n.t.TempDir(), n.path
	set := hosts.New(hosts.Config{
		Program: os.Args[0], Sets: []hosts.Set{{Spec: spec, Size: count, Parent: spec.Name, Listener: listener}},
		Named:   func(uint64) (hosts.Named, bool) { return hosts.Named{}, false },
		Printed: func(uint64, string) {}, Leave: func(int) {}, Left: func(int) {},
		Clock: clock.System(), Log: slog.New(slog.NewTextHandler(os.Stderr, nil)),
	})
	n.mu.Lock()
	n.sets[spec.Name] = set
	n.mu.Unlock()

	set.Start()
	n.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 3*patience)
		defer cancel()
		n.drain()
		if set.Stop(ctx); ctx.Err() != nil {
			n.t.Error("the hosts did not end by themselves")
		}
	})
	for range count {
		receive(n.t, "a host to be ready", n.ready)
	}
}

// worker is a host of a script in testdata.
func worker(t testing.TB, script string) link.HostSpec {
	t.Helper()
	path, err := filepath.Abs(filepath.Join("testdata", script))
	if err != nil {
		t.Fatal(err)
	}
	return link.HostSpec{Name: "worker/w", Job: &link.WorkerSpec{Name: "w", Script: path}}
}

// onFrame gives f each frame first; it answers those for which it returns true.
func (n *node) onFrame(f func(c *link.Conn, op link.Op, f *link.Fields) (bool, error)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.intercept = f
}

func (n *node) push(payload string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.jobs = append(n.jobs, payload)
	n.deliver()
}

// drain lets every host and worker go.
func (n *node) drain() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.draining = true
	for _, set := range n.sets {
		set.Drain()
	}
	n.deliver()
}

// deliver answers the scripts that wait. n.mu is held.
func (n *node) deliver() {
	for ; len(n.jobs) > 0 && len(n.waiting) > 0; n.jobs, n.waiting = n.jobs[1:], n.waiting[1:] {
		n.lease++
		id := fmt.Sprintf("17-%d:%[1]d", n.lease)
		n.running[id] = n.jobs[0]
		message := fmt.Appendf(nil, `{"id":%q,"queue":"q","payload":%q}`, id, n.jobs[0])
		_ = n.waiting[0].Answer(1, link.AppendDelivery(nil, n.lease, message))
	}
	for ; n.draining && len(n.waiting) > 0; n.waiting = n.waiting[1:] {
		_ = n.waiting[0].Answer(0, nil)
	}
}

func (n *node) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	n.mu.Lock()
	intercept, set := n.intercept, n.sets[c.Peer.Name]
	n.mu.Unlock()
	if intercept != nil {
		if done, err := intercept(c, op, f); done || err != nil {
			return err
		}
	}

	if c.Peer.Role != link.RoleHost {
		return n.serveScript(c, op, f)
	}
	err := set.Serve(c, op, f)
	if op == link.Ready {
		n.ready <- struct{}{}
	}
	return err
}

func (n *node) serveScript(c *link.Conn, op link.Op, f *link.Fields) error {
	n.mu.Lock()
	defer n.mu.Unlock()

	switch op {
	case link.Push:
		_, payload := f.String(), f.Bytes()
		return c.Answer(1, payload)
	case link.Next:
		n.waiting = append(n.waiting, c)
		n.deliver()
		return nil
	case link.Ack:
		_, id := f.String(), f.String()
		n.acked <- n.running[id]
		delete(n.running, id)
		return c.Answer(1, nil)
	case link.Ended:
		if !n.draining {
			n.t.Error("a worker script has ended")
		}
		return c.Answer(1, nil)
	}
	return link.ErrFrame
}

func (n *node) Closed(c *link.Conn) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.waiting = slices.DeleteFunc(n.waiting, func(other *link.Conn) bool { return other == c })
}

const patience = 20 * time.Second

// receive waits for a value of a channel.
func receive[T any](t testing.TB, what string, c <-chan T) T {
	t.Helper()
	select {
	case v := <-c:
		return v
	case <-time.After(patience):
		t.Fatalf("waited %v for %s", patience, what)
		panic("unreachable")
	}
}
