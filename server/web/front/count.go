package front

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"pogod/internal/link"
	"pogod/phpext/relay"
	"pogod/server/web/traffic"
)

// visit is a page until it is counted. Once a process has it, that process's goroutine counts it. So a page that fails
// after its client has gone is counted too, and the time of a slow client is not.
type visit struct {
	counter *traffic.Counter
	page    traffic.Page
	began   time.Duration // when the whole request had arrived
	took    time.Duration // of an event stream; 0: the page takes until its end
	counted bool

	delivered bool // a process has the whole request; guarded by its writing
}

// started is what the times of visits count from. Asking how long ago that was reads one clock, where Now reads two.
var started = time.Now()

func (p *Pages) visit(r *http.Request, script string) visit {
	page := traffic.Page{Method: r.Method, Path: r.URL.Path, Script: script}
	if script == p.index {
		page.Path, page.Script = strings.TrimPrefix(page.Path, script), ""
	}
	return visit{counter: &p.counter, page: page, began: time.Since(started)}
}

func (v *visit) count(generation uint64) {
	v.counted = true
	v.counter.Count(&v.page, generation, cmp.Or(v.took, time.Since(started)-v.began))
}

// refused counts a request whose body was not accepted, unless that is the client's fault.
func (v *visit) refused(err error, from *pool) {
	if errors.Is(err, errFull) {
		v.page.Status, v.page.Error = http.StatusServiceUnavailable, "There is no space for the request's body."
		v.count(from.generation())
	}
}

// unserved counts a request that has waited for a process in vain.
func (v *visit) unserved(err error, from *pool) {
	switch {
	case errors.Is(err, errDown):
		v.page.Status, v.page.Error = http.StatusServiceUnavailable, "No PHP process can start: "+from.whyDown()
	case errors.Is(err, context.Canceled):
		v.page.Status = clientGone
	default:
		return
	}
	v.count(from.generation())
}

// answered notes the head of the answer. A stream lasts as long as its client likes, so only its beginning is timed.
func (v *visit) answered(head *relay.Answer) {
	v.page.Status = head.Status
	if isEventStream(head) {
		v.took = time.Since(started) - v.began
	}
}

func isEventStream(head *relay.Answer) bool {
	kind := head.Header["Content-Type"]
	return len(kind) > 0 && strings.HasPrefix(kind[0], "text/event-stream")
}

// ended counts a page by the bytes of its End or its Free, whichever comes first. Without an outcome, the head counts.
func (v *visit) ended(frame []byte, generation uint64) {
	if v.counted {
		return
	}

	if o, err := relay.ParseOutcome(frame); err == nil {
		if o.Ignored {
			v.counted = true
			return
		}
		v.page.Status, v.page.Broken = o.Status, o.Broken
		v.page.Named, v.page.Error = o.Route, o.Error
	}
	v.count(generation)
}

// crashed counts a page whose process has exited. One that did not have the whole request has run nothing.
func (v *visit) crashed(generation uint64) {
	if v.counted || !v.delivered {
		return
	}
	v.page.Status, v.page.Broken = cmp.Or(v.page.Status, http.StatusBadGateway), true
	v.page.Error = "The PHP process has crashed or was killed. The node's log says more."
	v.count(generation)
}

// generation returns the generation that gets new requests.
func (p *pool) generation() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.newest
}

func (p *pool) whyDown() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.why
}

// tally sends what was counted to the node, until stop is closed.
func (c *control) tally(p *Pages, stop <-chan struct{}) {
	for ticks := time.Tick(figuresEvery); ; {
		select {
		case <-ticks:
			if len(c.frames) < maxFrames/2 { // otherwise the counter keeps them until the node reads again
				c.sendTallies(p)
			}
		case <-stop:
			return
		}
	}
}

func (c *control) sendTallies(p *Pages) {
	for _, tally := range p.counter.Take() {
		if !c.site.spec.Tallies {
			continue
		}
		if err := c.send(link.Request(nil, link.Tally).Bytes(tally)); err != nil {
			c.log.Warn("some pages were not counted", "error", err)
		}
	}
}
