package raftfsm

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/bubble"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/wal/waltest"
)

// patience is how long tests wait for what must come.
const patience = 20 * time.Second

// lan is three groups over TCP, on disks that can fail. raft's transport in memory has
// neither its heartbeats nor its pipelines, which is where disks and leaders meet.
type lan struct {
	t        *testing.T
	logBytes int64
	diskLook time.Duration
	clock    clock.Clock
	listen   func(*testing.T) (net.Listener, dialer)
	nodes    []*host

	mu   sync.Mutex // guards what follows
	at   map[raft.ServerAddress]dialer
	down map[raft.ServerAddress]bool // reach nobody, and nobody reaches them
}

type host struct {
	lan   *lan
	id    raft.ServerAddress
	dir   *datadir.Dir
	disk  *waltest.Disk // of the log
	wire  *wire
	group *Group

	halted bool
	worker bool
	peers  Peers // give it a head start; may be nil
}

// newLAN starts one; what is 0 is as always.
func newLAN(t *testing.T, logBytes int64, diskLook time.Duration) *lan {
	t.Helper()
	n := &lan{
		t: t, logBytes: logBytes, diskLook: diskLook, clock: clock.System(), listen: listenOnTCP,
		at: map[raft.ServerAddress]dialer{}, down: map[raft.ServerAddress]bool{},
	}
	path := t.TempDir()
	for i := range 3 {
		dir, err := datadir.Open(filepath.Join(path, fmt.Sprint(i)))
		if err != nil {
			t.Fatal(err)
		}
		h := &host{lan: n, id: raft.ServerAddress(dir.NodeID()), dir: dir}
		n.nodes = append(n.nodes, h)
		h.open(i > 0)
		t.Cleanup(h.close)
	}
	for _, h := range n.nodes[1:] {
		n.until("it is a member", func() bool {
			return n.leader().group.Raft.AddVoter(raft.ServerID(h.id), h.id, 0, 0).Error() == nil
		})
	}
	n.until("all know the members", func() bool { // one that does not lets no other lead
		last := n.leader().group.Raft.LastIndex()
		return !slices.ContainsFunc(n.nodes, func(h *host) bool { return h.group.Raft.AppliedIndex() < last })
	})
	return n
}

// open starts a node's group, as a new process would.
func (h *host) open(joins bool) {
	t := h.lan.t
	t.Helper()
	h.disk, h.wire, h.halted = waltest.NewDisk(), h.lan.wire(h.id), false
	var err error
	h.group, err = Open(t.Context(), Config{
		Dir: h.dir, Clock: h.lan.clock, Log: slog.New(slog.DiscardHandler),
		Transport: h.wire.transport(), Joins: joins, Worker: h.worker, Peers: h.peers, HeadStart: h.peers != nil,
		LogBytes: h.lan.logBytes, logDisk: h.disk, diskLook: h.lan.diskLook,
		OtherWrites: map[string]*disk.Pending{"other": {}},
	})
	if err != nil {
		t.Fatal(err)
	}
}

// halt is what a node does after a failure.
func (h *host) halt() {
	h.group.Halt()
	h.halted = true
}

// close ends a group, whatever state it is in.
func (h *host) close() {
	h.wire.hangUp()
	over := make(chan struct{})
	go func() { // ended by the group, or with the tests
		if h.halted {
			<-h.wire.closed // by raft, at its end
		}
		_ = h.group.Close() // it may have failed
		close(over)
	}()
	select {
	case <-over:
	case <-time.After(patience):
		h.lan.t.Error("a group does not close")
	}
}

// anew does what follows a failure: the process is replaced.
func (h *host) anew() {
	h.halt()
	h.close()
	h.open(true)
}

// leader waits until a node leads that is none of those, and its followers say so.
func (n *lan) leader(not ...*host) *host {
	n.t.Helper()
	var found *host
	n.until("somebody leads", func() bool {
		for _, h := range n.nodes {
			if !slices.Contains(not, h) && h.group.Raft.State() == raft.Leader &&
				h.group.Raft.VerifyLeader().Error() == nil {
				found = h
			}
		}
		return found != nil
	})
	return found
}

