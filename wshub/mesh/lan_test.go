package mesh

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// What the hub keeps to itself.
const (
	sweepEvery     = 4 * time.Second
	missAgainAfter = 10 * time.Second
	closeOverfull  = 4100
	// subscriptionBurst is how often a socket may subscribe at once.
	subscriptionBurst = 4096
)

// lan is three hubs in this process, and the connections between them. The hubs' clock stands still until pass.
// Rounds go by package time.
type lan struct {
	t     *testing.T
	cfg   wshub.Config
	clock *clock.Fake
	jam   [3]atomic.Bool // what this node writes waits, until its connection is closed
	led   atomic.Bool    // the nodes know a leader

	disposable [3]atomic.Bool // as its certificate would say
	removed    [3]atomic.Bool // from the cluster

	stalls  [3][3]stall        // by writer and reader
	written [3][3]atomic.Int64 // bytes, likewise

	mu    sync.Mutex // guards the rest
	hub   [3]*wshub.Hub
	mesh  [3]*Mesh
	isCut map[[2]int]bool
	conns map[[2]int]*wire
}

// wire is the end of a connection that can be jammed.
type wire struct {
	net.Conn
	jam, closed *atomic.Bool
	stall       *stall
	written     *atomic.Int64
	to          int // the node at the other end
}

// stall stops one direction of a connection while a condition holds. That is asked before each KiB.
type stall struct{ atomic.Pointer[func() bool] }

func (s *stall) while(cond func() bool) { s.Store(&cond) }
func (s *stall) begin()                 { s.while(func() bool { return true }) }
func (s *stall) end()                   { s.Store(nil) }

func (s *stall) holds() bool {
	cond := s.Load()
	return cond != nil && (*cond)()
}

func (w *wire) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		for (w.jam.Load() || w.stall.holds()) && !w.closed.Load() {
			time.Sleep(time.Millisecond)
		}

		part := b[n:]
		if w.stall.Load() != nil {
			part = part[:min(len(part), 1<<10)]
		}
		var written int
		written, err = w.Conn.Write(part)
		n += written
		w.written.Add(int64(written))
	}
	return n, err
}

func (w *wire) Close() error {
	defer w.closed.Store(true)
	return w.Conn.Close()
}

// No connection ends here but by the test, however slow the machine is.
func (*wire) SetReadDeadline(time.Time) error  { return nil }
func (*wire) SetWriteDeadline(time.Time) error { return nil }

func newLAN(t *testing.T, cfg wshub.Config) *lan {
	l := &lan{t: t, cfg: cfg, clock: clock.NewFake(time.Now()), isCut: map[[2]int]bool{}, conns: map[[2]int]*wire{}}
	l.cfg.Clock, l.cfg.Ping = cmp.Or[clock.Clock](cfg.Clock, l.clock), time.Hour
	for i := range l.hub {
		l.start(i)
	}

	var joined sync.WaitGroup
	for _, m := range l.mesh {
		joined.Go(m.Join)
	}
	joined.Wait()
	l.settle(0, 1, 2)
	return l
}

// others lists the members beside a node, but for those that are marked.
func (l *lan) others(node int, without *[3]atomic.Bool) func() map[string]string {
	return func() map[string]string {
		names := map[string]string{}
		for i, name := range []string{"ant", "bee", "cat"} {
			if i != node && !l.removed[i].Load() && !without[i].Load() {
				names[fmt.Sprint(i)] = name
			}
		}
		return names
	}
}

func (l *lan) toDisposable(conn net.Conn) bool {
	w, ok := conn.(*wire)
	return ok && l.disposable[w.to].Load()
}

func (l *lan) start(i int) *Mesh {
	m := New(Cluster{
		Node: fmt.Sprint(i), Others: l.others(i, &l.removed), Lasting: l.others(i, &l.disposable),
		Disposable: l.disposable[i].Load(), ToDisposable: l.toDisposable,
		Dial: func(node string) (net.Conn, error) { return l.dial(i, node) }, KnowsLeader: l.led.Load,
		Features: allFeatures,
	})
	m.maxPause = time.Hour // a slow machine ends no connection

	l.mu.Lock()
	defer l.mu.Unlock()
	l.hub[i], l.mesh[i] = newHub(l.t, l.cfg, m), m
	return m
}

