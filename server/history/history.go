package history

import (
	"maps"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
)

const (
	promoteEvery = 10 * time.Second
	fadeEvery    = time.Hour
)

// History is what one node has recorded. Its methods may be called from many goroutines at once.
type History struct {
	recorder

	Pages *Pages // of this node

	answers answers

	// kept guards the rest. Whoever needs recorder.mu too takes kept first.
	kept     sync.Mutex
	rings    [len(ranges)]ring
	roster   *roster
	totals   nameTotals
	marks    markList
	hosts    map[string]*hostPeaks
	lastTime int64         // the last cluster time that an entry had, unix milliseconds; 0: there was none
	timedAt  time.Duration // when that was, by Boot
	promoted time.Duration // likewise
	faded    time.Duration
}

// New returns an empty history.
func New(c clock.Clock) *History {
	h := &History{roster: &roster{}, hosts: map[string]*hostPeaks{}, promoted: c.Boot(), faded: c.Boot()}
	h.clock = c
	h.totals = nameTotals{}
	h.crowded, h.answers.all = make(chan struct{}, 1), map[any]*answer{}
	h.Pages = newPages(h)
	h.places = [kinds]places{newPlaces(ofQueue), newPlaces(ofName)}
	for i := range h.rings {
		h.rings[i] = ring{in: Range(i), steps: make([]*step, ranges[i].steps)}
	}
	return h
}

// Crowded gets a signal when Collect should not wait for its second, because the node catches up.
func (h *History) Crowded() <-chan struct{} { return h.crowded }

// Collect adds what was recorded since its last call to the answers.
func (h *History) Collect() {
	h.kept.Lock()
	defer h.kept.Unlock()
	h.collect(func() {})
	h.marks.noteWaiting(h.clock.Boot())
}

// Sample is Collect for a node whose state is up to date. The present then is no hole, even if nothing happens. Call
// one of them each second.
func (h *History) Sample(backlogs []queue.Backlog) {
	h.kept.Lock()
	defer h.kept.Unlock()

	newcomers := h.newcomers(backlogs)
	var second int64
	h.collect(func() {
		second = h.clusterTime() / 1000
		h.cover(second)
		for _, s := range newcomers {
			h.places[ofQueue].find(s)
		}
	})
	h.marks.noteUpToDate(h.clusterTime(), h.clock.Boot())

	waiting := map[uint64]uint64{}
	for _, b := range backlogs {
		waiting[totalID] += b.Ready
		if s := h.roster.bySubject[ofQueue][Subject{Queue: b.Queue}]; s != nil {
			waiting[s.id] = b.Ready
		}
	}
	for i := range h.rings {
		h.rings[i].sample(second, waiting, h.roster)
	}
}

// newcomers returns queues with waiting jobs for the free places. A stalled queue has no event that would get it one.
func (h *History) newcomers(backlogs []queue.Backlog) (all []Subject) {
	placed := h.roster.bySubject[ofQueue]
	for _, b := range backlogs {
		if s := (Subject{Queue: b.Queue}); len(placed)+len(all) < maxPlaces && placed[s] == nil {
			all = append(all, s)
		}
	}
	return all
}

// collect moves the tallies into the rings. It calls before just before it takes them, with no entry in between.
func (h *History) collect(before func()) {
	h.mu.Lock()
	h.lastTime, h.timedAt = h.now, h.nowAt
	before()
	tallies, replaced := h.take(), h.review()
	placed, changed := h.copyPlaces()
	h.mu.Unlock()

	if changed {
		h.roster = newRoster(placed)
		h.totals.dropUnplaced(h.roster)
	}
	for t := range tallies {
		h.totals.add(&tallies[t], h.roster)
	}
	for i := range h.rings {
		r := &h.rings[i]
		if replaced { // opening it again moves the former series to "other", which bounds a step
			r.close()
		}
		for t := range tallies {
			r.add(&tallies[t], h.roster)
		}
	}
	h.reuse(tallies)
}

// review decides now and then who has a place, and reports whether a series has lost its own. Both locks are held.
func (h *History) review() (replaced bool) {
	now := h.clock.Boot()
	if now-h.faded >= fadeEvery {
		h.faded = now
		h.places[ofQueue].fade()
		h.places[ofName].fade()
	}
	if now-h.promoted < promoteEvery {
		return false
	}

	h.promoted = now
	queues, names := h.places[ofQueue].promote(h.clusterTime()), h.places[ofName].promote(h.clusterTime())
	return queues || names
}

// copyPlaces returns who has a place, if that has changed. Both locks are held.
func (h *History) copyPlaces() (placed [kinds]map[Subject]*series, changed bool) {
	placed = h.roster.bySubject
	for k := range h.places {
		if p := &h.places[k]; p.changed {
			placed[k], p.changed, changed = maps.Clone(p.series), false, true
		}
	}
	return placed, changed
}

// clusterTime returns the present in unix milliseconds. This node's wall clock may be wrong, so it counts only until
// the first entry. kept is held.
func (h *History) clusterTime() int64 {
	if h.lastTime == 0 {
		return h.clock.Now().UnixMilli()
	}
	return h.lastTime + (h.clock.Boot() - h.timedAt).Milliseconds()
}

// present returns cluster time.
func (h *History) present() time.Time {
	h.kept.Lock()
	defer h.kept.Unlock()
	return time.UnixMilli(h.clusterTime())
}
