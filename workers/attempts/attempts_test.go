package attempts

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
	"pogod/workers/joblog"
)

const (
	timeout = time.Minute
	grace   = 7 * time.Second
)

// node has a table, and records what the table does. Its timers run on the test's goroutine.
type node struct {
	*Table
	clock    *clock.Fake
	settling bool
	touched  time.Duration // the time-out that the state has
	did      []string

	outside  bool          // the process is no host
	leasedTo time.Duration // by the last renewal; Mono
	refusal  error         // of a renewal
}

// host stands for the processes of a node.
type host struct{ *node }

func (h host) Interrupt(pid int, lease uint64) { h.record("interrupt %d %d", pid, lease) }
func (h host) TimeOut(pid int, lease uint64)   { h.record("time out %d %d", pid, lease) }

func (h host) IsHost(int) bool { return !h.outside }

func (h host) Kill(pid int, _ string) bool {
	h.record("kill %d", pid)
	return true
}

func (n *node) Begin(*queue.Delivery, func()) {}
func (n *node) Settling(uint64) bool          { return n.settling }

func (n *node) touch(_ context.Context, _, _ string, run time.Duration) error {
	n.leasedTo = n.clock.Mono() + run
	return n.refusal
}

func (n *node) record(format string, args ...any) {
	n.did = append(n.did, fmt.Sprintf(format, args...))
}

func newNode() *node {
	n := &node{clock: clock.NewFake(time.UnixMilli(1_000_000))}
	n.Table = New(Config{
		Queue: n, Processes: host{n}, Touch: n.touch, Clock: n.clock, Log: slog.New(slog.DiscardHandler),
		Timeout:   func(uint64) time.Duration { return n.touched },
		KillGrace: func() time.Duration { return grace },
		TakeBack:  func(a *Attempt, _ command.Cause) { n.record("take back %d", a.Delivery.Lease) },
	})
	return n
}

func (n *node) begin(lease uint64) *Attempt {
	a := &Attempt{Delivery: queue.Delivery{Queue: "q", Lease: lease, Timeout: timeout}, PID: 42}
	n.Add(a)
	return a
}

// after lets time pass, and requires what the table has done meanwhile.
func (n *node) after(t *testing.T, passed time.Duration, want ...string) {
	t.Helper()
	n.clock.Advance(passed)
	if !slices.Equal(n.did, want) {
		t.Fatalf("it did %q, want %q", n.did, want)
	}
	n.did = nil
}

// end removes an attempt whose script says that it broke, and returns the outcome.
func (n *node) end(a *Attempt) End {
	last, _ := n.Remove(a)
	return last.Outcome(End{command.Broke, "it threw"})
}

func TestAnAttemptEndsOnceAndLeavesNoTimer(t *testing.T) {
	t.Parallel()
	n := newNode()
	a := n.begin(1)
	n.StartTimeout(a)

	if why := n.end(a); why != (End{command.Broke, "it threw"}) || n.Find(1) != nil {
		t.Errorf("it ended with %+v", why)
	}
	if _, again := n.Remove(a); again {
		t.Error("it ended twice")
	}
	n.after(t, time.Hour)
}

func TestATouchedAttemptTimesOutLaterAndIsKilledIfStuck(t *testing.T) {
	t.Parallel()
	n := newNode()
	a := n.begin(1)
	n.StartTimeout(a)
	n.touched = timeout + time.Second

	n.after(t, timeout)
	n.after(t, time.Second, "time out 42 1")
	n.after(t, grace-1)
	n.after(t, 1, "kill 42")
	if why := n.end(a); why != (End{command.TimedOut, "timed out after 1m1s"}) {
		t.Errorf("it ended with %+v", why)
	}
}

func TestAProgramIsStoppedAndAHeldJobIsTakenBack(t *testing.T) {
	t.Parallel()
	n := newNode()
	program := n.begin(1)
	program.Stop = func() { n.record("stop") }
	n.StartTimeout(program)
	n.after(t, time.Hour, "stop")

	held := n.begin(2)
	n.StartTimeout(held)
	if !n.Hold(held) || n.Hold(program) {
		t.Error("only an open attempt may be held")
	}
	n.after(t, time.Hour, "take back 2")
}