// others returns the nodes but one.
func (n *lan) others(h *host) (a, b *host) {
	for _, o := range n.nodes {
		switch {
		case o == h:
		case a == nil:
			a = o
		default:
			b = o
		}
	}
	return a, b
}

// until waits for something that nobody tells of.
func (n *lan) until(what string, ok func() bool) {
	n.t.Helper()
	for end := time.Now().Add(patience); !ok(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			n.t.Fatalf("waited in vain for %s: %s", patience, what)
		}
	}
}

// commit has an entry with so many bytes committed by whoever leads, but for those, and
// returns it.
func (n *lan) commit(bytes int, not ...*host) *host {
	n.t.Helper()
	var l *host
	n.until("an entry is committed", func() bool {
		l = n.leader(not...)
		return l.group.Raft.Apply(entryOf(bytes), patience).Error() == nil
	})
	return l
}

// entryOf returns an entry that pushes so many bytes to a queue that there is not.
func entryOf(bytes int) []byte {
	push := command.Command{Op: command.Push, Queue: "none", Payload: make([]byte, bytes)}
	b, err := push.Append(nil)
	if err != nil {
		panic(err)
	}
	return command.AppendEntry(nil, command.Entry{Time: 5000, Commands: b})
}

// separate cuts a node off, or connects it again.
func (h *host) separate(off bool) {
	h.lan.mu.Lock()
	h.lan.down[h.id] = off
	h.lan.mu.Unlock()
	if off {
		h.wire.hangUp()
	}
}

// wire implements raft.StreamLayer; addresses are ids.
type wire struct {
	net.Listener
	lan *lan
	id  raft.ServerAddress

	closed chan struct{} // by Close
	once   sync.Once

	mu    sync.Mutex // guards conns
	conns []net.Conn
}

// dialer connects to one listener.
type dialer func(within time.Duration) (net.Conn, error)

func listenOnTCP(t *testing.T) (net.Listener, dialer) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return l, func(within time.Duration) (net.Conn, error) { return net.DialTimeout("tcp", l.Addr().String(), within) }
}

func listenInBubble(*testing.T) (net.Listener, dialer) {
	l := bubble.Listen()
	return l, func(time.Duration) (net.Conn, error) { return l.Dial() }
}

// wire listens for a node, and is where it is from now on.
func (n *lan) wire(id raft.ServerAddress) *wire {
	l, dial := n.listen(n.t)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.at[id] = dial
	return &wire{Listener: l, lan: n, id: id, closed: make(chan struct{})}
}

func (w *wire) transport() *raft.NetworkTransport {
	return raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Logger: hclog.NewNullLogger(), Stream: w, MaxPool: 3, Timeout: 5 * time.Second,
	})
}

type wireAddr raft.ServerAddress

func (wireAddr) Network() string  { return "lan" }
func (a wireAddr) String() string { return string(a) }

func (w *wire) Addr() net.Addr { return wireAddr(w.id) }

func (w *wire) Dial(to raft.ServerAddress, within time.Duration) (net.Conn, error) {
	w.lan.mu.Lock()
	dial := w.lan.at[to]
	off := w.lan.down[w.id] || w.lan.down[to]
	w.lan.mu.Unlock()
	if off || dial == nil {
		return nil, errors.New("there is no way to it")
	}
	return w.keep(dial(within))
}

func (w *wire) Accept() (net.Conn, error) { return w.keep(w.Listener.Accept()) }

func (w *wire) keep(k net.Conn, err error) (net.Conn, error) {
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.conns = append(w.conns, k)
	w.lan.mu.Lock()
	defer w.lan.mu.Unlock()
	if w.lan.down[w.id] { // since it was dialed
		_ = k.Close()
	}
	return k, nil
}

// hangUp ends all connections.
func (w *wire) hangUp() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, k := range w.conns {
		_ = k.Close()
	}
	w.conns = nil
}

// Close implements net.Listener.
func (w *wire) Close() error {
	w.once.Do(func() { close(w.closed) })
	return w.Listener.Close()
}
