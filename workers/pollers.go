package workers

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// pollerKept is how long a remote worker is remembered after its last poll. It may sleep between two.
	pollerKept = 30 * time.Second
	// maxPollers is how many are remembered. Further ones are served, but not shown.
	maxPollers = 10_000
	// maxPollerQueues is how many queues are remembered of each.
	maxPollerQueues = 64
)

// Poller is a remote worker that has lately polled this node.
type Poller struct {
	Name    string
	Queues  []string  // all that it has asked for; do not change them
	Waiting bool      // in a poll
	SeenAt  time.Time // when its last poll began or ended

	polls int // that wait
}

// pollers remembers remote workers by their names.
type pollers struct {
	mu     sync.Mutex // guards byName and its values
	byName map[string]*Poller
}

// begin records a poll. Pass its result to end.
func (ps *pollers) begin(name string, queues []string, now time.Time) *Poller {
	ps.mu.Lock()
	defer ps.mu.Unlock()

	p := ps.byName[name]
	if p == nil {
		p = &Poller{Name: name}
		if len(ps.byName) < maxPollers {
			ps.byName[name] = p
		}
	}

	for _, q := range queues { // a worker may ask for one queue at a time
		if len(p.Queues) < maxPollerQueues && !slices.Contains(p.Queues, q) {
			p.Queues = append(slices.Clip(p.Queues), q)
		}
	}
	p.polls++
	p.Waiting, p.SeenAt = true, now
	return p
}

func (ps *pollers) end(p *Poller, now time.Time) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	p.polls--
	p.Waiting, p.SeenAt = p.polls > 0, now
}

// forgetSilent forgets those that have not polled for a while, unless they are busy with a job.
func (ps *pollers) forgetSilent(now time.Time, busy map[string]bool) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	maps.DeleteFunc(ps.byName, func(name string, p *Poller) bool {
		return !p.Waiting && !busy[name] && now.Sub(p.SeenAt) >= pollerKept
	})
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
	return r.pollers.begin(asked.Worker, asked.Queues, r.runners.cfg.Clock.Now())
}
