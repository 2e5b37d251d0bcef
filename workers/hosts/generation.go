package hosts

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"runtime"
	"slices"
	"time"

	"pogod/internal/link"
)

// Timings of hosts.
const (
	// A host that exited before it was ready is restarted after a pause, which doubles from
	// firstPause to longestPause. A host that was ready is restarted at once, unless many in a row
	// have exited right after they became ready.
	firstPause   = 100 * time.Millisecond
	longestPause = 10 * time.Second
	shortLife    = 50 * time.Millisecond
	manyShort    = 20

	readyWithin = link.ReadyWithin // a host that is not ready by then is killed
)

// maxStarting limits how many hosts start at once, because more would only slow each other down.
// Each set may always start one host, because those of other sets may hang.
var maxStarting = max(4, 2*runtime.GOMAXPROCS(0))

// generation is a group of hosts that were started together, from the same code and settings.
// Hosts.mu guards it.
type generation struct {
	sets    []Set // with resolved paths
	parents map[string]*parent
	places  []*place
	code    *code
	failure string // why it did not take over

	// Once all its hosts were ready, only its owner or a shutdown abandons it. What exits is restarted.
	prepared bool
	lost     map[*parent]bool // parents that have exited since, and whether they had started PHP
}

// place is a position in a generation. One host runs there at a time. Hosts.mu guards it.
type place struct {
	set      *Set
	parent   *parent // nil for the HTTP process
	host     *host   // nil between two hosts
	serves   bool    // its hosts are given work
	closed   bool    // no host is started here any more
	replaces *place  // the old place; its host, and those it replaces, run until a host is ready here
	resume   time.Time
	pause    time.Duration // the next one
	short    int           // hosts in a row that lived for less than shortLife
	tried    bool          // a host became ready here, or exited before that
	failed   bool          // the last host that exited was not ready
}

// newGenerationLocked resolves the paths of sets, and makes their places and parents. The HTTP process keeps its
// place as long as its specification is the same. sizes is from firstSizes, or nil. mu is held.
func (h *Hosts) newGenerationLocked(sets []Set, fork bool, sizes map[string]int) *generation {
	g := &generation{parents: map[string]*parent{}, lost: map[*parent]bool{}}
	h.generations++
	g.code = &code{generation: h.generations, paths: map[string]string{}, afterChange: h.current.code.changed}
	for _, s := range sets {
		if s.Spec.Web == nil {
			s.Spec = resolved(s.Spec, g.code.follow)
		}
		if s.Spec.Pages != nil {
			s.Spec.Pages.Generation = h.generations // it is a copy
			s.Spec.Pages.TellsPID = true
		}
		if s.Spec.Job != nil {
			s.revision = &revision{code: g.code}
		}
		g.sets = append(g.sets, s)
	}

	for i := range g.sets {
		s := &g.sets[i]
		if s.Spec.Web != nil {
			if old := h.sameWebLocked(s); old != nil {
				g.places = append(g.places, old)
				continue
			}
		} else if g.parents[s.Parent] == nil {
			g.parents[s.Parent] = newParent(h, s.Parent, s.Ini, fork)
		}
		for range s.beginWith(sizes[s.Spec.Name], h.cfg.Clock.Mono()) {
			g.places = append(g.places, &place{set: s, parent: g.parents[s.Parent], pause: firstPause})
		}
	}
	return g
}

func (h *Hosts) sameWebLocked(s *Set) *place {
	for _, p := range h.current.places {
		if p.set.Spec.Web != nil && !p.closed && reflect.DeepEqual(p.set.Spec, s.Spec) {
			return p
		}
	}
	return nil
}

// dueLocked returns the hosts to start now, and how long to wait before the next check (0: no timer
// is needed). mu is held.
func (h *Hosts) dueLocked(now time.Time) (due []*host, wait time.Duration) {
	sets := map[*Set]bool{}
	starting := map[bool]int{} // by serves: hosts that hang at start must not block the reload that fixes them
	for _, p := range h.places {
		if p.host != nil && !p.host.ready && !p.closed {
			starting[p.serves]++
			sets[p.set] = true
		}
	}

	for _, p := range h.places {
		if p.host != nil || p.closed {
			continue
		}
		if left := p.resume.Sub(now); left > 0 {
			wait = min(cmp.Or(wait, left), left)
			continue
		}

		if starting[p.serves]++; starting[p.serves] > maxStarting && sets[p.set] {
			continue // there is room when another host is ready or exits
		}
		sets[p.set] = true
		p.host = &host{place: p, startedAt: now, over: make(chan struct{})}
		due = append(due, p.host)
	}
	return due, wait
}

// beginLocked returns the ready hosts that must begin, and the hosts that they replace. mu is held.
func (h *Hosts) beginLocked() (begin, retire []*host) {
	for _, p := range h.places {
		x := p.host
		if x == nil || !x.ready || !p.serves || x.begun || x.leaving {
			continue
		}
		x.begun = true
		begin = append(begin, x)
		for old := p.replaces; old != nil; old = old.replaces {
			retire = append(retire, h.closeLocked(old)...)
		}
		p.replaces = nil
	}
	return begin, retire
}

// site returns the generation's document root and its number, or "" and 0 if it serves no pages.
func (g *generation) site() (root string, number uint64) {
	for i := range g.sets {
		if p := g.sets[i].Spec.Pages; p != nil {
			return p.Root, p.Generation
		}
	}
	return "", 0
}

