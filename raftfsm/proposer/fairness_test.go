package proposer_test

import (
	"context"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm/proposer"
)

// sends requires the queues of the next batches, and applies each.
func (b *proposerBench) sends(batches ...string) {
	b.t.Helper()
	for _, want := range batches {
		x := b.batch()
		if x.names() != want {
			b.t.Fatalf("the batch has %q, want %q", x.names(), want)
		}
		x.applied()
	}
}

func TestSmallAndLargePushesAlternate(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	b.propose("A", 1<<20)
	large := b.batch()
	b.propose("B", 1<<20)
	b.propose("C", 1<<20)
	b.propose("x", 0)
	large.applied()

	small := b.batch()
	b.propose("y", 0)
	if small.names() != "x" {
		t.Fatal(small.names())
	}
	small.applied()
	b.sends("B", "y", "C")
}

func TestCallsThatMayDependOnEachOtherKeepTheirOrder(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	b.propose("A", 1<<20)
	large := b.batch()
	b.begin(&command.Command{Op: command.KeepStep, Queue: "S", Payload: make([]byte, 1<<20)})
	b.begin(&command.Command{Op: command.Release, Queue: "r"})
	b.propose("x", 0)
	b.Post(&command.Command{Op: command.Ack, Queue: "a"}, command.Soon, func(command.Result, error) {})
	b.propose("y", 0)

	large.applied()
	b.sends("xay", "S", "r")
}

// takingTurns is a leader whose turns the test gives.
type takingTurns struct {
	*fakeSubmitter
	give, ended chan struct{}
}

func (s *takingTurns) AwaitTurn(ctx context.Context, _ int) func() {
	select {
	case <-s.give:
	case <-ctx.Done():
	}
	return func() { s.ended <- struct{}{} }
}

func TestSmallCallsPassWhileALargeOneAwaitsItsTurn(t *testing.T) {
	t.Parallel()
	leader := &takingTurns{give: make(chan struct{}), ended: make(chan struct{}, 2)}
	b := prepareWith(t, 0, proposer.Config{Submitter: leader})
	ends := func() {
		t.Helper()
		select {
		case <-leader.ended:
		case <-time.After(patience):
			t.Fatal("the turn does not end")
		}
	}

	b.propose("A", 1<<20)
	for _, name := range []string{"x", "y"} {
		b.propose(name, 0)
		b.sends(name)
	}
	leader.give <- struct{}{}
	b.sends("A")
	ends()

	late := b.propose("B", 1<<20)
	b.propose("z", 0)
	b.sends("z")
	b.clock.Advance(timeout)
	b.want(late, command.ErrNotAccepted)
	ends()
}

func TestNothingPassesACallWhoseCallerHasGoneOn(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	b.propose("A", 1<<20)
	large := b.batch()
	ack := &command.Command{Op: command.Ack, Queue: "B", Result: make([]byte, 1<<20)}
	b.Post(ack, command.Soon, func(command.Result, error) {})
	b.propose("x", 0)

	large.applied()
	b.sends("B", "x")
}
