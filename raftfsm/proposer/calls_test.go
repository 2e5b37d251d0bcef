package proposer_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"pogod/internal/command"
)

const linger, sweep = 5 * time.Millisecond, 25 * time.Millisecond

func ackOf(queue string) *command.Command { return &command.Command{Op: command.Ack, Queue: queue} }

// callback returns a function that panics at its second call.
func callback() (<-chan proposed, func(command.Result, error)) {
	c := make(chan proposed, 1)
	return c, func(r command.Result, err error) {
		c <- proposed{r, err}
		close(c)
	}
}

func (b *proposerBench) post(queue string) <-chan proposed {
	c, then := callback()
	b.Post(ackOf(queue), command.Soon, then)
	return c
}

func (b *proposerBench) start(ctx context.Context, queue string) <-chan proposed {
	c, then := callback()
	b.Start(ctx, ackOf(queue), then)
	return c
}

// carries answers the next batch, which must have the commands of these queues.
func (b *proposerBench) carries(names string) {
	b.t.Helper()
	x := b.batch()
	if x.names() != names {
		b.t.Errorf("the batch has %q, want %q", x.names(), names)
	}
	x.applied()
}

func TestPostedCallsWaitForCompanyButNotLong(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	b.post("a")
	b.post("b")
	b.nothing("nobody waits")
	waited := b.propose("c", 0)
	b.carries("abc")
	b.want(waited, nil)

	alone := b.post("d")
	b.clock.Advance(linger)
	b.carries("d")
	b.want(alone, nil)
}

func TestCloseSendsPostedCalls(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	posted, closed := b.post("a"), make(chan error, 1)
	go func() { closed <- b.Close(t.Context()) }() // ended by the answer
	b.carries("a")
	b.want(posted, nil)
	if err := <-closed; err != nil {
		t.Error(err)
	}
}

func TestOnlyPostedCallsOutlastAnOutage(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	sent := b.start(t.Context(), "a")
	first := b.batch()
	ctx, cancel := context.WithCancel(t.Context())
	waiting, cancelled, posted := b.start(t.Context(), "b"), b.start(ctx, "c"), b.post("d")

	cancel()
	b.clock.Advance(sweep)
	b.want(cancelled, command.ErrNotTaken)
	if len(sent)+len(waiting) > 0 {
		t.Fatal("a call was given up early")
	}
	b.clock.Advance(timeout)
	b.want(sent, command.ErrOutcomeUnknown)
	b.want(waiting, command.ErrNotTaken)

	first.applied()
	b.carries("d")
	b.want(posted, nil)
}

func TestFailAnswersCallsThatNobodyWaitsIn(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	sent := b.start(t.Context(), "a")
	b.batch()
	posted := b.post("b")
	b.Fail(errors.New("the disk"))
	b.want(sent, command.ErrOutcomeUnknown)
	b.want(posted, command.ErrNotAccepted)
}

func TestEachCallGetsItsOwnResults(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	first, _ := b.fill()
	b.post("b")
	many := make(chan []command.Result, 1)
	go func() { // ended by the answer
		results, _ := b.ProposeAll(t.Context(), []*command.Command{ackOf("c"), ackOf("d")}, nil)
		many <- results
	}()
	b.clock.await(t, timeout, 1)
	last := b.propose("e", 0)

	first.applied()
	b.carries("bcde")
	if got := <-many; len(got) != 2 || got[0].Count != 1 || got[1].Count != 2 {
		t.Errorf("%+v", got)
	}
	if got := b.want(last, nil); got.result.Count != 3 {
		t.Errorf("%+v", got)
	}
}

// Its caller has given up. Whoever repeats the command must be able to learn what the first has done.
func TestResultsComeAfterAnUnknownOutcome(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	ctx, cancel := context.WithCancel(t.Context())
	failed, late := make(chan error, 1), make(chan int, 1)
	go func() { // ended by cancel
		_, err := b.ProposeAll(ctx, []*command.Command{ackOf("a")}, func(r []command.Result) { late <- len(r) })
		failed <- err
	}()
	first := b.batch()
	cancel()
	if err := <-failed; !errors.Is(err, command.ErrOutcomeUnknown) {
		t.Fatal(err)
	}

	next := b.propose("b", 0)
	first.applied()
	b.batch().applied()
	b.want(next, nil)
	if len(late) != 1 || <-late != 1 {
		t.Error("a later call was answered, and the results have not come")
	}
}
