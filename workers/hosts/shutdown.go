package hosts

import (
	"context"
	"slices"

	"pogod/internal/link"
	"pogod/internal/wake"
)

// CloseWorkers begins a stop: the scripts that take jobs hear of it, and are not restarted. Pages and pools go on, but
// nothing is reloaded any more. Those of schedules go on too, until a call with them.
//
// The hosts are not drained yet. A drained host soon exits unless an attempt runs, and it does not know of the jobs
// that its script has reserved or kept.
func (h *Hosts) CloseWorkers(withSchedules bool) {
	h.mu.Lock()
	h.beginStopLocked()
	h.runsClosed = withSchedules
	var tell []*link.Conn
	for _, p := range slices.Clone(h.places) {
		if !h.isClosedLocked(p.set) {
			continue
		}
		h.closeLocked(p)
		if x := p.host; x != nil && x.control != nil && !x.warned {
			x.warned = true
			tell = append(tell, x.control)
		}
	}
	h.announceLocked()
	h.mu.Unlock()

	for _, c := range tell {
		_ = c.Send(link.Request(nil, link.Stopping)) // fails only if the host has exited
	}
}

// Drain tells all hosts to accept no new work and to exit when they are idle. They are not restarted. The
// hosts for pages are an exception: they keep running until the HTTP process has exited.
func (h *Hosts) Drain() {
	h.mu.Lock()
	h.beginStopLocked()
	h.stopping = true
	leaving := h.drainLocked()
	h.announceLocked()
	h.mu.Unlock()
	h.dismiss(link.Drain, leaving)
	h.updateWeb()
}

// isClosedLocked reports whether the stop has come to a set, which then gets no further host.
func (h *Hosts) isClosedLocked(s *Set) bool {
	return h.stopping || h.stopBegun && s.takesJobs() && (h.runsClosed || !s.isOfSchedule())
}

func (h *Hosts) beginStopLocked() {
	h.stopBegun = true
	h.failLocked(h.next, "the node is shutting down")
}

// drainLocked closes the places that are no longer needed, and returns the hosts to dismiss. mu is held.
func (h *Hosts) drainLocked() (leaving []*host) {
	serving := slices.ContainsFunc(h.places, func(p *place) bool { return p.set.Spec.Web != nil && p.host != nil })
	for _, p := range slices.Clone(h.places) {
		if serving && p.set.Spec.Pages != nil {
			continue
		}
		h.closeLocked(p)
		if x := p.host; x != nil && !x.drained { // retiring hosts must also learn that no host replaces them
			x.leaving, x.drained = true, true
			leaving = append(leaving, x)
		}
	}
	return leaving
}

// Hurry tells the draining hosts not to wait for idle client connections. Hosts that are not ready
// yet have none. Call Drain first.
func (h *Hosts) Hurry() {
	h.mu.Lock()
	all := h.runningLocked()
	h.mu.Unlock()
	h.dismiss(link.Hurry, all)
}

func (h *Hosts) runningLocked() (all []*host) {
	for _, p := range h.places {
		if p.host != nil {
			all = append(all, p.host)
		}
	}
	return all
}

// Stop drains, waits until the hosts have exited or ctx ends, and kills what is left.
func (h *Hosts) Stop(ctx context.Context) {
	h.Drain()
	if wake.Wait(ctx, h.over) {
		return
	}

	h.mu.Lock()
	pages := 0
	for _, x := range h.runningLocked() {
		if x.place.set.Spec.Pages != nil && !x.killed {
			pages++
		}
		h.closeLocked(x.place)
		x.killLocked("")
	}
	h.mu.Unlock()

	if pages > 0 { // an interrupted job has its own line
		h.cfg.Log.Warn("the time to stop is over: the PHP hosts of pages are killed, with what they still do",
			"hosts", pages)
	}
	<-h.over
}
