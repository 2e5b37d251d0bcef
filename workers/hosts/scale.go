package hosts

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/lists"
	"pogod/workers/scaling"
)

// A set with a Max follows its load. The node looks at it at short intervals, and adds or closes places as its rule
// says. It looks, and is not told, so that jobs, tasks and requests pay nothing for it.
//
// The sets of a budget are looked at together, and one may have to retire a host that works.
//
// A host is retired as in a reload, which loses no work that reaches it at the last moment. But its script gets no
// signal, and its page no deadline: what it has begun, it finishes.

// lookEvery is the time between two looks. While no set has a Max or a HangAfter there are none.
const lookEvery = scaling.LookEvery

// lookAtRunsEvery takes its place while at most schedules have a Max. Their runs are rare, and an idle node should
// rest. Hangs are looked for no more often than that.
const lookAtRunsEvery = time.Second

// heldFor is how long the status shows a Hold, and warnEvery how often a set's Hold may be logged.
const (
	heldFor   = time.Second
	warnEvery = time.Minute
)

// scale is the state of a set that follows its load, in one generation. Hosts.mu guards it.
type scale struct {
	rule       *scaling.Rule
	held       Hold
	heldUntil  time.Duration // by Clock.Mono
	quietUntil time.Duration
}

// census is the places of a set, sorted by what happens there.
type census struct {
	scaling.Look
	ready   []int    // process ids
	spare   []*place // may be closed: the empty ones first, then those with an idle host, the newest first
	others  []*place // may be closed for a budget: those without a job first
	failing bool     // a host has exited before it was ready, and none has been ready there since
}

func (s *Set) scales() bool { return s.Max > s.Size }

func (s *Set) takesJobs() bool { return s.Spec.Job != nil && !s.Spec.Job.Dispatch }

func (s *Set) isOfSchedule() bool { return strings.HasPrefix(s.Spec.Name, command.RunQueues) }

// yieldsToPages reports whether the set does not grow while pages lack processors. A job can wait, but a page waits for
// its task, and a run may expire.
func (s *Set) yieldsToPages() bool {
	return s.takesJobs() && !s.isOfSchedule()
}

// followLocked starts the looks, if the current generation needs them and they do not run. mu is held.
func (h *Hosts) followLocked() {
	if h.following || !h.current.needsLooks() {
		return
	}
	h.following = true
	h.cfg.Clock.AfterFunc(h.current.betweenLooks(), h.follow)
}

func (g *generation) needsLooks() bool {
	return slices.ContainsFunc(g.sets, func(s Set) bool { return s.scales() || s.HangAfter > 0 })
}

func (g *generation) betweenLooks() time.Duration {
	if slices.ContainsFunc(g.sets, func(s Set) bool { return s.scales() && !s.isOfSchedule() }) {
		return lookEvery
	}
	return lookAtRunsEvery
}

// pageLoadEvery returns how often the HTTP process must report its load, 0 for never. It is more often than the looks,
// so that two of them do not take one report for work that waits on.
func (g *generation) pageLoadEvery() time.Duration {
	if slices.ContainsFunc(g.sets, func(s Set) bool { return s.Spec.Pages != nil && s.scales() }) {
		return lookEvery / 2
	}
	return 0
}

