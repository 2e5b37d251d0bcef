// Package leader does what only the leader does. It stamps batches with cluster time and gives them to raft, and
// assigns ready jobs to the free processes of all nodes. It also wakes delayed jobs, ends lost leases and silent
// sessions, and fires schedules.
//
// Beyond the replicated state it keeps only soft state, which starts empty with each leadership: the free processes of
// each node (credits), the reservations that the credits do not show yet, and when it last heard from each session.
// Nothing is lost when a leader dies, because the nodes report to the next one.
package leader

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

// Raft is the part of *raft.Raft that a leader needs.
type Raft interface {
	Apply(entry []byte, timeout time.Duration) raft.ApplyFuture
	Barrier(timeout time.Duration) raft.Future
	VerifyLeader() raft.Future
	LeaderCh() <-chan bool
	CurrentTerm() uint64
}

// State is the part of *raftfsm.FSM that a leader needs.
type State interface {
	Ready(queue string) uint64 // 0 for a paused queue
	Paused(queue string) bool
	Gate(queue string) *queue.Gate // nil: nothing but a pause limits the queue
	NextTick() (due, now int64)
	Reserved(buf []queue.Delivery, session uint64) (deliveries []queue.Delivery, applied uint64)
	HasRemote() bool         // a remote worker holds a job
	DefinitionsHash() string // of the definitions in force; "" before there are any
	Watch() <-chan struct{}
	Sessions() map[uint64]string // the node of each live session
	Level() uint64               // the cluster's feature level
	Features() *command.Features // of that level
	Applied() uint64             // the last entry that was applied
	NextSlot() int64             // when a schedule is due, or cron.Never; takes no lock
	DueSlots(now int64, limit int) []cron.Due
	Schedules(f func(s *cron.State, now int64)) error
}

// Config of a Leader.
type Config struct {
	Raft        Raft
	State       State
	Clock       clock.Clock
	Clocks      Clocks        // of the voters; nil: a single node, with only its own clock
	Node        string        // this node's id
	SessionTTL  time.Duration // ends another node's session after this much silence; 0: never
	Definitions []byte        // queue.Definitions, encoded; SetOwn replaces them
	Hash        string        // of Definitions
	CheckSpace  func() error  // returns why the disk has no space for pushes, or nil; may be nil
	Stuck       func(error)   // asks for a new process when a transfer of leadership hangs; may be nil
	Leftovers   Leftovers     // only for a node that is the only voter; may be nil
	Log         *slog.Logger
}

// Worker is how many processes of a worker are free.
type Worker struct {
	Name   string
	Queues []string // in the order in which they are served
	Free   int
	Ahead  int // jobs beyond those that its busy processes will take within moments
	// Batches: Free counts jobs of calls that end with the first that they get, so one entry spends all of it.
	Batches bool
}

// Credits are a node's free processes. They replace the earlier credits of that session.
type Credits struct {
	Session uint64
	Applied uint64 // the last entry that the node had applied when it counted
	Workers []Worker
	Follows bool   // a batch of the node follows at once, and its entry can carry the Reserves
	Newest  uint64 // the newest lease that the node has seen; only for Same
}

// Same reports whether both count the same processes as free, after the same reservations.
func (c *Credits) Same(other *Credits) bool {
	return c.Session == other.Session && c.Newest == other.Newest &&
		slices.EqualFunc(c.Workers, other.Workers, func(a, b Worker) bool {
			return a.Name == b.Name && a.Free == b.Free && a.Ahead == b.Ahead && a.Batches == b.Batches &&
				slices.Equal(a.Queues, b.Queues)
		})
}

// applyTimeout bounds how long an entry waits for raft to accept it.
const applyTimeout = 5 * time.Second

