package workers

import (
	"errors"
	"time"

	"pogod/queue"
	"pogod/raftfsm/leader"
)

const (
	// maxPolls is how many polls may wait on one node.
	maxPolls = 4096
	// maxPolledNames is how many queues their different lists may name. The leader reads them all for each entry.
	maxPolledNames = 4 * maxPolls
)

var errTooManyPolls = errors.New(
	"at most 4,096 polls wait on one node, and their lists name at most 16,384 queues in sum")

// polls has the polls that wait on a node. Runners.mu guards it.
type polls struct {
	lines map[string]*pollLine // by worker; none is empty
	count int
	names int // of the queues of all lines
}

// pollLine is the runner of all polls for one list of queues. The job that it takes is an offer, and no attempt.
type pollLine struct {
	rs     *Runners
	worker string // from queue.OfferWorker
	queues []string

	polls     []*waitingPoll // oldest first
	due       []*waitingPoll // those whose wait is over, in the order in which it ended
	rounds    uint64
	lastEmpty uint64 // the last round that has found no job
}

// waitingPoll is a poll in its line.
type waitingPoll struct {
	done  chan struct{}   // closed when it has ended
	offer *queue.Delivery // its answer then, or nil

	line     *pollLine // nil when it has ended
	rounds   uint64    // of its line when it came
	dueSince uint64    // the first round that may end it without an offer; 0: its wait is not over
}

// addPoll begins a poll for these queues.
func (rs *Runners) addPoll(queues []string) (*waitingPoll, error) {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	worker := queue.OfferWorker(queues)
	l := rs.polls.lines[worker]
	if rs.polls.count >= maxPolls || l == nil && rs.polls.names+mostNames(queues) > maxPolledNames {
		return nil, errTooManyPolls
	}
	if l == nil {
		l = &pollLine{rs: rs, worker: worker, queues: queues}
		rs.polls.lines[worker] = l
		rs.polls.names += mostNames(queues)
		rs.matcher.add(l)
	}

	p := &waitingPoll{done: make(chan struct{}), line: l, rounds: l.rounds}
	l.polls = append(l.polls, p)
	rs.polls.count++
	return p, nil
}

// endWait lets a poll end as soon as its queues have no job that may run. Call it once.
func (rs *Runners) endWait(p *waitingPoll) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if l := p.line; l != nil {
		p.dueSince = l.rounds + 1
		l.due = append(l.due, p)
		rs.mu.afterwards(rs.signal)
	}
}

// cancelPoll ends a poll whose worker will hear of no offer. One that it has got goes back.
func (rs *Runners) cancelPoll(p *waitingPoll) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if p.line != nil {
		p.line.end(p)
	} else if p.offer != nil {
		rs.pending.Withdraw(p.offer.Lease)
	}
	rs.mu.afterwards(rs.signal)
}

func (l *pollLine) end(p *waitingPoll) {
	l.polls = without(l.polls, p)
	l.due = without(l.due, p)
	l.rs.polls.count--
	p.line = nil
	close(p.done)

	if len(l.polls) == 0 {
		delete(l.rs.polls.lines, l.worker)
		l.rs.polls.names -= mostNames(l.queues)
		l.rs.matcher.remove(l)
	}
}

func (l *pollLine) credits(time.Time) leader.Worker {
	return leader.Worker{Name: l.worker, Queues: l.queues, Free: len(l.polls)}
}

// take serves the newest poll, because the worker of an old one may have vanished. But polls that have come or ended
// their wait during a backlog are served in their order, or newer ones would take all jobs.
func (l *pollLine) take(d *queue.Delivery) bool {
	for i, p := range l.polls {
		if p.dueSince != 0 || p.rounds >= l.lastEmpty || i == len(l.polls)-1 {
			p.offer = new(*d)
			l.end(p)
			return true
		}
	}
	return false
}

func (l *pollLine) beginRound() {
	l.rounds++
	if !l.rs.patterns.anyReady(l.queues, true) {
		l.lastEmpty = l.rounds
	}
}

func (l *pollLine) endRound(time.Time) time.Duration {
	for len(l.due) > 0 && l.due[0].dueSince <= l.lastEmpty {
		l.end(l.due[0])
	}
	return 0
}

func (l *pollLine) dismiss() {
	for l.rs.roster.drainsAll() && len(l.polls) > 0 {
		l.end(l.polls[0])
	}
}
