package front

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/phpext/relay"
)

// errDown is returned when no PHP process can answer: the node has said so.
var errDown = errors.New("front: no PHP process can answer")

// Timings of the search for PHP processes.
const (
	firstPause = 10 * time.Millisecond // after a connection that failed; it doubles
	lastPause  = time.Second
	// turn is how often a process is given back while there is probably another front, because this
	// one is new or leaving. The process is unavailable for as long as it takes to connect again.
	turn    = 25 * time.Millisecond
	newTime = 10 * time.Second
	// seldom replaces turn after newTime. An old front may still have slow clients.
	seldom = time.Second
)

// pool holds the PHP processes that have accepted one of this front's connections. There is always
// one more connection, which waits for another process.
type pool struct {
	address string // of the listener that the processes share
	log     *slog.Logger
	quit    context.CancelFunc
	closed  <-chan struct{} // closed by quit
	running sync.WaitGroup

	mu        sync.Mutex // guards the rest
	processes map[*process]struct{}
	idle      []*process // the most recently used is last, and is taken first
	waiting   list.List  // of chan *process: requests without one, the oldest first
	why       string     // why no process can answer; "": one may
	giveBack  bool       // the next free process is given back
	newest    uint64     // generation: processes of older ones get no more requests
	leaving   bool       // another front has taken over, so this one needs few processes
}

// newPool looks for processes until close.
func newPool(address string, log *slog.Logger) *pool {
	ctx, quit := context.WithCancel(context.Background())
	p := &pool{address: address, log: log, quit: quit, closed: ctx.Done(), processes: map[*process]struct{}{}}
	p.running.Go(func() { p.seek(ctx) }) // ended by close
	p.running.Go(func() { p.takeTurns(ctx) })
	return p
}

// close closes all connections. No request may be in progress. Scripts may keep running after their
// answers, and a process whose connection closes accepts one from another front.
func (p *pool) close() {
	p.quit()
	p.mu.Lock()
	for c := range p.processes {
		_ = c.conn.Close() // a script that keeps running does not need it
	}
	p.mu.Unlock()
	p.running.Wait()
}

// seek keeps one connection waiting for a process.
func (p *pool) seek(ctx context.Context) {
	pause := firstPause
	for ctx.Err() == nil {
		c, err := p.connect(ctx)
		if err == nil {
			pause, c.since = firstPause, time.Now()
			p.mu.Lock()
			p.processes[c] = struct{}{}
			leaving := p.leaving
			if ctx.Err() != nil { // close has not seen it
				_ = c.conn.Close()
			}
			p.mu.Unlock()
			p.since(c.generation)
			p.running.Go(c.run) // ended by the process, or by close
			if !leaving {
				continue
			}
		}

		if err != nil && ctx.Err() == nil && pause < lastPause && 2*pause >= lastPause { // once
			p.log.Warn("the socket of the PHP processes accepts no connections: pages are waiting",
				"socket", p.address, "error", err)
		}
		wake.Wait(ctx, time.After(pause))
		pause = min(2*pause, lastPause)
	}
}

// since sends requests only to processes of that generation or a newer one from now on.
func (p *pool) since(generation uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if generation <= p.newest {
		return
	}
	p.newest = generation
	p.idle = slices.DeleteFunc(p.idle, func(c *process) bool {
		old := c.generation < generation
		if old {
			c.leave()
		}
		return old
	})
}

// connect returns when a process has accepted the connection and sent Hello.
func (p *pool) connect(ctx context.Context) (*process, error) {
	var d net.Dialer
	conn, err := d.DialUnix(ctx, "unix", nil, &net.UnixAddr{Name: p.address, Net: "unix"})
	if err != nil {
		return nil, err
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() }) // no process has accepted it
	defer stop()

	c := &process{pool: p, conn: conn, in: relay.NewReader(conn)}
	op, frame, err := c.in.Next()
	if err == nil && op != relay.Hello {
		err = fmt.Errorf("%w: operation %d instead of a hello", relay.ErrFrame, op)
	}
	if err == nil {
		c.generation, c.pid, err = relay.ParseHello(frame)
	}
	if err != nil {
		_ = conn.Close() // likewise
		return nil, err
	}
	return c, nil
}