// Leader implements proposer.Submitter on the node that leads.
type Leader struct {
	cfg   Config
	stuck stuckTransfer
	led   atomic.Uint64 // the last term in which it has committed an entry

	// mu guards the fields below. It is held while an entry is given to raft, so that stamps and entries have the same
	// order.
	mu           sync.Mutex
	leading      bool   // the entry that opens the term is applied, the queues are defined
	term         uint64 // of this leadership
	soft         *softState
	stamps       stamps
	commands     []byte // of the entry that is being made
	solo         bool   // an entry that work proposed is under way
	ended        ended
	closed       bool   // raft is given no more entries
	given        uint64 // entries that raft was given
	lastAnswered uint64 // the last of them that has an answer: raft answers in order
	pulse        pulse  // beats while this process runs and its log moves
	outages      outages

	restUntil time.Duration // Mono: no Tick is proposed before this; guarded by mu

	looked  time.Duration // Mono of the last check for silent sessions; only run uses it
	planner cron.Planner  // only run uses it

	defining  chan struct{} // full while Redefine is under way
	firstLead sync.Once     // closes ready

	wake  chan struct{} // holds one signal: credits came, an entry was applied, a timer fired
	ready chan struct{} // closed when it first leads, with the queues defined
	quit  chan struct{}
	done  chan struct{}
	wg    sync.WaitGroup // entries under way
}

// New starts a leader, which waits for its node to lead. Close stops it.
func New(cfg Config) *Leader {
	l := &Leader{
		cfg: cfg, stuck: stuckTransfer{clock: cfg.Clock, give: cfg.Stuck}, soft: newSoftState(),
		defining: make(chan struct{}, 1), wake: make(chan struct{}, 1), ready: make(chan struct{}),
		quit: make(chan struct{}), done: make(chan struct{}),
	}
	go l.run() // ended by Close
	return l
}

// Close stops the leader, gives raft no more entries, and waits for the pending ones. Call it once,
// while raft still runs: raft never answers entries that are still in its queue when it shuts down.
func (l *Leader) Close() {
	close(l.quit)
	<-l.done
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	l.wg.Wait()
}

// errClosed is returned for requests after Close.
var errClosed = fmt.Errorf("%w: the node is shutting down", proposer.ErrNotSent)

// Leading reports whether the node leads now.
func (l *Leader) Leading() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.leading
}

// HasLed reports whether this node has taken over in a term, and so knows all that was committed before. It never waits.
func (l *Leader) HasLed(term uint64) bool { return l.led.Load() == term }

// unbroken reports whether no other node can have led since this one took over. It compares terms, because raft reports
// a lost leadership late. mu is held.
func (l *Leader) unbroken() bool { return l.leading && l.term == l.cfg.Raft.CurrentTerm() }

// signal wakes run.
func (l *Leader) signal() { wake.Signal(l.wake) }

// Submit implements proposer.Submitter. An error that wraps proposer.ErrNotSent, proposer.ErrNoSpace
// or proposer.ErrBatchRefused means that the batch is in no log. The caller must call the returned
// function exactly once.
//
// Below the minimum of free space, the leader refuses batches with pushes before they use space in any log. It
// accepts one that may already be in a log, or that session could not continue. Only the leader's disk counts, so
// one full follower does not stop the cluster.
func (l *Leader) Submit(batch []byte, pushes []proposer.QueueCount) func() (*raftfsm.Outcome, error) {
	session, err := l.check(batch)
	if err == nil && len(pushes) > 0 && l.cfg.CheckSpace != nil {
		if full := l.cfg.CheckSpace(); full != nil {
			err = fmt.Errorf("%w: %w", proposer.ErrNoSpace, full)
		}
	}
	if err != nil {
		return func() (*raftfsm.Outcome, error) { return nil, err }
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	x := l.assign(l.commands[:0], batch, session, pushes)
	l.hear(session)
	return l.giveToRaft(batch, x)
}

// check makes sure that every node can apply a batch, and returns its session. A bad batch in the log would stop every
// node, and again at each start.
func (l *Leader) check(batch []byte) (session uint64, err error) {
	b, err := command.CheckBatch(batch)
	switch {
	case errors.Is(err, command.ErrDamaged): // its node has an intact copy
		l.cfg.Log.Warn("a batch was damaged on its way to the leader; its node sends it again", "error", err)
		return 0, fmt.Errorf("%w: %w", proposer.ErrNotSent, err)
	case err != nil:
		l.cfg.Log.Error("a batch was refused", "session", b.Session, "number", b.Number, "error", err)
		return 0, fmt.Errorf("%w: %w", proposer.ErrBatchRefused, err)
	case !l.cfg.State.Features().Allow(b.Commands): // its node may have seen the new level before this node
		return 0, fmt.Errorf("%w: a command needs a feature level that the leader has not reached", proposer.ErrNotSent)
	}
	return b.Session, nil
}

// OpenSession implements proposer.Submitter.
func (l *Leader) OpenSession(node string, number uint64) (uint64, error) {
	if l.mayHaveLeftovers() {
		return 0, errLeftovers
	}
	r, err := l.command(&command.Command{Op: command.OpenSession, Node: node, Number: number})
	switch {
	case err != nil:
		return 0, err
	case r.Code != command.Accepted:
		return 0, proposer.ErrSessionRefused
	}
	l.prune() // its earlier session has ended
	l.mu.Lock()
	defer l.mu.Unlock()
	l.soft.live(r.Session, node == l.cfg.Node).hear(l.cfg.Clock.Mono())
	return r.Session, nil
}

// EndSession implements proposer.Submitter.
func (l *Leader) EndSession(session uint64) error {
	_, err := l.command(&command.Command{Op: command.EndSession, Session: session})
	if err == nil {
		l.prune()
	}
	return err
}

// ReadIndex returns an index for consistent reads: a node that has applied it shows everything that
// was answered before the call. After an error that wraps proposer.ErrNotSent, ask another leader.
func (l *Leader) ReadIndex(ctx context.Context) (uint64, error) {
	done := make(chan error, 1)
	go func() { // ended by raft's answers; raft steps down if the followers do not respond
		err := l.cfg.Raft.VerifyLeader().Error() // a deposed leader finds out without writing an entry
		if err == nil {
			err = l.cfg.Raft.Barrier(applyTimeout).Error()
		}
		done <- err
	}()

	select {
	case <-ctx.Done():
		return 0, ctx.Err()
	case err := <-done:
		switch {
		case err == nil:
			return l.cfg.State.Applied(), nil
		case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipLost):
			return 0, fmt.Errorf("%w: node %s, which was asked, is not the leader: %w",
				proposer.ErrNotSent, l.cfg.Node, err)
		}
		return 0, unsent(err)
	}
}

