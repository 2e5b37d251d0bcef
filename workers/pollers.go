package workers

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// pollerKept is how long a remote worker is remembered after its last poll or job. It may sleep then.
	pollerKept = 30 * time.Second
	// maxPollers is how many are remembered. Further ones are served, but not shown.
	maxPollers = 10_000
	// maxPollerQueues is how many queues are remembered of each.
	maxPollerQueues = 64
	// stalledFrom is a gap between two calls of Refresh in which this process may have heard nobody.
	stalledFrom = 5 * time.Second
)

// Poller is a remote worker that has lately polled this node.
type Poller struct {
	Name    string
	Release string    // "": it has told none
	Queues  []string  // all that it has asked for; do not change them
	Waiting bool      // in a poll
	SeenAt  time.Time // when its last poll began or ended

	polls  int       // that wait
	busyAt time.Time // the last look that found it in the job which followed its poll
}

// Coverage says what the list of a node's pollers is worth.
type Coverage struct {
	// The node has noted each poll for as long as it remembers one. After its start or an outage, it has not.
	IsComplete bool
	LastAt     time.Time // when it last knew of a remote worker; zero: never
}

// pollerKey keeps processes apart that share a name, so that a new release does not hide an old one.
type pollerKey struct{ name, release string }

// pollers remembers remote workers.
type pollers struct {
	mu     sync.Mutex // guards the rest, and the values of byName
	byName map[pollerKey]*Poller

	lookedAt time.Time
	missedAt time.Time // until then, a poll may have gone unnoted
	lastAt   time.Time // see Coverage
}

// begin records a poll. Pass its result to end.
func (ps *pollers) begin(asked Poll, now time.Time) *Poller {
	ps.mu.Lock()
	defer ps.mu.Unlock()

	key := pollerKey{asked.Worker, asked.Release}
	p := ps.byName[key]
	if p == nil {
		p = &Poller{Name: asked.Worker, Release: asked.Release}
		if len(ps.byName) < maxPollers {
			ps.byName[key] = p
		} else {
			ps.missedAt = now
		}
	}

	for _, q := range asked.Queues { // a worker may ask for one queue at a time
		if len(p.Queues) < maxPollerQueues && !slices.Contains(p.Queues, q) {
			p.Queues = append(slices.Clip(p.Queues), q)
		}
	}
	p.polls++
	p.Waiting, p.SeenAt, ps.lastAt = true, now, now
	return p
}

func (ps *pollers) end(p *Poller, now time.Time) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	p.polls--
	p.Waiting, p.SeenAt = p.polls > 0, now
}

// look forgets those that have had neither a poll nor a job for a while.
func (ps *pollers) look(now time.Time, busy map[string]bool, takesPolls bool) {
	ps.mu.Lock()
	defer ps.mu.Unlock()

	if !takesPolls || now.Sub(ps.lookedAt) >= stalledFrom {
		ps.missedAt = now
	}
	if len(ps.byName)+len(busy) > 0 {
		ps.lastAt = now
	}

	maps.DeleteFunc(ps.byName, func(_ pollerKey, p *Poller) bool {
		hasPolled := now.Sub(p.SeenAt) < pollerKept
		if busy[p.Name] && (hasPolled || p.busyAt.Equal(ps.lookedAt)) { // a later job may be that of a namesake
			p.busyAt = now
		}
		return !p.Waiting && !busy[p.Name] && !hasPolled && now.Sub(p.busyAt) >= pollerKept
	})
	ps.lookedAt = now
}

// list returns them by name.
func (ps *pollers) list() []Poller {
	ps.mu.Lock()
	all := make([]Poller, 0, len(ps.byName))
	for _, p := range ps.byName {
		all = append(all, *p)
	}
	ps.mu.Unlock()

	slices.SortFunc(all, func(a, b Poller) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// Coverage returns that of Pollers.
func (r *Remote) Coverage() Coverage {
	ps, now, takesPolls := &r.pollers, r.runners.cfg.Clock.Now(), r.makesOffers()
	ps.mu.Lock()
	defer ps.mu.Unlock()
	isComplete := takesPolls && now.Sub(ps.lookedAt) < stalledFrom && now.Sub(ps.missedAt) >= pollerKept
	return Coverage{IsComplete: isComplete, LastAt: ps.lastAt}
}

// Admit records a worker that asks for a job without a poll, and reports whether it may get one from this node.
func (r *Remote) Admit(asked Poll) bool {
	r.pollers.end(r.note(asked), r.runners.cfg.Clock.Now())
	return r.makesOffers() && !asked.IsGone() && !r.IsStopping(asked.Worker)
}

// note records the beginning of a poll.
func (r *Remote) note(asked Poll) *Poller {
	if r.cfg.OnPoll != nil {
		r.cfg.OnPoll(asked.Worker)
	}
	return r.pollers.begin(asked, r.runners.cfg.Clock.Now())
}