func TestATentativeAttemptIsAcceptedOrWithdrawn(t *testing.T) {
	t.Parallel()
	n := newNode()
	accepted, ignored := n.begin(1), n.begin(2)
	n.MakeTentative(accepted)
	n.MakeTentative(ignored)
	if !n.Accept(accepted) {
		t.Error("it cannot be accepted")
	}

	n.after(t, AcceptWithin, "take back 2")
	if n.Accept(ignored) {
		t.Error("it was accepted too late")
	}
	first, second := n.end(accepted), n.end(ignored)
	if first.Cause != command.Broke || second.Cause != command.Unstarted {
		t.Errorf("they ended with %+v and %+v", first, second)
	}
}

func TestSweep(t *testing.T) {
	t.Parallel()
	const lost, unanswered = "its lease was lost", "the cluster did not answer its script"
	ours, deleted := &queue.Delivery{}, &queue.Delivery{Stopping: true}

	for name, c := range map[string]struct {
		state                   *queue.Delivery
		freshness               proposer.Freshness
		held, settled, settling bool
		reason                  string // of its mark
		removed                 bool
	}{
		"ours":              {state: ours},
		"stale":             {state: ours, freshness: proposer.Stale},
		"overdue":           {state: ours, freshness: proposer.Overdue, reason: lost},
		"gone":              {reason: lost},
		"settled":           {settled: true, settling: true},
		"deleted":           {state: deleted, reason: joblog.ReasonDeleted},
		"deleted, settling": {state: deleted, settled: true, settling: true},
		"deleted, held":     {state: deleted, held: true},
		"held, settling":    {state: ours, held: true, settled: true, settling: true},
		"held, settled":     {held: true, settled: true, settling: true, removed: true},
		"held, unanswered":  {state: ours, held: true, settled: true, reason: unanswered},
	} {
		n := newNode()
		a := n.begin(1)
		n.settling = c.settling
		if c.held {
			n.Hold(a)
		}
		if c.settled {
			n.MarkSettled(a, n.clock.Now())
		}

		reasons, removed := "", false
		find := func(uint64) *queue.Delivery { return c.state }
		for range 2 { // the second finds nothing new
			marked := n.Sweep(find, c.freshness, func(*Attempt) { removed = true })
			for _, a := range slices.Concat(marked.Deleted, marked.Lost, marked.Unanswered) {
				reasons += n.State(a).Interrupted.Reason
			}
		}
		if reasons != c.reason || removed != c.removed || (n.Find(1) == nil) != c.removed {
			t.Errorf("%s: marked with %q, removed: %v", name, reasons, removed)
		}
	}
}

func TestMarkAllKeepsAnEarlierReason(t *testing.T) {
	t.Parallel()
	n := newNode()
	late, other := n.begin(1), n.begin(2)
	n.StartTimeout(late)
	n.clock.Advance(timeout)

	shutdown := End{command.Interrupted, "shut down"}
	all := n.MarkAll(shutdown)
	first, second := n.end(late), n.end(other)
	if len(all) != 2 || first.Cause != command.TimedOut || second != shutdown {
		t.Errorf("%d attempts ended with %+v and %+v", len(all), first, second)
	}
}

func TestOnlyAnAttemptAheadIsAckedWithoutWaitingAndOnlyOnce(t *testing.T) {
	t.Parallel()
	n := newNode()
	plain, ahead := n.begin(1), n.begin(2)
	ahead.Ahead = true
	got := []bool{n.MarkAcked(plain), n.MarkAcked(ahead), n.MarkAcked(ahead)}
	if !slices.Equal(got, []bool{false, true, false}) {
		t.Error(got)
	}
}

func TestTheLastAttemptsKeepTheirNames(t *testing.T) {
	t.Parallel()
	n := newNode()
	if _, ok := n.Named(0); ok {
		t.Error("no lease has a name")
	}
	for lease := range uint64(keptNames + 1) {
		n.end(n.begin(lease + 1))
	}
	n.begin(1000)

	_, oldest := n.Named(1)
	ended, _ := n.Named(2)
	running, _ := n.Named(1000)
	if oldest || ended.Queue != "q" || ended.Unsettled || !running.Unsettled {
		t.Errorf("%v, %+v, %+v", oldest, ended, running)
	}
}

func TestTheWaitEndsWithTheLastAttempt(t *testing.T) {
	t.Parallel()
	n := newNode()
	first, second := n.begin(1), n.begin(2)
	over, cancel := context.WithCancel(t.Context())
	cancel()

	n.end(first)
	if n.WaitUntilEmpty(over) {
		t.Error("empty, while an attempt runs")
	}
	go n.Remove(second)
	if !n.WaitUntilEmpty(t.Context()) || !n.WaitUntilEmpty(over) {
		t.Error("not empty after the last")
	}
}