// command proposes one command of its own and waits.
func (l *Leader) command(c *command.Command) (command.Result, error) {
	o, err := l.entryWith(c)
	if err != nil {
		return command.Result{}, err
	}
	return o.Leader[0], nil
}

// entryWith is command, with all that its entry did.
func (l *Leader) entryWith(c *command.Command) (*raftfsm.Outcome, error) {
	enc, err := c.Append(nil)
	if err != nil {
		return nil, err
	}
	l.mu.Lock()
	wait := l.giveToRaft(nil, extra{commands: enc})
	l.mu.Unlock()
	return wait()
}

// extra is what the leader adds to an entry, and what it notes when that is answered.
type extra struct {
	commands  []byte
	proposals []proposal // the Reserves among them, which come last
	skip      int        // commands before them
}

// giveToRaft stamps an entry and gives it to raft. mu is held.
func (l *Leader) giveToRaft(batch []byte, x extra) (wait func() (*raftfsm.Outcome, error)) {
	err := l.begin()
	if l.closed {
		err = errClosed
	}
	var e command.Entry
	if err == nil {
		e = l.stamp(x.commands)
		err = l.checkOwn(e.Commands)
	}
	if err != nil {
		return func() (*raftfsm.Outcome, error) {
			l.answered(0, x, nil)
			return nil, err
		}
	}

	e.Batch = batch
	entry := command.AppendEntry(make([]byte, 0, 48+len(batch)+len(e.Commands)), e)
	x.commands = nil // may be used for the next entry
	leap := l.stamps.last - e.Time
	l.given++
	number := l.given
	l.wg.Add(1)
	future := l.cfg.Raft.Apply(entry, applyTimeout)

	return func() (*raftfsm.Outcome, error) {
		defer l.wg.Done()
		outcome, err := answer(future)
		l.stuck.note(err)
		if leap > 0 && errors.Is(err, proposer.ErrNotSent) {
			l.announceAgain(leap)
		}
		l.answered(number, x, outcome)
		return outcome, err
	}
}

func answer(future raft.ApplyFuture) (*raftfsm.Outcome, error) {
	if err := future.Error(); err != nil {
		return nil, unsent(err)
	}
	outcome := future.Response().(*raftfsm.Outcome)
	if outcome.Err != nil {
		return nil, outcome.Err
	}
	return outcome, nil
}

// unsent wraps in ErrNotSent the errors that raft returns only for entries that it has not appended to its log.
func unsent(err error) error {
	if errors.Is(err, raft.ErrNotLeader) || errors.Is(err, raft.ErrEnqueueTimeout) ||
		errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		return fmt.Errorf("%w: %w", proposer.ErrNotSent, err)
	}
	return err
}