// follow is one look at all sets. It sets the timer of the next, so no two run at once, and the last is at most
// one interval after Drain.
func (h *Hosts) follow() {
	h.mu.Lock()
	sets, now := h.current.sets, h.cfg.Clock.Mono()
	looksForHangs := now >= h.hangsDueAt
	if looksForHangs {
		h.hangsDueAt = now + lookAtRunsEvery
	}
	h.mu.Unlock()

	budgets := map[string][]*Set{}
	for i := range sets {
		s := &sets[i]
		if s.HangAfter > 0 && looksForHangs {
			h.replaceHung(s)
		}
		if s.Budget != "" {
			budgets[s.Budget] = append(budgets[s.Budget], s)
		} else if s.scales() {
			h.resize(s)
		}
	}
	for _, sharers := range budgets {
		h.resize(sharers...)
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	if h.following = false; !h.stopping {
		h.followLocked()
	}
}

// resize looks at a set, or at all sets of a budget, and grows or shrinks them. mu is not held while it asks others or
// reads files.
func (h *Hosts) resize(sets ...*Set) {
	loads := lists.Map(sets, h.load)

	h.mu.Lock()
	counted, members := make([]census, len(sets)), make([]scaling.Member, len(sets))
	for i, s := range sets {
		counted[i] = h.censusLocked(s, loads[i])
		members[i] = scaling.Member{Look: counted[i].Look, Rule: s.scale.rule, Failing: counted[i].failing}
		members[i].Failing = members[i].Failing || !h.resizableLocked(s)
	}
	verdicts := scaling.Decide(sets[0].BudgetSize, members, h.cfg.Clock.Mono())
	var retire []*host
	for i, v := range verdicts {
		if !h.resizableLocked(sets[i]) {
			counted[i], verdicts[i] = census{}, scaling.Verdict{}
			continue
		}
		spare := counted[i].spare
		if v.Yields && len(spare) == 0 {
			spare = counted[i].others[:min(1, len(counted[i].others))]
		}
		retire = append(retire, h.shrinkLocked(spare[:min(max(-v.Change, 0), len(spare))])...)
	}
	h.mu.Unlock()
	h.dismiss(link.Retire, retire)

	for i, s := range sets {
		h.growOrHold(s, counted[i], verdicts[i])
	}
}

func (h *Hosts) growOrHold(s *Set, c census, v scaling.Verdict) {
	// Ask one look before a worker may grow: the answer needs two readings.
	yields := s.yieldsToPages() && c.Backlog > c.Free && c.Size() < s.Max
	crowded := yields && h.cfg.Machine.Crowded(h.pagePIDs(), h.cfg.Clock.Mono())

	switch {
	case c.failing && c.Backlog > c.Free:
		h.hold(s, HeldByFailures)
	case v.Held:
		h.hold(s, HeldByBudget)
	case v.Change <= 0 || c.failing:
	case crowded:
		h.hold(s, HeldByProcessor)
	default:
		h.grow(s, v.Change, c.ready)
	}
}

// load returns the load of a set. That of pages is the sum of all HTTP processes, of which a reload may leave two.
func (h *Hosts) load(s *Set) (l link.Load) {
	if s.Spec.Job != nil {
		return h.cfg.Load(s.Spec.Job)
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	for _, x := range h.runningLocked() {
		l.Backlog += x.load.Backlog
		l.Working, l.Idle = append(l.Working, x.load.Working...), append(l.Idle, x.load.Idle...)
	}
	return l
}

// resizableLocked reports whether s still gets the work. A set that waits for new code gains nothing by more hosts
// of the old. mu is held.
func (h *Hosts) resizableLocked(s *Set) bool {
	current := slices.ContainsFunc(h.current.places, func(p *place) bool { return p.set == s })
	return current && !h.isClosedLocked(s) && (s.revision == nil || !s.revision.outdated)
}

// censusLocked combines a set's places with its load. Processes that are not its hosts do not count: those of older
// generations, and those outside pogod. mu is held.
func (h *Hosts) censusLocked(s *Set, load link.Load) census {
	slices.Sort(load.Working)
	slices.Sort(load.Idle)
	has := func(pids []int, x *host) bool {
		_, found := slices.BinarySearch(pids, x.pid)
		return found
	}

	c := census{Look: scaling.Look{Backlog: load.Backlog}}
	var idle, starting, between, working []*place
	for _, p := range slices.Backward(h.places) {
		switch x := p.host; {
		case p.set != s:
		case p.closed:
			if x != nil && x.surplus {
				c.Leaving++
			}
		case x == nil || !x.begun:
			c.Starting++
			c.failing = c.failing || p.failed
			if x == nil && p.replaces == nil {
				c.spare = append(c.spare, p)
			} else if p.replaces == nil {
				starting = append(starting, p)
			}
		case has(load.Working, x):
			c.Working++
			c.ready, working = append(c.ready, x.pid), append(working, p)
		default:
			c.Free++
			c.ready = append(c.ready, x.pid)
			if has(load.Idle, x) {
				idle = append(idle, p)
			} else {
				c.Between++
				between = append(between, p)
			}
		}
	}

	// No ready host gives way to one that is starting, because that may never become ready.
	if len(c.spare) == c.Starting {
		c.spare = append(c.spare, idle...)
	}
	c.others = slices.Concat(starting, idle, between, working)
	return c
}

// shrinkLocked closes places of the current generation, and returns the hosts to dismiss. mu is held.
func (h *Hosts) shrinkLocked(spare []*place) (retire []*host) {
	if len(spare) == 0 {
		return nil
	}
	for _, p := range spare {
		retire = append(retire, h.closeLocked(p)...)
	}
	for _, x := range retire {
		x.surplus = true
	}

	h.current.places = slices.DeleteFunc(h.current.places, func(p *place) bool { return slices.Contains(spare, p) })
	h.cfg.Log.Debug("PHP hosts are retired", "host", spare[0].set.Spec.Name, "by", len(spare),
		"to", h.current.size(spare[0].set.Spec.Name))
	h.announceLocked()
	return retire
}

// grow adds up to n places to a set: as many as there is memory for, if their hosts become like those in ready.
func (h *Hosts) grow(s *Set, n int, ready []int) {
	room := h.cfg.Machine.Room(ready)

	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.resizableLocked(s) {
		return
	}
	for _, p := range h.places {
		if !p.closed && (p.host == nil || !p.host.ready) {
			room-- // of any set: it has not taken its memory yet
		}
	}
	if room <= 0 {
		h.holdLocked(s, HeldByMemory)
		return
	}

	for range min(n, room) {
		h.addPlaceLocked(s)
	}
	size := h.current.size(s.Spec.Name)
	s.scale.rule.Need(size, h.cfg.Clock.Mono())
	s.scale.held = ""
	h.cfg.Log.Debug("PHP hosts are added", "host", s.Spec.Name, "by", min(n, room), "to", size)
	h.announceLocked()
}

func (h *Hosts) addPlaceLocked(s *Set) {
	p := &place{set: s, parent: h.current.parents[s.Parent], serves: true, tried: true, pause: firstPause}
	h.current.places, h.places = append(h.current.places, p), append(h.places, p)
}

func (h *Hosts) hold(s *Set, why Hold) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.holdLocked(s, why)
}

// holdLocked notes why a set does not grow. mu is held.
func (h *Hosts) holdLocked(s *Set, why Hold) {
	now := h.cfg.Clock.Mono()
	s.scale.held, s.scale.heldUntil = why, now+heldFor
	if why == HeldByMemory && now >= s.scale.quietUntil { // failures have lines of their own
		s.scale.quietUntil = now + warnEvery
		h.cfg.Log.Warn("work waits, but no PHP host is added: memory is short", "host", s.Spec.Name)
	}
}

// heldLocked says why the set does not grow, "" if nothing holds it. Hosts.mu is held.
func (s *Set) heldLocked(now time.Duration) Hold {
	if s.scale == nil || now >= s.scale.heldUntil {
		return ""
	}
	return s.scale.held
}

// size returns how many places the set of that name has.
func (g *generation) size(name string) (n int) {
	for _, p := range g.places {
		if p.set.Spec.Name == name {
			n++
		}
	}
	return n
}

// AddedBytes returns the memory of the hosts that the sets have beyond their Size.
func (h *Hosts) AddedBytes() (sum int64) {
	for _, pid := range h.addedPIDs() {
		sum += h.cfg.Machine.Takes(pid)
	}
	return sum
}

func (h *Hosts) addedPIDs() (pids []int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	seen := map[*Set]int{}
	for _, x := range h.runningLocked() {
		set := x.place.set
		seen[set]++
		if set.scales() && seen[set] > set.Size {
			pids = append(pids, x.pid)
		}
	}
	return pids
}

// pagePIDs returns the process ids of the hosts that answer pages.
func (h *Hosts) pagePIDs() (pids []int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, x := range h.runningLocked() {
		if x.place.set.Spec.Pages != nil && x.begun {
			pids = append(pids, x.pid)
		}
	}
	return pids
}

// firstSizes returns how many hosts each set of a new generation begins with: as many as are ready under its name
// now, so that a reload under load takes no capacity away. Both generations run for a while, so it is fewer if
// memory is short. mu is not held.
func (h *Hosts) firstSizes(sets []Set) map[string]int {
	sizes, taken := map[string]int{}, 0
	for _, s := range sets {
		if !s.scales() {
			continue
		}
		var ready []int
		h.mu.Lock()
		for _, p := range h.current.places {
			if p.set.Spec.Name == s.Spec.Name && p.host != nil && p.host.begun {
				ready = append(ready, p.host.pid)
			}
		}
		h.mu.Unlock()

		size := s.Size
		if len(ready) > size {
			size = max(size, min(len(ready), s.Max, h.cfg.Machine.Room(ready)-taken))
		}
		sizes[s.Spec.Name], taken = size, taken+size
	}
	return sizes
}

// beginWith prepares a set for a new generation, and returns how many places it gets. size is 0 for the least.
func (s *Set) beginWith(size int, now time.Duration) int {
	size = cmp.Or(size, s.Size)
	if s.scales() || s.Budget != "" {
		s.scale = &scale{rule: scaling.NewRule(s.Size, s.Max, size, s.IdleFor, now)}
	}
	return size
}
