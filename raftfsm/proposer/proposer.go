// Package proposer sends a node's commands to the leader in numbered batches, so that a command is applied only once,
// however often it is sent. It keeps the node's session open, and knows how recently that was confirmed (Freshness).
//
// ../DESIGN.md gives the reasons.
package proposer

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/raftfsm"
)

// Submitter takes a node's batches to the leader: directly (raftfsm/leader), or over the network (server/cluster).
type Submitter interface {
	// Submit sends a batch, in the order of the calls, and returns a function that waits for the
	// outcome. pushes lists the queues that the batch pushes to and how many jobs become ready, so
	// that the leader can reserve them in the same entry. pushes is nil for a batch that may
	// already be in a log: such a batch is never refused because of its pushes. Neither side changes batch afterwards.
	Submit(batch []byte, pushes []QueueCount) (wait func() (*raftfsm.Outcome, error))
	// OpenSession opens a session for this node; number as in command.OpenSession. It
	// fails while there is no leader.
	OpenSession(node string, number uint64) (session uint64, err error)
	// EndSession ends a session.
	EndSession(session uint64) error
}

// ErrNotSent is returned by a Submitter when the batch is surely in no log and never will be: no leader is known, it
// cannot be reached, or it refused. After any other error the batch may be in a log. Either way the proposer sends it
// again.
var ErrNotSent = errors.New("no leader has accepted it")

// ErrSessionRefused is returned by Submitter.OpenSession when the opening came late: a
// newer one of this node was applied, or its session has ended since.
var ErrSessionRefused = errors.New("a newer session of this node was opened")

// ErrNoSpace is returned by a Submitter when the leader refuses pushes because its disk is nearly
// full. The batch is certainly in no log. The proposer sends it again without the pushes.
var ErrNoSpace = errors.New("the leader accepts no pushes")

// ErrBatchRefused is returned by a Submitter for a batch that nodes could not apply. The batch is
// certainly in no log and never will be, however often it is sent. The proposer finds the bad call
// and sends the others.
var ErrBatchRefused = errors.New("the leader refused it")

// QueueCount is how many jobs a batch makes ready in a queue. Count is 0 if all of them are delayed.
type QueueCount struct {
	Queue string
	Count int
}

// A batch is full when it reaches one of these limits. A larger command gets a batch of its own.
const (
	batchCommands = 512
	batchRecords  = 2048 // see command.Command.Records
	batchBytes    = 512 << 10
)

// A batch waits for the callers that the last one answered, so that they share its sync. Otherwise callers that push in
// a loop would split into two halves that take turns. It waits for twice the time that a batch takes, and at least
// leastGather. If nobody came, the next gatherAgain batches do not wait. Beyond mostGathered calls, halves are faster:
// one is answered and read while the other is synced.
const (
	leastGather  = 60 * time.Microsecond
	gatherAgain  = 16
	mostGathered = 128
)

// Config configures a Proposer.
type Config struct {
	Node        string                 // the node's id
	NextOpening func() (uint64, error) // a persisted number that grows with every call
	Submitter   Submitter
	Clock       clock.Clock
	Log         *slog.Logger
	Features    func() *command.Features // of the cluster; other commands are refused; nil: no limit

	Gather     time.Duration // the longest wait for a few more calls, see leastGather and patience; 0: none
	SessionTTL time.Duration // the leader ends a session that is silent this long; 0: never (a single node)
	Timeout    time.Duration // after which a call is withdrawn, or its outcome is unknown: push_timeout
}

// Proposer gathers the node's commands into numbered batches, and sends each until it has an outcome.
// After an error it sends the same batch again. One batch travels at a time, while the next one fills.
type Proposer struct {
	cfg Config

	mu           sync.Mutex    // guards what follows
	cond         *sync.Cond    // of mu: waiting, flying, session or closing changed
	waiting      []*call       // not yet numbered; withdrawn ones are removed
	flying       *flight       // the one batch that has a number and no outcome; nil: none
	session      uint64        // 0: none
	number       uint64        // of the last batch
	target       int           // calls that the next batch waits for, see gather
	skipGather   int           // how many batches will not wait for them
	patience     patience      // how long the others wait
	settledOnly  bool          // all calls of the last batch have settled jobs, see forWorkers
	wasBulky     bool          // the last batch had a bulky call
	turn         *turn         // for the next large call; nil: none was asked for
	took         time.Duration // moving average of the time that a batch takes
	blocked      bool          // there was no leader: wait for retryPause
	noSpace      error         // why the leader refused pushes at noSpaceAt
	noSpaceAt    time.Time
	lingering    bool  // a timer runs that ends the lingering of the waiting calls
	sweeping     bool  // a timer runs for sweep
	keepAliveDue bool  // send a batch, even an empty one
	closing      bool  // no new calls
	quit         bool  // give up
	failure      error // why this node refuses all calls

	// Only run uses these.
	opening   uint64         // an opening whose outcome is unknown; 0: none
	answering sync.WaitGroup // at most one goroutine, which answers the calls of the last batch

	timeout       atomic.Int64 // nanoseconds; Config.Timeout, or the last SetTimeout
	confirmations confirmations
	lastIndex     atomic.Uint64 // see LastIndex
	confirmed     chan struct{} // see Confirmed
	done          chan struct{} // closed when run has ended
	wg            sync.WaitGroup
}