// takeTurns gives processes back, because there may be another front. All fronts share the
// listener, and the connection that has waited longest gets the next process.
func (p *pool) takeTurns(ctx context.Context) {
	for begin := time.Now(); ; {
		p.mu.Lock()
		wait := seldom
		if p.leaving || time.Since(begin) < newTime {
			wait = turn
		}
		p.mu.Unlock()
		if !wake.Wait(ctx, time.After(wait)) {
			return
		}

		p.mu.Lock()
		p.giveBack = true
		if i := slices.IndexFunc(p.idle, (*process).hadTurn); i >= 0 {
			p.giveBackLocked(i)
		}
		p.mu.Unlock()
	}
}

// giveBackLocked gives an idle process back. mu is held.
func (p *pool) giveBackLocked(i int) {
	p.giveBack = false
	p.idle[i].leave()
	p.idle = slices.Delete(p.idle, i, i+1)
}

// take waits for a free process, and returns errDown if there can be none. ctx ends when the client has gone. The
// request then keeps its place if unawaited has room for it. Otherwise take returns ctx's error.
func (p *pool) take(ctx context.Context, unawaited *quota) (*process, error) {
	p.mu.Lock()
	if n := len(p.idle); n > 0 {
		c := p.idle[n-1]
		p.idle = p.idle[:n-1]
		p.mu.Unlock()
		return c, nil
	}

	if p.why != "" && len(p.processes) == 0 {
		p.mu.Unlock()
		return nil, errDown
	}
	got := make(chan *process, 1)
	place := p.waiting.PushBack(got)
	p.mu.Unlock()

	select {
	case c := <-got:
		return orDown(c)
	case <-ctx.Done():
	}
	if unawaited.take(1) {
		defer unawaited.give(1)
		select {
		case c := <-got:
			return orDown(c)
		case <-p.closed:
		}
	}

	p.mu.Lock()
	p.waiting.Remove(place) // does nothing if it was served
	p.mu.Unlock()
	select {
	case c := <-got:
		if c != nil {
			p.free(c)
		}
	default:
	}
	return nil, ctx.Err()
}

// orDown reads what a waiting request has got: nil is a refusal.
func orDown(c *process) (*process, error) {
	if c == nil {
		return nil, errDown
	}
	return c, nil
}

// free takes back a process that is ready for a request.
func (p *pool) free(c *process) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, there := p.processes[c]; !there {
		return // it has exited meanwhile
	}

	first := p.waiting.Front()
	switch {
	case c.generation < p.newest:
		c.leave()
	case p.giveBack && c.hadTurn():
		p.giveBack = false
		c.leave()
	case first != nil:
		p.waiting.Remove(first).(chan *process) <- c
	case p.leaving && len(p.idle) > 0:
		c.leave()
	default:
		p.idle = append(p.idle, c)
	}
}

// leave gives processes back when another front has taken over. It keeps one, for clients that ask once more.
func (p *pool) leave() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.leaving = true
	for len(p.idle) > 1 {
		p.giveBackLocked(0)
	}
}

// last is called when no front takes over, perhaps after leave. This one needs all processes again.
func (p *pool) last() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.leaving = false
}

// withdraw takes an idle process out, and reports whether it was idle.
func (p *pool) withdraw(c *process) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	i := slices.Index(p.idle, c)
	if i < 0 {
		return false
	}
	p.idle = slices.Delete(p.idle, i, i+1)
	return true
}

// load returns what the processes do. The lists are sorted, so that a load that stays is not reported again.
func (p *pool) load() link.Load {
	p.mu.Lock()
	l := link.Load{Backlog: p.waiting.Len()}
	for _, c := range p.idle {
		l.Idle = append(l.Idle, c.pid)
	}
	for c := range p.processes {
		l.Working = append(l.Working, c.pid)
	}
	p.mu.Unlock()

	slices.Sort(l.Idle)
	slices.Sort(l.Working)
	l.Working = slices.DeleteFunc(l.Working, func(pid int) bool {
		_, idle := slices.BinarySearch(l.Idle, pid)
		return idle
	})
	return l
}

// lost forgets a process whose connection has ended.
func (p *pool) lost(c *process) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = slices.DeleteFunc(p.idle, func(other *process) bool { return other == c })
	delete(p.processes, c)
	p.refuseLocked()
}

// down records why no process can answer. "" means that one can again. Processes that still accept
// connections are used anyway.
func (p *pool) down(why string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.why = why
	p.refuseLocked()
}

// refuseLocked refuses the waiting requests when no process will come. mu is held.
func (p *pool) refuseLocked() {
	if p.why == "" || len(p.processes) > 0 {
		return
	}
	for p.waiting.Len() > 0 {
		p.waiting.Remove(p.waiting.Front()).(chan *process) <- nil
	}
}
