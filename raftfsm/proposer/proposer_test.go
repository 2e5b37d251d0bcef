package proposer_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

func TestBatchesAreBoundedAndOneTravels(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, a1 := b.fill()
	if first.Session != 1 || first.Number != 1 || first.Watermark != 0 {
		t.Errorf("%+v", first.Batch)
	}
	var all []<-chan proposed
	for range 513 {
		all = append(all, b.propose("c", 0))
	}
	half := 256<<10 - 1000
	all = append(all, b.propose("d", half), b.propose("d", half), b.propose("e", half))
	all = append(all, b.propose("large", 600<<10), b.propose("f", 0))
	b.nothing("the first is not answered")
	first.applied()
	b.want(a1, nil)
	second := b.batch()
	if len(second.commands) != 512 || second.Number != 2 || second.Watermark != 1 {
		t.Errorf("%d commands, number %d, watermark %d", len(second.commands), second.Number, second.Watermark)
	}
	if len(second.pushes) != 1 || second.pushes[0] != (proposer.QueueCount{Queue: "c", Count: 512}) {
		t.Error(second.pushes)
	}
	second.applied()
	for i, want := range []string{"cdd", "fe", "large"} {
		x := b.batch()
		if x.names() != want || x.Watermark != uint64(i+2) {
			t.Error(x.names(), x.Watermark)
		}
		x.applied()
	}
	for i, c := range all {
		if got := b.want(c, nil); i < 512 && got.result.Count != uint64(i) {
			t.Fatalf("call %d got the result of command %d", i, got.result.Count)
		}
	}
}

func TestPushesThatAreDelayedMakeNothingReady(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	for want, c := range map[string]command.Command{
		"[{q 0}]": {Op: command.Push, Queue: "q", Delay: 1}, "[]": {Op: command.PurgeFailed, Queue: "q"},
	} {
		go func() { _, _ = b.Propose(t.Context(), &c) }() // ended by the answer
		x := b.batch()
		if got := fmt.Sprint(x.pushes); got != want {
			t.Errorf("%s, want %s", got, want)
		}
		x.applied()
	}
}

// proposeAll starts a call with several commands, and returns where its error comes.
func (b *proposerBench) proposeAll(all ...*command.Command) <-chan proposed {
	c := make(chan proposed, 1)
	go func() { // ended by the answer
		_, err := b.ProposeAll(b.t.Context(), all, nil)
		c <- proposed{err: err}
	}()
	return c
}

func TestACallWithSeveralPushesNamesItsFirstQueue(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	now := &command.Command{Op: command.Push, Queue: "q"}
	later := &command.Command{Op: command.Push, Queue: "q", Delay: 1}
	other, row := &command.Command{Op: command.Push, Queue: "r"}, rowOf("q")
	for want, all := range map[string][]*command.Command{
		"[{q 3}]": {now, other, later, row, now, other},
		"[{q 0}]": {later, other},
		"[{r 1}]": {{Op: command.PurgeFailed, Queue: "q"}, other, now},
	} {
		answer := b.proposeAll(all...)
		x := b.batch()
		if got := fmt.Sprint(x.pushes); got != want {
			t.Errorf("%s, want %s", got, want)
		}
		x.applied()
		b.want(answer, nil)
	}
}

func rowOf(queue string) *command.Command {
	return &command.Command{Op: command.Push, Queue: queue, Outbox: "shop", Key: "row"}
}

// Rows can wait in their table. To forget receipts gives space back, and a report tells the operator what waits.
func TestALeaderWithoutRoomRefusesRowsAndServesTheirSweeper(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	refused := b.proposeAll(rowOf("q"), rowOf("r"))
	b.batch().answer(nil, proposer.ErrNoSpace)
	b.want(refused, command.ErrNotAccepted)
	b.want(b.proposeAll(rowOf("r")), proposer.ErrNoSpace)

	for _, op := range []command.Op{command.SweepOutbox, command.ForgetReceipts, command.RemoveOutbox} {
		answer := b.proposeAll(&command.Command{Op: op, Outbox: "shop"})
		x := b.batch()
		if len(x.pushes) > 0 {
			t.Errorf("command %d counts as a push: %v", op, x.pushes)
		}
		x.applied()
		b.want(answer, nil)
	}
}