// end stops the generation's parents. A standby generation shares none with the serving one.
func (g *generation) end() {
	for _, p := range g.parents {
		p.end()
	}
}

// closeLocked starts no more hosts in a place, and returns the one that runs there, unless that is
// leaving already. One that left only as surplus is returned again: now its work has a reason to end. mu is held.
func (h *Hosts) closeLocked(p *place) (leaving []*host) {
	p.closed = true
	if p.host == nil {
		h.places = slices.DeleteFunc(h.places, func(other *place) bool { return other == p })
		return nil
	}
	if p.host.leaving && !p.host.surplus {
		return nil
	}
	p.host.leaving, p.host.surplus = true, false
	return []*host{p.host}
}

// failLocked abandons g if it is the standby generation. mu is held.
func (h *Hosts) failLocked(g *generation, why string) {
	if g == nil || h.next != g {
		return
	}
	h.next = nil
	g.failure = why
	g.end()
	for _, p := range g.places {
		if slices.Contains(h.current.places, p) {
			continue
		}
		for _, x := range h.closeLocked(p) {
			x.killLocked("its generation was abandoned")
		}
	}
	h.announceLocked()
}

// lostLocked takes a host that has exited out of its place, and sets when the next one starts. mu is held.
func (h *Hosts) lostLocked(x *host) {
	p, now := x.place, h.cfg.Clock.Now()
	name := p.set.Spec.Name
	attrs := []any{"host", name, "pid", x.pid, "by", x.exit.How}
	p.host, p.tried, p.failed = nil, true, !x.ready && !x.unborn

	rec := h.records[name]
	stuck := x.ready && x.why != "" // also one that has been replaced
	if !x.exit.Well && (stuck || !x.leaving) {
		rec.lastExit = x.exit.How
	}
	if !x.exit.Well && !x.leaving {
		rec.restarts++
	}
	h.records[name] = rec

	switch {
	case p.closed:
		if x.leaving && !x.exit.Planned {
			h.cfg.Log.Error("a PHP host exited before it had drained", attrs...)
		}
		h.closeLocked(p)
	case !x.ready:
		p.resume = now.Add(p.pause)
		attrs = append(attrs, "pause", p.pause)
		h.cfg.Log.Error("a PHP host exited before it was ready, and is restarted after a pause", attrs...)
		p.pause = min(2*p.pause, longestPause)
	default:
		if p.pause = firstPause; now.Sub(x.readyAt) >= shortLife {
			p.short = 0
		} else if p.short++; p.short > manyShort {
			p.resume = now.Add(shortLife)
		}
		if !x.exit.Well {
			h.cfg.Log.Error("a PHP host exited and is restarted", attrs...)
		}
	}

	if g := h.next; g != nil && !g.prepared && !x.exit.Well && slices.Contains(g.places, p) && !p.serves {
		h.failLocked(g, fmt.Sprintf("the new PHP host %s exited before it was ready (%s)", name, x.exit.How))
	}
	h.announceLocked()
}

// renewPause is the pause before a parent that has exited is replaced. It doubles while new parents
// fail to start.
const renewPause = 500 * time.Millisecond

// orphaned replaces the hosts that have lost their parent, one by one and from the same code. Each
// keeps running until its successor is ready. ran says whether the parent had started PHP.
func (h *Hosts) orphaned(lost *parent, ran bool) {
	lost.end()

	h.mu.Lock()
	defer h.mu.Unlock()
	if g := h.next; g != nil && g.parents[lost.name] == lost {
		if g.lost[lost] = ran; !g.prepared {
			h.failLocked(g, "the parent of the new PHP hosts has exited") // none of them could be restarted
		}
		return
	}
	if h.stopping || h.current.parents[lost.name] != lost {
		return
	}
	if ran && h.next != nil && !h.next.prepared { // otherwise the reload may be the fix
		h.failLocked(h.next, "the parent of the old PHP hosts has exited meanwhile")
	}

	next := newParent(h, lost.name, lost.ini, lost.forks)
	next.pause = renewPause
	if !ran {
		next.pause = min(max(2*lost.pause, renewPause), longestPause)
	}

	old := h.current
	g := &generation{sets: old.sets, code: old.code, parents: maps.Clone(old.parents)}
	g.parents[lost.name] = next
	for _, p := range old.places {
		if p.parent != lost || h.isClosedLocked(p.set) {
			g.places = append(g.places, p)
			continue
		}
		for p.replaces != nil && p.replaces.host == nil {
			p.replaces = p.replaces.replaces // its host has exited
		}
		successor := &place{
			set: p.set, parent: next, replaces: p, serves: true, tried: true, failed: !ran,
			pause: firstPause, resume: h.cfg.Clock.Now().Add(next.pause),
		}
		g.places = append(g.places, successor)
		h.places = append(h.places, successor)
		if p.closed = true; p.host == nil {
			h.closeLocked(p)
		}
	}
	h.current = g
	h.announceLocked()
}

// resolved returns a copy of a host's specification with all symlinks followed. So a changed
// symlink takes effect with the next generation, for all its hosts at once.
func resolved(s link.HostSpec, follow func(path string) string) link.HostSpec {
	s.App = follow(s.App)
	if s.Pages != nil {
		s.Pages = new(*s.Pages)
		s.Pages.Root, s.Pages.Worker = follow(s.Pages.Root), follow(s.Pages.Worker)
	}
	if s.Job != nil {
		s.Job = new(*s.Job)
		s.Job.Script = follow(s.Job.Script)
	}
	return s
}