// answered records the result of an entry. outcome is nil if the result is unknown.
func (l *Leader) answered(number uint64, x extra, outcome *raftfsm.Outcome) {
	l.mu.Lock()
	l.lastAnswered = max(l.lastAnswered, number)
	if outcome != nil {
		l.pulse.beat(l.cfg.Clock.Mono())
	}
	short := false
	for i := range x.proposals {
		p := &x.proposals[i]
		if outcome == nil {
			p.resolve(0, 0)
			continue
		}
		got := int(outcome.Leader[x.skip+i].Count)
		short = short || got < p.n
		p.resolve(outcome.Index, got)
	}
	l.mu.Unlock()

	if short {
		l.prune() // otherwise it would keep reserving for a session that has ended
	}
	if outcome != nil && len(x.proposals) > 0 {
		l.signal()
	}
}

// retryPause is the pause between two attempts to take over, while raft says that this node leads.
const retryPause = time.Second

// run watches leadership, and proposes what no batch carries.
func (l *Leader) run() {
	defer close(l.done)
	timer := l.cfg.Clock.AfterFunc(time.Hour, l.signal)
	defer timer.Stop()
	again := make(chan struct{}, 1)
	retry := l.cfg.Clock.AfterFunc(time.Hour, func() { wake.Signal(again) })
	defer retry.Stop()

	elected := false // raft says so
	applied := l.cfg.State.Watch()
	lead := l.cfg.Raft.LeaderCh()
	for {
		changed := false
		select {
		case <-l.quit:
			return
		case elected = <-lead:
			changed = true
		case <-again:
			changed = elected && !l.Leading()
		case <-applied:
		case <-l.wake:
		}

		if changed {
			if pause := l.changeRole(elected); pause > 0 {
				retry.Reset(pause)
			}
		}
		timer.Reset(min(l.work(), l.expireSessions()))
	}
}

// changeRole takes leadership over or gives it up. If it could not take over, it returns when to try again. raft
// reports only the last of several changes, so a leader may be elected twice in a row.
func (l *Leader) changeRole(elected bool) (again time.Duration) {
	l.mu.Lock()
	if l.leading || !elected {
		l.leading = false
		l.soft = newSoftState()
		l.stamps = stamps{}
	}
	l.mu.Unlock()
	if !elected {
		return 0
	}

	err := l.takeOver()
	l.stuck.note(err)
	switch {
	case errors.Is(err, errNoClocks):
		return clocksPause
	case err != nil:
		level := slog.LevelError
		if errors.Is(err, raft.ErrNotLeader) || errors.Is(err, raft.ErrLeadershipLost) {
			level = slog.LevelDebug // another was elected
		}
		l.cfg.Log.Log(context.Background(), level, "cannot lead", "error", err)
		return retryPause
	}

	l.firstLead.Do(func() { close(l.ready) })
	return 0
}

// takeOver waits until the entries of earlier terms are applied, raises the feature level and defines the queues if
// necessary, and starts leading.
func (l *Leader) takeOver() error {
	term := l.cfg.Raft.CurrentTerm()
	if err := l.cfg.Raft.Barrier(applyTimeout).Error(); err != nil {
		return err
	}
	// The Reserves of all earlier leaders, this node included, are at or below floor, or in no log:
	// raft takes entries in the order of the calls, and no later entry has a Reserve.
	floor := l.cfg.State.Applied()
	if err := l.raiseToFloor(); err != nil {
		return err
	}
	if err := l.defineOwn(); err != nil {
		return err
	}
	if err := l.settleLeftovers(); err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.looked = l.cfg.Clock.Mono()
	l.stamps.begun = false // the state has the stamps of other leaders now
	if err := l.begin(); err != nil {
		return err
	}
	l.outages = outages{endedAt: l.looked, draining: l.outages.draining}
	l.soft.begin(floor)
	for id, node := range l.cfg.State.Sessions() {
		l.soft.live(id, node == l.cfg.Node).hear(l.looked)
	}
	l.leading, l.term = true, term
	l.led.Store(term)
	return nil
}

// WaitReady waits until the node has led for the first time, with the queues defined, or
// ctx ends.
func (l *Leader) WaitReady(ctx context.Context) error {
	if !wake.Wait(ctx, l.ready) {
		return ctx.Err()
	}
	return nil
}