// Pushes that a leader without room refuses are answered so, and the rest of their batch
// goes on. A batch that may be in a log already does not name its pushes.
func TestPushesThatTheLeaderHasNoRoomFor(t *testing.T) {
	t.Parallel()
	b := prepareWith(t, 0, proposer.Config{})
	<-b.Confirmed()
	first := b.propose("a", 0)
	x := b.batch()
	settled := make(chan proposed, 1)
	go func() { // ended by the answer
		r, err := b.Propose(t.Context(), &command.Command{Op: command.PurgeFailed, Queue: "s"})
		settled <- proposed{r, err}
	}()
	b.clock.await(t, timeout, 1)
	refused := b.propose("b", 0)
	x.applied()
	b.want(first, nil)
	x = b.batch()
	if x.names() != "sb" && x.names() != "bs" || len(x.pushes) != 1 {
		t.Fatal(x.names(), x.pushes)
	}
	x.answer(nil, fmt.Errorf("%w: 3 MiB", proposer.ErrNoSpace))
	if got := b.want(refused, command.ErrNotAccepted); !strings.Contains(got.err.Error(), "3 MiB") {
		t.Error(got.err)
	}
	if x = b.batch(); x.names() != "s" || x.Number != 2 || len(x.pushes) != 0 {
		t.Errorf("%s %+v", x.names(), x.Batch)
	}
	x.applied()
	b.want(settled, nil)
	// For a moment nobody asks again.
	if _, err := b.Propose(t.Context(), &command.Command{Op: command.Push, Queue: "c"}); !errors.Is(err,
		proposer.ErrNoSpace) {
		t.Error(err)
	}
	b.clock.Advance(time.Second)
	ambiguous := b.propose("d", 0)
	b.batch().answer(nil, errFake)
	b.paused(1)
	if x = b.batch(); x.names() != "d" || len(x.pushes) != 0 {
		t.Error(x.names(), x.pushes)
	}
	x.applied()
	b.want(ambiguous, nil)
}

func TestErrorsAndGapsMeanTheSameNumberAgain(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, a1 := b.fill()
	a2 := b.propose("b", 0)
	for _, a := range []answer{
		{nil, errFake}, {&raftfsm.Outcome{Status: raftfsm.Gap}, nil}, {&raftfsm.Outcome{Err: errFake}, nil},
	} {
		first.answer(a.outcome, a.err)
		b.paused(1)
		if first = b.batch(); first.names() != "a" || first.Number != 1 || first.Watermark != 0 {
			t.Fatalf("after %+v: %q %+v", a, first.names(), first.Batch)
		}
	}
	first.applied()
	b.want(a1, nil)
	b.batch().applied()
	b.want(a2, nil)
}

func TestEndedSession(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, a1 := b.fill()
	a2, a3 := b.propose("b", 0), b.propose("c", 0)
	first.status(raftfsm.Ended)
	<-b.Confirmed()
	x := b.batch()
	if x.Session != 2 || x.Number != 1 || x.Watermark != 0 || x.names() != "abc" {
		t.Errorf("session %d, number %d, watermark %d, %s", x.Session, x.Number, x.Watermark, x.names())
	}
	x.applied()
	b.want(a1, nil)
	b.want(a2, nil)
	b.want(a3, nil)
}

func TestEndedSessionOfAnAmbiguousBatch(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, a1 := b.fill()
	a2 := b.propose("b", 0)
	first.answer(nil, errFake)
	b.paused(1)
	again := b.batch()
	again.status(raftfsm.Ended)
	b.want(a1, command.ErrOutcomeUnknown)
	x := b.batch()
	if x.Session != 2 || x.names() != "b" {
		t.Error(x.Session, x.names())
	}
	x.applied()
	b.want(a2, nil)
}

// What was applied before the session ended is not sent again.
func TestEndedSessionWhoseEarlierBatchWasApplied(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, a1 := b.fill()
	a2 := b.propose("b", 0)
	first.applied()
	b.want(a1, nil)
	b.batch().status(raftfsm.Ended)
	x := b.batch()
	if x.Session != 2 || x.Number != 1 || x.names() != "b" {
		t.Error(x.Session, x.Number, x.names())
	}
	x.applied()
	b.want(a2, nil)
}

func TestForgottenIsUnknown(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	c := b.propose("a", 0)
	b.batch().status(raftfsm.Forgotten)
	b.want(c, command.ErrOutcomeUnknown)
}

func TestWrongNumberOfResultsIsUnknown(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	c := b.propose("a", 0)
	b.batch().answer(&raftfsm.Outcome{}, nil)
	b.want(c, command.ErrOutcomeUnknown)
}

// Another time-out goes for the calls to come.
func TestSetTimeout(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	before := b.propose("a", 0)
	b.batch()
	b.SetTimeout(timeout / 4)
	after := make(chan error, 1)
	go func() { // ended by the clock
		_, err := b.Propose(t.Context(), &command.Command{Op: command.Push, Queue: "a"})
		after <- err
	}()
	b.clock.await(t, timeout/4, 1)
	b.clock.Advance(timeout / 4)
	if err := <-after; !errors.Is(err, command.ErrOutcomeUnknown) && !errors.Is(err, command.ErrNotAccepted) {
		t.Error(err)
	}
	select {
	case p := <-before:
		t.Errorf("too early: %+v", p)
	default:
	}
	b.clock.Advance(timeout - timeout/4)
	b.want(before, command.ErrOutcomeUnknown)
}

