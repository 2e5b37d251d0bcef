// Package polls pairs the polls of remote workers with the jobs that are reserved for them.
//
// Each poll that waits is a credit of its node. The job that the leader reserves for it is only an offer: it stays out
// of the node's attempts, and goes back unless a worker accepts it in time, on any node.
//
// The package has no lock, clock or goroutine. A poll must stop being a credit in the step in which it gets its offer,
// so the owner of the node's other credits guards this too.
package polls

import (
	"errors"
	"maps"
	"slices"
	"time"

	"pogod/queue"
	"pogod/raftfsm/leader"
)

const (
	// OfferLasts is how long a worker has to accept an offer.
	OfferLasts = 5 * time.Second
	// MaxPolls is how many polls may wait on one node.
	MaxPolls = 4096
	// MaxNames is how many queues their different lists may name in sum. The leader reads them all for each entry.
	MaxNames = 4 * MaxPolls
)

// ErrTooMany is returned beyond MaxPolls or MaxNames.
var ErrTooMany = errors.New("at most 4,096 polls wait on one node, and their lists name at most 16,384 queues in sum")

// Poll is one call that waits for an offer.
type Poll struct {
	// Done is closed when the poll has ended. Offer is then its answer, or nil.
	Done  chan struct{}
	Offer *queue.Delivery

	line     *line
	rounds   uint64 // Table.rounds when it came
	dueSince uint64 // the first round that may end it without an offer; 0: its wait is not over
}

// line has the polls for one list of queues, oldest first.
type line struct {
	worker    string // from queue.OfferWorker
	queues    []string
	polls     []*Poll
	due       int    // how many of them have a dueSince
	lastEmpty uint64 // the last round that has found no job for it
}

// Table has the polls and the offers of a node. It is not safe for concurrent use.
type Table struct {
	lines  map[string]*line // by worker; none is empty
	polls  int
	names  int               // of the queues of all lines
	offers map[uint64]*offer // by lease, until the state no longer has it
	rounds uint64            // calls of BeginRound
}

// offer is a reservation that the table has seen.
type offer struct {
	until     time.Time
	givenBack bool
	round     uint64 // the last in which the state had it
}

// New returns an empty table.
func New() *Table { return &Table{lines: map[string]*line{}, offers: map[uint64]*offer{}} }

// Add begins a poll for these queues. It fails with ErrTooMany.
func (t *Table) Add(queues []string) (*Poll, error) {
	worker := queue.OfferWorker(queues)
	l := t.lines[worker]
	if t.polls >= MaxPolls || l == nil && t.names+len(queues) > MaxNames {
		return nil, ErrTooMany
	}
	if l == nil {
		l = &line{worker: worker, queues: queues}
		t.lines[worker] = l
		t.names += len(queues)
	}

	p := &Poll{Done: make(chan struct{}), line: l, rounds: t.rounds}
	l.polls = append(l.polls, p)
	t.polls++
	return p, nil
}

// EndWait lets a poll end as soon as its queues have no job that may run.
func (t *Table) EndWait(p *Poll) {
	if p.line != nil && p.dueSince == 0 {
		p.dueSince = t.rounds + 1
		p.line.due++
	}
}

// Cancel ends a poll whose worker will hear of no offer. One that it has got goes back in the next round.
func (t *Table) Cancel(p *Poll) {
	if p.line != nil {
		t.end(p)
	} else if p.Offer != nil && t.offers[p.Offer.Lease] != nil {
		t.offers[p.Offer.Lease].until = time.Time{}
	}
}

func (t *Table) end(p *Poll) {
	l := p.line
	i := slices.Index(l.polls, p)
	l.polls = slices.Delete(l.polls, i, i+1)
	if p.dueSince != 0 {
		l.due--
	}
	if len(l.polls) == 0 {
		delete(t.lines, l.worker)
		t.names -= len(l.queues)
	}

	t.polls--
	p.line = nil
	close(p.Done)
}

// BeginRound finds the lines without jobs. Call it before the reservations for Match are read. In the other order, a
// job that is reserved in between would look neither ready nor reserved.
func (t *Table) BeginRound(anyReady func(queues []string) bool) {
	t.rounds++
	for _, l := range t.lines {
		if !anyReady(l.queues) {
			l.lastEmpty = t.rounds
		}
	}
}

// Match gives each new offer among the node's reservations to a poll, and ends the polls that will get none. The caller
// must give back the late offers. again is when the next one will be late, or 0.
func (t *Table) Match(reserved []queue.Delivery, now time.Time) (late []queue.Delivery, again time.Duration) {
	for i := range reserved {
		d := &reserved[i]
		if !queue.IsOffer(d.Worker) {
			continue
		}
		if t.offers[d.Lease] == nil {
			t.offers[d.Lease] = t.makeOffer(*d, now)
		}

		o := t.offers[d.Lease]
		o.round = t.rounds
		switch left := o.until.Sub(now); {
		case o.givenBack:
		case left <= 0 || d.Stopping:
			o.givenBack = true
			late = append(late, *d)
		case again == 0 || left < again:
			again = left
		}
	}

	maps.DeleteFunc(t.offers, func(_ uint64, o *offer) bool { return o.round != t.rounds })
	t.endDue()
	return late, again
}

// makeOffer answers a poll with d. If none waits, the offer is late at once.
func (t *Table) makeOffer(d queue.Delivery, now time.Time) *offer {
	l := t.lines[d.Worker]
	if l == nil || d.Stopping {
		return &offer{}
	}

	p := l.next()
	p.Offer = &d
	t.end(p)
	return &offer{until: now.Add(OfferLasts)}
}

// next returns the poll to serve. That is the newest, because the worker of an old one may have vanished. But polls that
// have come or ended their wait during a backlog are served in their order, or newer ones would take all jobs.
func (l *line) next() *Poll {
	i := slices.IndexFunc(l.polls, func(p *Poll) bool { return p.dueSince != 0 || p.rounds >= l.lastEmpty })
	if i < 0 {
		i = len(l.polls) - 1
	}
	return l.polls[i]
}

// endDue ends the polls whose wait was over when this round found their queues empty.
func (t *Table) endDue() {
	for _, l := range t.lines {
		if l.due == 0 {
			continue
		}
		for _, p := range slices.Clone(l.polls) {
			if p.dueSince != 0 && p.dueSince <= l.lastEmpty {
				t.end(p)
			}
		}
	}
}

// EndAll ends all polls without an offer.
func (t *Table) EndAll() {
	for _, l := range t.lines {
		for _, p := range slices.Clone(l.polls) {
			t.end(p)
		}
	}
}

// AppendCredits appends the polls to credits, as workers.
func (t *Table) AppendCredits(credits []leader.Worker) []leader.Worker {
	if t.polls == 0 {
		return credits
	}
	for _, worker := range slices.Sorted(maps.Keys(t.lines)) {
		l := t.lines[worker]
		credits = append(credits, leader.Worker{Name: worker, Queues: l.queues, Free: len(l.polls)})
	}
	return credits
}