// newHub starts a hub without a listener: see dialHub.
func newHub(t testing.TB, cfg wshub.Config, m *Mesh) *wshub.Hub {
	t.Helper()
	if cfg.Apps == nil {
		cfg.Apps = []wshub.App{testApp}
	}
	cfg.Broker, cfg.PollEvery = m, pollEvery
	h, err := wshub.New(cfg)
	must(t, err)
	t.Cleanup(h.Close)
	return h
}

func (l *lan) dial(from int, node string) (net.Conn, error) {
	to, _ := strconv.Atoi(node)
	l.mu.Lock()
	defer l.mu.Unlock()
	pair := [2]int{from, to}
	if l.isCut[pair] || l.hub[to].Closed() {
		return nil, errors.New("out of reach")
	}

	near, far := net.Pipe()
	l.conns[pair] = &wire{near, &l.jam[from], new(atomic.Bool), &l.stalls[from][to], &l.written[from][to], to}
	back := &wire{far, &l.jam[to], l.conns[pair].closed, &l.stalls[to][from], &l.written[to][from], from}
	go l.mesh[to].ServePeer(fmt.Sprint(from), back) // ended by either hub
	return l.conns[pair], nil
}

// cut parts a node from others until heal.
func (l *lan) cut(node int, others ...int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, other := range others {
		pair := [2]int{min(node, other), max(node, other)}
		l.isCut[pair] = true
		_ = l.conns[pair].Close()
	}
}

// stopWriter stalls one direction of a connection, and waits until its writer has run into that with a ping.
func (l *lan) stopWriter(from, to int) {
	var waits atomic.Bool
	l.stalls[from][to].while(func() bool { waits.Store(true); return true })
	eventually(l.t, "the writer waits", waits.Load)
}

// mend lets two nodes connect again.
func (l *lan) mend(a, b int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.isCut, [2]int{min(a, b), max(a, b)})
}

func (l *lan) heal() {
	l.mu.Lock()
	clear(l.isCut)
	l.mu.Unlock()
	l.settle(0, 1, 2)
}

// settle waits until these nodes have agreed that they are the homes.
func (l *lan) settle(nodes ...int) {
	l.t.Helper()
	for _, i := range nodes {
		eventually(l.t, "the homes are settled", func() bool {
			v := l.mesh[i].view.Load()
			return v.settled && v.self && len(v.homes) == len(nodes)-1
		})
	}
}

// stop is what SIGTERM does.
func (l *lan) stop(i int) {
	l.hub[i].Drain(l.t.Context())
	l.settle((i+1)%3, (i+2)%3)
	l.hub[i].Close()
}

func (l *lan) restart(i int) {
	l.stop(i)
	l.start(i).Join()
	l.settle(0, 1, 2)
}

func (l *lan) pass(d time.Duration) {
	for range d / time.Second {
		l.clock.Advance(time.Second)
	}
}

// at returns a channel whose home is that node.
func (l *lan) at(node int, prefix string) string {
	m := l.mesh[node]
	for i := 0; ; i++ {
		if name := fmt.Sprint(prefix, i); (fact{app: m.apps["shop"], channel: name}).atHome(m.view.Load()) {
			return name
		}
	}
}

// atOr returns a channel whose home is that node, and without it the heir.
func (l *lan) atOr(node, heir int, prefix string) string {
	m := l.mesh[heir]
	v := *m.view.Load()
	v.homes = slices.DeleteFunc(slices.Clone(v.homes), func(p *peer) bool { return p.node == fmt.Sprint(node) })

	for i := 0; ; i++ {
		if name := l.at(node, fmt.Sprint(prefix, i, "-")); (fact{app: m.apps["shop"], channel: name}).atHome(&v) {
			return name
		}
	}
}

func (l *lan) client(node int, channels ...string) *pusher.Client {
	l.t.Helper()
	c := connect(l.t, l.hub[node])
	c.Join(channels...)
	return c
}

func (l *lan) api(node int) *caller { return &caller{l.t, l.hub[node], l.clock.Now()} }

// inspect calls f with a node's channel locked.
func (l *lan) inspect(node int, name string, f func(*channel) bool) bool {
	c := l.mesh[node].apps["shop"].lock(name)
	defer c.Release()
	return f(c)
}

func (l *lan) await(node int, name string, f func(*channel) bool) {
	l.t.Helper()
	eventually(l.t, "a state of "+name, func() bool { return l.inspect(node, name, f) })
}

// nextBut returns the next event that is not pusher:missed.
func nextBut(c *pusher.Client) pusher.Event {
	c.T.Helper()
	for {
		if e := c.Next(); e.Event != "pusher:missed" {
			return e
		}
	}
}