func TestTimeOutBeforeNumberingWithdraws(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, a1 := b.fill()
	b.clock.Advance(timeout / 2)
	a3 := b.propose("c", 0)
	b.clock.Advance(timeout / 2)
	b.want(a1, command.ErrOutcomeUnknown)
	b.clock.Advance(timeout / 2)
	b.want(a3, command.ErrNotAccepted)
	// The sent one is seen through, though nobody waits.
	first.answer(nil, errFake)
	b.paused(1)
	again := b.batch()
	if again.Number != 1 || again.names() != "a" {
		t.Error(again.Number, again.names())
	}
	again.applied()
	a4 := b.propose("d", 0)
	x := b.batch()
	if x.names() != "d" || x.Number != 2 {
		t.Errorf("the withdrawn command was sent: %s", x.names())
	}
	x.applied()
	b.want(a4, nil)
}

func TestCancelledCallIsWithdrawn(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	b.fill()
	ctx, cancel := context.WithCancel(t.Context())
	got := make(chan error, 1)
	go func() { // ended by cancel
		_, err := b.Propose(ctx, &command.Command{Op: command.Push, Queue: "c"})
		got <- err
	}()
	b.clock.await(t, timeout, 1)
	cancel()
	if err := <-got; !errors.Is(err, command.ErrNotAccepted) {
		t.Error(err)
	}
}

func TestSessionIsOpenedAgainAndAgain(t *testing.T) {
	t.Parallel()
	b := prepare(t, 3)
	c := b.propose("a", 0)
	for range 3 {
		if b.Session() != 0 {
			t.Error("a session")
		}
		b.paused(1)
	}
	x := b.batch()
	if x.Session != 1 || b.Session() != 1 {
		t.Error(x.Session)
	}
	x.applied()
	b.want(c, nil)
	// What may have been applied is asked for again under its number.
	if n := b.submitter.openings; len(n) != 4 || n[3] != n[0] {
		t.Error(n)
	}
}

func TestARefusedOpeningIsFollowedByANewerOne(t *testing.T) {
	t.Parallel()
	b := prepareWith(t, 0, proposer.Config{}, proposer.ErrSessionRefused, errFake, proposer.ErrSessionRefused)
	for range 3 {
		b.paused(1)
	}
	<-b.Confirmed()
	if n := b.submitter.openings; !slices.Equal(n, []uint64{1, 2, 2, 3}) {
		t.Error(n)
	}
}

// A batch that reached no log is taken apart again: its calls can be withdrawn, and go
// with those that came later.
func TestABatchThatWasNotSentIsWithdrawnWhenItsTimeIsOver(t *testing.T) {
	t.Parallel()
	b := prepareWith(t, 0, proposer.Config{})
	<-b.Confirmed()
	a1 := b.propose("a", 0)
	b.batch().answer(nil, fmt.Errorf("the link is down: %w", proposer.ErrNotSent))
	b.clock.await(t, pause, 1)
	a2 := b.propose("b", 0)
	b.clock.Advance(pause)
	x := b.batch()
	if x.names() != "ab" || x.Number != 1 {
		t.Error(x.names(), x.Number)
	}
	b.clock.Advance(timeout - pause - time.Millisecond)
	x.answer(nil, proposer.ErrNotSent)
	b.clock.await(t, pause, 1)
	b.clock.Advance(time.Millisecond)
	b.want(a1, command.ErrNotAccepted)
	b.want(a2, command.ErrNotAccepted)
	a3 := b.propose("c", 0)
	b.clock.Advance(pause)
	x = b.batch()
	if x.names() != "c" || x.Number != 1 {
		t.Error(x.names(), x.Number)
	}
	// Once it may be in a log, it stays as it is.
	x.answer(nil, errFake)
	b.paused(1)
	x = b.batch()
	x.answer(nil, proposer.ErrNotSent)
	a4 := b.propose("d", 0)
	b.paused(1)
	if x = b.batch(); x.names() != "c" || x.Number != 1 {
		t.Error(x.names(), x.Number)
	}
	x.applied()
	b.want(a3, nil)
	b.batch().applied()
	b.want(a4, nil)
}

// Without a leader: not accepted, and nothing is sent later.
func TestTimeOutWithoutSession(t *testing.T) {
	t.Parallel()
	b := prepare(t, 10_000)
	c := b.propose("a", 0)
	b.clock.Advance(timeout)
	b.want(c, command.ErrNotAccepted)
	b.submitter.mu.Lock()
	b.submitter.refuse = nil
	b.submitter.mu.Unlock()
	for b.Session() == 0 {
		b.clock.Advance(pause)
		runtime.Gosched()
	}
	d := b.propose("b", 0)
	x := b.batch()
	if x.names() != "b" {
		t.Error(x.names())
	}
	x.applied()
	b.want(d, nil)
}

func TestTooLargeCommandIsRefused(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	if _, err := b.Propose(t.Context(), &command.Command{
		Op: command.Push, Queue: "q", Payload: make([]byte, command.MaxCommand),
	}); !errors.Is(err, command.ErrTooLarge) {
		t.Error(err)
	}
}
