package front

import (
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"pogod/phpext/relay"
)

// process is the connection to a PHP process. Its own goroutine reads all that the process
// sends, so a script never waits for a client that is slow.
type process struct {
	pool       *pool
	conn       *net.UnixConn
	in         *relay.Reader
	generation uint64 // of its scripts
	pid        int
	since      time.Time                // when it accepted the connection
	current    atomic.Pointer[exchange] // the request that it answers, or whose script still runs; nil: it is free

	writing sync.Mutex // guards the rest, and the order of what is written
	sent    uint64     // requests
	out     []byte     // reused
}

// hadTurn reports whether the process may be given to another front. Without a minimum time, two
// fronts could pass it back and forth forever.
func (c *process) hadTurn() bool { return time.Since(c.since) >= turn }

// send gives the process a request. After an error the process has no request, because it ignores half a frame.
func (c *process) send(page *relay.Page, x *exchange) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	frame, err := relay.AppendPage(c.out[:0], page)
	if err != nil {
		return err
	}

	c.out = frame
	c.sent++
	x.number = c.sent
	c.current.Store(x)

	if page.File != nil {
		n, _, err := c.conn.WriteMsgUnix(frame, unix.UnixRights(int(page.File.Fd())), nil)
		if err != nil {
			return err
		}
		frame = frame[n:]
	}
	if len(frame) > 0 {
		_, err = c.conn.Write(frame)
	}
	x.visit.delivered = err == nil

	if cap(c.out) > 2*bodyMemory {
		c.out = nil
	}
	return err
}

// abort tells the process that the client of x has gone.
func (c *process) abort(x *exchange) {
	c.writing.Lock()
	defer c.writing.Unlock()
	_, _ = c.conn.Write(relay.AppendAbort(nil, x.number)) // the process may have exited
}

// abortWhen calls abort when closed is closed or the time is over, unless the answer has ended by then.
func (c *process) abortWhen(x *exchange, closed <-chan struct{}, within time.Duration) {
	late := time.After(within)
	for _, _, now := x.next(); now == coming; _, _, now = x.next() {
		select {
		case <-x.changed:
			continue
		case <-closed:
		case <-late:
		}
		c.abort(x)
		return
	}
}

// run reads until the connection ends.
func (c *process) run() {
	leaving, closedHere := false, false
	for {
		op, frame, err := c.in.Next()
		if err != nil {
			closedHere = errors.Is(err, net.ErrClosed)
			break
		}

		x := c.current.Load()
		switch op {
		case relay.Free:
			c.current.Store(nil)
			if leaving {
				c.leave()
			} else {
				c.pool.free(c)
			}
		case relay.Leaving:
			leaving = true
			if c.pool.withdraw(c) { // otherwise it has a request, perhaps one that crossed this frame
				c.leave()
			}
		default:
			if err = x.receive(op, frame); err != nil {
				c.pool.log.Error("a PHP process for pages was disconnected", "error", err)
			} else if op == relay.Head && x.isUnwanted() {
				c.abort(x)
			}
		}

		if x != nil && (op == relay.Free || !c.in.More()) { // one wake-up for all that came at once
			x.signal()
		}
		if err != nil {
			break
		}
		if x != nil && (op == relay.End || op == relay.Free) {
			x.visit.ended(frame, c.generation)
		}
	}

	_ = c.conn.Close() // a request that was not yet sent fails, and goes to another
	c.pool.lost(c)
	if x := c.current.Load(); x != nil {
		x.lose()
		c.writing.Lock() // send has returned, because the connection is closed
		defer c.writing.Unlock()
		if closedHere {
			x.visit.ended(nil, c.generation)
		} else {
			x.visit.crashed(c.generation)
		}
	}
}

// leave ends the connection: the process is free for another front, or to exit.
func (c *process) leave() { _ = c.conn.CloseWrite() }
