package front

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/link"
	"pogod/internal/wake"
)

const (
	maxFrames    = 256         // frames that wait for the node; further ones are dropped
	figuresEvery = time.Second // how often changed statistics are sent to the node
)

// control is the connection to the node.
type control struct {
	node   *link.Client
	log    *slog.Logger
	hub    *hub
	site   *site
	frames chan link.Builder // at most maxFrames; full: the frame is dropped

	loadEvery atomic.Int64  // the time between reports with the load; 0: the node does not need it
	paced     chan struct{} // holds one signal: loadEvery has changed

	// What the node says. Each channel is closed once.
	begin  chan struct{} // clients may come
	retire chan struct{} // accept no new clients, exit when they have gone
	last   chan struct{} // before retire or later: no process takes over
	hurry  chan struct{} // do not wait for clients that are idle
}

func newControl(node *link.Client, log *slog.Logger, site *site) *control {
	return &control{
		node: node, log: log, site: site, frames: make(chan link.Builder, maxFrames), paced: make(chan struct{}, 1),
		begin: make(chan struct{}), retire: make(chan struct{}), last: make(chan struct{}), hurry: make(chan struct{}),
	}
}

// receive does what the node says until the connection ends.
func (c *control) receive() {
	begin, retire := closing(c.begin), closing(c.retire)
	last, hurry := closing(c.last), closing(c.hurry)
	for {
		op, f, err := c.node.Receive()
		if err != nil {
			c.log.Debug("the control connection ended", "error", err)
			return
		}

		text := ""
		if op == link.Down || op == link.Root {
			text = f.String()
		}
		number := int64(0)
		if op == link.Root || op == link.Pages {
			number = f.Int()
		}
		if err = f.Done(); err == nil {
			switch op {
			case link.Begin:
				begin()
			case link.Drain:
				last()
				retire()
			case link.Retire:
				retire()
			case link.Hurry:
				hurry()
			case link.Down:
				c.site.pages.pool.down(text)
			case link.Root:
				c.site.move(text, uint64(number))
				err = c.node.Send(link.Request(nil, link.Root).Int(number))
			case link.Pages:
				c.loadEvery.Store(number)
				wake.Signal(c.paced)
			default:
				err = fmt.Errorf("%w: operation %d to the process that speaks HTTP", link.ErrFrame, op)
			}
		}

		if err != nil {
			c.log.Error("the node sent an invalid control frame: exiting", "error", err)
			return
		}
	}
}

// closing returns a function that closes c on its first call.
func closing(c chan struct{}) func() { return sync.OnceFunc(func() { close(c) }) }

// send queues a frame, unless too many are waiting.
func (c *control) send(f link.Builder) error {
	select {
	case c.frames <- f:
		return nil
	default:
		return errors.New("the node does not read its control connection fast enough")
	}
}

// write sends frames until stop is closed, and then those that wait.
func (c *control) write(stop <-chan struct{}) {
	for {
		select {
		case f := <-c.frames:
			if c.node.Send(f) != nil {
				return // receive sees it too
			}
		case <-stop:
			for len(c.frames) > 0 {
				if c.node.Send(<-c.frames) != nil {
					return
				}
			}
			return
		}
	}
}

// report sends the page statistics to the node, until stop is closed.
func (c *control) report(p *Pages, stop <-chan struct{}) {
	var sent link.PageLoad
	for more := true; more; {
		select {
		case <-time.After(cmp.Or(time.Duration(c.loadEvery.Load()), figuresEvery)):
		case <-c.paced:
		case <-stop:
			more = false
		}

		now := link.PageLoad{PageFigures: p.figures()}
		if c.loadEvery.Load() > 0 {
			now.Load = p.pool.load()
		}
		if now.PageFigures == sent.PageFigures && now.Equal(sent.Load) {
			continue
		}
		text, err := json.Marshal(now)
		if err == nil && c.send(link.Request(nil, link.Pages).Bytes(text)) == nil {
			sent = now
		}
	}
}
