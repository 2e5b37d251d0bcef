// Package attempts follows the attempts that run on a node, and stops those that must not go on: their time is over,
// their lease is lost, or their job was deleted.
//
// It knows an attempt by its lease and its process id. Who gets which job, and what becomes of the job afterwards, is
// decided in package workers.
package attempts

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/queue"
)

// Attempt is one handler that was started. Its caller sets the exported fields before Table.Add.
type Attempt struct {
	Delivery queue.Delivery
	Began    time.Time
	Ahead    bool   // its script need not wait for its ack
	PID      int    // of its PHP process; 0 for a program
	Stop     func() // stops its program; nil for a PHP process
	Owner    any    // who runs it; the table never reads it, and the caller may change it

	// Table.mu guards the rest.
	state     State
	acked     bool // its script has sent an ack without waiting
	withdrawn bool // it can no longer be accepted
	ended     bool

	timeout  clock.Timer // interrupts it, and then renews its lease
	stuck    clock.Timer // after an interrupt: kills its process if it has not ended
	withdraw clock.Timer // takes a tentative attempt back
	slow     clock.Timer // reports that it is slow
}

// State says how far an attempt has come.
type State struct {
	Tentative   bool      // its script has not accepted it, so it has certainly not begun
	Held        bool      // its script does other things meanwhile, so it cannot be interrupted
	Settled     time.Time // when its handler began to settle it; zero: not yet
	Interrupted *End      // nil until the node decides to interrupt it
}

// IsOpen reports whether the attempt has begun, and nobody has begun to end it.
func (s State) IsOpen() bool { return !s.Tentative && s.Settled.IsZero() && s.Interrupted == nil }

// End says why an attempt ends.
type End struct {
	Cause  command.Cause
	Reason string
}

// Queue is where handlers settle their jobs.
type Queue interface {
	// Begin lets a handler settle its job. settling is called before each ack, release or fail is proposed.
	Begin(d *queue.Delivery, settling func())
	// Settling reports whether the handler has settled, or is settling, the delivery.
	Settling(lease uint64) bool
}

// Processes controls the PHP hosts.
type Processes interface {
	// Interrupt stops an attempt in the host with that process id.
	Interrupt(pid int, lease uint64)
	// TimeOut is Interrupt for an attempt whose time is over: its script may handle that first.
	TimeOut(pid int, lease uint64)
	// IsHost reports whether the node has started the process.
	IsHost(pid int) bool
	// Kill kills the process, and reports whether it is a host.
	Kill(pid int, why string) bool
}

// Config of a Table. While the table holds its lock, it calls only Clock, Queue.Settling and the arguments of Sweep.
type Config struct {
	Queue     Queue
	Processes Processes

	// Timeout returns the time-out that the state has for a lease now, or 0. A touch makes it longer.
	Timeout func(lease uint64) time.Duration
	// Touch lets an attempt run for that long from now on.
	Touch func(ctx context.Context, queue, delivery string, run time.Duration) error
	// KillGrace returns how long an attempt may be stuck after its interrupt, before its process is killed.
	KillGrace func() time.Duration

	// OnSettling is called when a handler begins to settle its job. It must call Table.MarkSettled.
	OnSettling func(a *Attempt)
	// TakeBack must end an attempt that no process will end: a tentative one that was not accepted in time, or a held
	// job that has timed out.
	TakeBack func(a *Attempt, cause command.Cause)

	// SlowAfter returns how long an attempt may run before OnSlow is called for it, or 0. Both may be nil.
	SlowAfter func() time.Duration
	OnSlow    func(lease uint64, after time.Duration)

	Clock clock.Clock
	Log   *slog.Logger
}

// Table has the attempts that run. Only its caller adds and removes them: its own timers just mark and interrupt.
type Table struct {
	cfg Config

	mu      sync.Mutex          // guards the rest, and the private fields of each attempt
	running map[uint64]*Attempt // by lease
	names   names
	empty   chan struct{} // not nil while somebody waits in WaitUntilEmpty
}

// New returns an empty table.
func New(cfg Config) *Table { return &Table{cfg: cfg, running: map[uint64]*Attempt{}} }

// Add begins an attempt.
func (t *Table) Add(a *Attempt) {
	var after time.Duration
	if t.cfg.SlowAfter != nil {
		after = t.cfg.SlowAfter()
	}

	t.mu.Lock()
	t.running[a.Delivery.Lease] = a
	if after > 0 {
		a.slow = t.cfg.Clock.AfterFunc(after, func() { t.cfg.OnSlow(a.Delivery.Lease, after) })
	}
	t.mu.Unlock()

	t.cfg.Queue.Begin(&a.Delivery, func() { t.cfg.OnSettling(a) })
}

// Find returns the attempt that runs under a lease, or nil.
func (t *Table) Find(lease uint64) *Attempt {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.running[lease]
}

// All returns the attempts that run, in no order.
func (t *Table) All() []*Attempt {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Collect(maps.Values(t.running))
}

// State returns how far an attempt has come.
func (t *Table) State(a *Attempt) State {
	t.mu.Lock()
	defer t.mu.Unlock()
	return a.state
}

// Hold records that the script of an open attempt does other things while it has the job. Such an attempt is taken
// back where another would be interrupted. Hold reports whether the attempt was open.
func (t *Table) Hold(a *Attempt) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !a.state.IsOpen() {
		return false
	}
	a.state.Held = true
	return true
}

// MarkSettled records when the handler began to settle its job, and returns the new state.
func (t *Table) MarkSettled(a *Attempt, now time.Time) State {
	t.mu.Lock()
	defer t.mu.Unlock()
	a.state.Settled = now
	return a.state
}

// MarkAcked records an ack that the script does not wait for. It reports whether the script may send one: only once,
// and only if the attempt is Ahead.
func (t *Table) MarkAcked(a *Attempt) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !a.Ahead || a.acked {
		return false
	}
	a.acked = true
	return true
}

// Remove ends an attempt, and returns its last state. ok is false if it had ended before.
func (t *Table) Remove(a *Attempt) (last State, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if a.ended {
		return State{}, false
	}

	t.removeLocked(a)
	t.names.add(&a.Delivery)
	return a.state, true
}

// Outcome returns why an attempt in that state has ended, given what its process or its connection said.
// A tentative one has never started, and the effect of an interrupt is not its reason.
func (s State) Outcome(said End) End {
	switch {
	case s.Tentative || said.Cause == command.Unstarted:
		return End{Cause: command.Unstarted}
	case s.Interrupted != nil:
		return *s.Interrupted
	}
	return said
}

func (t *Table) removeLocked(a *Attempt) {
	a.ended = true
	delete(t.running, a.Delivery.Lease)
	for _, timer := range []clock.Timer{a.timeout, a.stuck, a.withdraw, a.slow} {
		if timer != nil {
			timer.Stop()
		}
	}
	t.endWaitLocked()
}

// WaitUntilEmpty waits until no attempt runs. It returns false if ctx ends first.
func (t *Table) WaitUntilEmpty(ctx context.Context) bool {
	t.mu.Lock()
	if t.empty == nil {
		t.empty = make(chan struct{})
	}
	empty := t.empty
	t.endWaitLocked()
	t.mu.Unlock()

	return wake.Closed(empty) || wake.Wait(ctx, empty)
}

// endWaitLocked ends WaitUntilEmpty if no attempt runs.
func (t *Table) endWaitLocked() {
	if t.empty != nil && len(t.running) == 0 {
		close(t.empty)
		t.empty = nil
	}
}
