package hosts

import (
	"encoding/json"
	"fmt"
	"time"

	"pogod/internal/link"
)

// PageStatus is the status of the pages of this node. Counters start with the node. The worker's
// counters are 0 in classic mode.
type PageStatus struct {
	Requests    uint64 // that PHP is answering or has answered
	Failures    uint64 // pages that got a 5xx, or were cut off
	Busy        int    // hosts that are answering a request, including draining ones
	Waiting     int    // requests that wait for a host
	Ready       int    // hosts that new requests go to
	Restarts    uint64 // times that the worker script ended normally or by exit
	Crashes     uint64 // times that a fatal error or a non-zero exit ended it
	Failed      uint64 // times that it ended before it asked for a request
	LastError   string // why it failed last, "" if it never did
	LastErrorAt time.Time
}

// pages receives the statistics of the HTTP process, or of a host that runs pages.
func (h *Hosts) pages(c *link.Conn, text []byte) error {
	var f link.PageLoad
	if err := json.Unmarshal(text, &f); err != nil {
		return fmt.Errorf("%w: page statistics: %w", link.ErrFrame, err)
	}
	x := h.started(c.Peer.PID)
	if x == nil {
		return nil // it has exited already
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	s, before := &h.served, x.pages
	s.Requests += f.Requests - before.Requests
	s.Failures += f.Failures - before.Failures
	s.Restarts += f.Restarts - before.Restarts
	s.Crashes += f.Crashes - before.Crashes
	s.Failed += f.Failed - before.Failed
	if f.Error != "" && f.ErrorAt != before.ErrorAt {
		s.LastError, s.LastErrorAt = f.Error, time.UnixMilli(f.ErrorAt)
	}
	x.pages, x.load = f.PageFigures, f.Load
	return nil
}

// Pages returns the status of the pages, summed over all processes that serve them.
func (h *Hosts) Pages() PageStatus {
	h.mu.Lock()
	defer h.mu.Unlock()

	s := h.served
	for _, x := range h.runningLocked() {
		s.Busy += x.pages.Busy
		s.Waiting += x.pages.Waiting
		if x.place.set.Spec.Pages != nil && x.begun && !x.leaving {
			s.Ready++
		}
	}
	return s
}

// Generation returns the number of the generation that gets the work.
func (h *Hosts) Generation() uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.current.code.generation
}

// lastPageWithin is how long a replaced host may keep running its page, in addition to finish_timeout.
const lastPageWithin = 10 * time.Minute

// limitPage sets a deadline for a retiring host of pages, because an event stream never ends by itself.
func (h *Hosts) limitPage(x *host) {
	pages := x.place.set.Spec.Pages
	if pages == nil {
		return
	}

	within := lastPageWithin + time.Duration(pages.FinishSeconds*float64(time.Second))
	h.cfg.Clock.AfterFunc(within, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if x.exit == nil {
			x.killLocked(fmt.Sprintf("a page still ran %s after its host was replaced", within))
		}
	})
}
