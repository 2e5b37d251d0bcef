package workers

import (
	"context"
	"errors"
	"time"

	"pogod/internal/clock"
	"pogod/internal/wake"
	"pogod/queue"
)

const (
	// offerWithin is how long a poll whose wait is over still waits for a job that is ready.
	offerWithin = 5 * time.Second
	// checkPollEvery is how often a poll looks whether its worker is still there, and its node still current.
	checkPollEvery = time.Second
)

// A node that cannot tell whether there is a job must not answer that there is none.
var (
	// ErrNoOffers is returned for a poll on a node that drains, or whose copy may be stale.
	ErrNoOffers = errors.New("this node makes no offers now: it shuts down, or has not heard from a leader lately")
	// ErrOfferLate is returned if jobs are ready, and none was reserved in time.
	ErrOfferLate = errors.New("jobs are ready, but the leader has reserved none in time")
	// ErrPollerGone is returned for a poll whose worker has hung up.
	ErrPollerGone = errors.New("the client has closed its side of the connection, so it gets no offer")
)

// Poll is a remote worker's call for an offer.
type Poll struct {
	Worker string
	Queues []string // served strictly in this order
	IsGone func() bool

	Release string // "": it tells none
}

// RemoteConfig says what Remote must know of its node.
type RemoteConfig struct {
	InTouch        func() bool             // the node is current, and does not shut down
	Held           func() []queue.Delivery // by all remote workers
	Leading        func() bool
	AwaitOwnWrites func(context.Context) error

	// These are optional.
	OnPoll     func(worker string)
	CheckPoll  func(worker string) error // why it may not poll
	IsStopping func(worker string) bool  // its supervisor wants it to get no further job
}

// Remote serves the polls of remote workers. Once a worker has accepted its offer, no node has a part in the attempt.
type Remote struct {
	cfg     RemoteConfig
	runners *Runners
	pollers pollers
	overdue overdue // only Refresh uses it
}

// NewRemote returns the Remote of these runners.
func NewRemote(rs *Runners, cfg RemoteConfig) *Remote {
	return &Remote{cfg: cfg, runners: rs, pollers: pollers{byName: map[pollerKey]*Poller{}}}
}

// Poll returns an offer, or nil if no job may run once wait is over. Its errors are those above, those of
// CheckPoll, and errTooManyPolls.
func (r *Remote) Poll(ctx context.Context, asked Poll, wait time.Duration) (*queue.Delivery, error) {
	if r.IsStopping(asked.Worker) {
		r.Admit(asked)
		clock.Sleep(r.runners.cfg.Clock, min(wait, checkPollEvery), ctx.Done()) // a worker may hear no signal in a call
		return nil, nil
	}

	p, err := r.begin(asked)
	if err != nil {
		return nil, err
	}

	if wait > 0 {
		r.runners.signal()
		defer r.runners.cfg.Clock.AfterFunc(wait, p.endWait).Stop()
	} else {
		p.endWait()
	}
	return p.await(ctx, wait+offerWithin)
}

// PollWith calls settle, and lets the entry of that call reserve the worker's next offer. The error is that of settle.
// Without an offer, nothing is known about the queues.
func (r *Remote) PollWith(ctx context.Context, asked Poll, settle func() error) (*queue.Delivery, error) {
	if r.IsStopping(asked.Worker) {
		return nil, settle()
	}
	p, err := r.begin(asked)
	if err != nil {
		return nil, settle()
	}

	r.runners.mu.Lock()
	r.runners.creditNextBatch(r.runners.cfg.Clock.Now())
	r.runners.mu.Unlock()
	if err := settle(); err != nil {
		p.cancel()
		return nil, err
	}

	// The job is settled, whatever becomes of the poll. That must not end before this node has seen the entry.
	ctx, cancel := context.WithTimeout(ctx, noWaitLimit)
	defer cancel()
	_ = r.cfg.AwaitOwnWrites(ctx)
	p.endWait()
	offer, _ := p.await(ctx, noWaitLimit)
	return offer, nil
}

// IsStopping reports whether a worker must get no further job.
func (r *Remote) IsStopping(worker string) bool {
	return r.cfg.IsStopping != nil && r.cfg.IsStopping(worker)
}

// Pollers returns the remote workers that have lately polled this node, by name.
func (r *Remote) Pollers() []Poller { return r.pollers.list() }

// Refresh logs overdue jobs, and forgets silent workers. Call it about once a second, from one goroutine. It returns the
// queues that remote workers poll here or have a job of, with repeats.
func (r *Remote) Refresh() (queues []string) {
	node, held := &r.runners.cfg, r.cfg.Held()
	if r.cfg.Leading() {
		r.overdue = r.overdue.warn(node.Log, held, node.Reservations.Now())
	}

	busy := map[string]bool{}
	for _, d := range held {
		name, _ := queue.RemoteName(d.Worker)
		busy[name] = true
		queues = append(queues, d.Queue)
	}

	r.pollers.look(node.Clock.Now(), busy, r.makesOffers())
	for _, p := range r.pollers.list() {
		queues = append(queues, p.Queues...)
	}
	return queues
}

func (r *Remote) makesOffers() bool { return r.cfg.InTouch() && !r.runners.roster.drainsAll() }

// openPoll is a poll in its line. It needs a call of await or of cancel.
type openPoll struct {
	*Remote
	asked  Poll
	entry  *waitingPoll
	poller *Poller
}

func (r *Remote) begin(asked Poll) (*openPoll, error) {
	if !r.makesOffers() {
		return nil, ErrNoOffers
	}
	if r.cfg.CheckPoll != nil {
		if err := r.cfg.CheckPoll(asked.Worker); err != nil {
			return nil, err
		}
	}

	rs := r.runners
	entry, err := rs.addPoll(asked.Queues)
	if err != nil {
		return nil, err
	}
	return &openPoll{r, asked, entry, r.note(asked)}, nil
}

// await returns the answer of the poll, if that comes within limit.
func (p *openPoll) await(ctx context.Context, limit time.Duration) (*queue.Delivery, error) {
	clock := p.runners.cfg.Clock
	end := clock.Mono() + limit
	look := make(chan struct{}, 1)
	timer := clock.AfterFunc(checkPollEvery, func() { wake.Signal(look) })
	defer timer.Stop()

	for {
		select {
		case <-p.entry.done:
		case <-ctx.Done():
		case <-look:
			timer.Reset(checkPollEvery)
		}

		if p.IsStopping(p.asked.Worker) {
			p.cancel()
			return nil, nil
		}

		done := wake.Closed(p.entry.done)
		err := p.obstacle()
		if err == nil && !done && (ctx.Err() != nil || clock.Mono() >= end) {
			err = ErrOfferLate
		}

		switch {
		case err != nil:
			p.cancel()
			return nil, err
		case done:
			p.pollers.end(p.poller, clock.Now())
			return p.entry.offer, nil
		}
	}
}

// obstacle returns why the poll must get no answer, or nil.
func (p *openPoll) obstacle() error {
	switch {
	case p.asked.IsGone():
		return ErrPollerGone
	case !p.makesOffers():
		return ErrNoOffers
	}
	return nil
}

func (p *openPoll) endWait() { p.runners.endWait(p.entry) }

func (p *openPoll) cancel() {
	p.runners.cancelPoll(p.entry)
	p.pollers.end(p.poller, p.runners.cfg.Clock.Now())
}