// New starts a proposer. Close stops it.
func New(cfg Config) *Proposer {
	p := &Proposer{cfg: cfg, done: make(chan struct{}), confirmed: make(chan struct{}, 1)}
	p.cond = sync.NewCond(&p.mu)
	p.patience.usual = cfg.Gather
	p.SetTimeout(cfg.Timeout)
	p.confirmations = confirmations{clock: cfg.Clock, ttl: cfg.SessionTTL, checked: cfg.Clock.Boot()}
	go p.run() // ended by Close
	if every := cfg.SessionTTL / keepAlives / 2; every > 0 {
		tick := make(chan struct{}, 1)
		t := cfg.Clock.AfterFunc(every, func() { wake.Signal(tick) })
		p.wg.Go(func() { p.keepAlive(every, t, tick) }) // ended by Close
	}
	return p
}

// keepAlives is how often a session is confirmed within its time to live, while the leader is
// reachable.
const keepAlives = 6

// keepAlive asks for an empty batch when nothing else has confirmed the session for a while. It
// signals Confirmed when the session becomes overdue.
func (p *Proposer) keepAlive(every time.Duration, t clock.Timer, tick <-chan struct{}) {
	defer t.Stop()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	overdue := false
	for {
		select {
		case <-p.done:
			return
		case <-tick:
		}
		t.Reset(every)
		was := overdue
		overdue = p.Freshness(p.Session(), math.MaxUint64) == Overdue
		if overdue && !was {
			wake.Signal(p.confirmed)
		}
		if p.cfg.Clock.Boot()-p.confirmations.last() >= every+every/2 { // two ticks, or a slow one
			p.Nudge()
			p.overtake(ctx)
		}
	}
}

// Nudge gets the session confirmed soon, for example so that a new leader hears from this node.
func (p *Proposer) Nudge() {
	p.mu.Lock()
	p.keepAliveDue = p.session != 0 && p.flying == nil && p.cfg.SessionTTL > 0
	p.mu.Unlock()
	p.cond.Broadcast()
}

// Freshness says what may be done with the jobs of a session, in a state that has applied up to that index. A session
// that has ended stays Overdue when the next one opens: the state may still show its jobs, which have run elsewhere.
func (p *Proposer) Freshness(session, applied uint64) Freshness {
	return p.confirmations.of(session, applied)
}

// IsCurrent reports whether a state that has applied up to that index has all that the cluster had committed when the
// node's session began, and is recent. A new session alone is Fresh even with an old or empty state.
func (p *Proposer) IsCurrent(applied uint64) bool {
	_, caughtUp := p.Age(applied)
	return (caughtUp || p.cfg.SessionTTL == 0) && p.Freshness(p.Session(), applied) == Fresh
}

// Age returns the greatest possible age of a state that has applied up to that index.
// ok is false when that is not known.
func (p *Proposer) Age(applied uint64) (age time.Duration, ok bool) {
	return p.confirmations.age(applied)
}

// LastIndex returns the latest entry whose outcome a caller on this node has got. To read its own writes, a caller
// waits until that entry is applied here.
func (p *Proposer) LastIndex() uint64 { return p.lastIndex.Load() }

// Session returns the node's current session, or 0 if it has none.
func (p *Proposer) Session() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.session
}

// Confirmed gets a signal when a session was opened, ended, confirmed or became overdue.
// It holds one signal.
func (p *Proposer) Confirmed() <-chan struct{} { return p.confirmed }

// SetTimeout replaces Config.Timeout for later calls.
func (p *Proposer) SetTimeout(d time.Duration) { p.timeout.Store(int64(d)) }

// retryPause is the pause before sending again when there is no leader.
const retryPause = 20 * time.Millisecond

// refusedFor is how long this node refuses pushes after the leader has refused some. Then it asks
// the leader again.
const refusedFor = 200 * time.Millisecond

// Fail stops the proposer of a node that cannot continue. Waiting and later calls get
// command.ErrNotAccepted with the reason. Calls that were already sent get
// command.ErrOutcomeUnknown. No call waits.
func (p *Proposer) Fail(why error) {
	p.mu.Lock()
	if p.failure != nil {
		p.mu.Unlock()
		return
	}
	failure := fmt.Errorf("%w: %w", command.ErrNotAccepted, why)
	p.failure, p.quit = failure, true
	p.mu.Unlock()

	p.cond.Broadcast()
	p.giveUp(func(*call) bool { return true })
}

// Close refuses new calls, waits until the pending calls are answered or ctx ends, ends the
// session, and stops. Remaining calls get command.ErrClosed, or ErrOutcomeUnknown if they were
// sent.
func (p *Proposer) Close(ctx context.Context) error {
	p.mu.Lock()
	p.closing = true
	p.cond.Broadcast() // calls linger no more
	stop := context.AfterFunc(ctx, func() { p.set(&p.quit, true) })
	defer stop()
	for !p.quit && p.session != 0 && (len(p.waiting) > 0 || p.flying != nil) {
		p.cond.Wait()
	}

	session := p.session
	p.quit = true
	left := p.waiting
	p.waiting = nil
	p.mu.Unlock()
	failAll(left, command.ErrClosed)
	p.cond.Broadcast()

	<-p.done
	var err error
	if session != 0 && ctx.Err() == nil {
		err = p.cfg.Submitter.EndSession(session)
	}
	p.wg.Wait()
	return errors.Join(err, ctx.Err())
}
