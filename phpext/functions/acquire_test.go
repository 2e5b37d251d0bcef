package functions

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/kv"
)

// fakeLocks lets the test decide when and how each Acquire ends.
type fakeLocks struct {
	kv.Store // nil: cluster_test calls the other functions from PHP

	asked    chan kv.Request
	outcome  chan error  // ends an Acquire
	gaveBack chan uint64 // fences
	released chan any    // ties
}

const fence = 57

func newFakeLocks() *fakeLocks {
	return &fakeLocks{
		asked: make(chan kv.Request, 8), outcome: make(chan error, 8), gaveBack: make(chan uint64, 8),
		released: make(chan any, 8),
	}
}

func (l *fakeLocks) Acquire(ctx context.Context, r kv.Request) (kv.Grant, error) {
	l.asked <- r
	select {
	case err := <-l.outcome:
		return kv.Grant{Answer: kv.Answer{Fence: fence}}, err
	case <-ctx.Done():
		return kv.Grant{}, command.ErrOutcomeUnknown
	}
}

func (l *fakeLocks) GiveBack(g kv.Grant) { l.gaveBack <- g.Fence }

func (l *fakeLocks) Release(_ context.Context, _, _ string, tie any) (kv.Answer, error) {
	l.released <- tie
	return kv.Answer{}, nil
}

func receive[T any](t *testing.T, c <-chan T) (v T) {
	t.Helper()
	select {
	case v = <-c:
	case <-time.After(time.Minute):
		t.Fatalf("no %T came", v)
	}
	return v
}

func acquire(wait, tied int64) link.Builder {
	return request(link.LockAcquire, "name").String("owner").Int(0).Int(wait).Int(tied)
}

// ask calls in the background until KV has the request. The answer is the code, a space and the body.
func (b *bench) ask(c *link.Client, call link.Builder) (kv.Request, <-chan string) {
	b.t.Helper()
	answer := make(chan string, 1)
	go func() { // ended by the answer, or with the connection
		code, body, _ := c.Call(call)
		answer <- fmt.Sprintf("%d %s", code, body)
	}()
	return receive(b.t, b.locks.asked), answer
}

func (b *bench) expect(answer <-chan string, start string) {
	b.t.Helper()
	if got := receive(b.t, answer); !strings.HasPrefix(got, start) {
		b.t.Errorf("got %s, want %s", got, start)
	}
}

// abandon calls off the last acquire.
func (b *bench) abandon() {
	b.t.Helper()
	if err := b.client.Send(link.Request(nil, link.LockAbandon)); err != nil {
		b.t.Fatal(err)
	}
}

// inStep checks that the next answer belongs to the next call.
func (b *bench) inStep() {
	b.t.Helper()
	if _, body := b.call(request(link.Status, "")); !strings.HasPrefix(body, `{"ready":`) {
		b.t.Errorf("the status is %s", body)
	}
}

func TestOnlyDecidedAnswersDescribeTheLock(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	const lock = `"expires_in":null,"clock":0,"fence":57,"tied":false}`
	for err, want := range map[error]string{
		nil:        `1 {"ok":true,"code":1,` + lock,
		kv.ErrHeld: `7 {"ok":false,"code":7,"message":"the lock is held",` + lock,
		kv.ErrFull: `0 {"ok":false,"code":0,"message":"the store is full"}`,
	} {
		b.locks.outcome <- err
		_, answer := b.ask(b.client, acquire(0, 0))
		b.expect(answer, want)
	}

	b.client.Close()
	receive(t, b.runners.closed)
	if len(b.locks.gaveBack) != 0 {
		t.Error("a lock was given back whose caller knew of it")
	}
}

func TestTimesOutOfBoundsStaySo(t *testing.T) {
	t.Parallel()
	if millis(math.MinInt64) >= 0 || millis(math.MaxInt64) <= kv.MaxTTL || millis(1<<58) <= kv.MaxTTL {
		t.Error("a time has overflowed")
	}
}

func TestClosedConnectionEndsItsWait(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	b.ask(b.client, acquire(60_000, 0))
	b.client.Close()
	receive(t, b.runners.closed) // comes after the wait has ended
}

func TestLockIsGivenBackIfItsCallerHasGone(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	b.ask(b.client, acquire(0, 0))
	b.client.Close()
	b.locks.outcome <- nil
	if got := receive(t, b.locks.gaveBack); got != fence {
		t.Errorf("fence %d", got)
	}
}

func TestAbandonedWaitIsAnsweredOnce(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	_, answer := b.ask(b.client, acquire(60_000, 0))
	b.abandon()
	b.expect(answer, `5 {"ok":false,"code":5,"message":"the caller has stopped waiting`)
	b.inStep()
}

func TestAbandonedGrantIsGivenBackOnce(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	for err, want := range map[error]int{nil: 1, kv.ErrHeld: 0} {
		b.locks.outcome <- err
		_, answer := b.ask(b.client, acquire(60_000, 0))
		receive(t, answer)

		b.abandon()
		b.abandon()
		b.inStep()
		if got := len(b.locks.gaveBack); got != want {
			t.Fatalf("after %v, %d locks were given back", err, got)
		}
		for range want {
			<-b.locks.gaveBack
		}
	}
}

func TestStoppingNodeAnswersEachAcquire(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	_, tries := b.ask(b.client, acquire(0, 0))
	_, waits := b.ask(b.dial(link.RolePHP), acquire(60_000, 0))

	stopped := make(chan struct{})
	go func() { // ended when both are answered
		defer close(stopped)
		b.link.Shutdown(t.Context())
	}()
	b.expect(waits, `4 {"ok":false,"code":4,`)
	b.locks.outcome <- nil
	b.expect(tries, `1 {"ok":true,`)
	receive(t, stopped)
}

func TestLockIsTiedOnlyInAnAttemptThatAsksForIt(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	tieOf := func(tied int64) any {
		b.locks.outcome <- nil
		r, answer := b.ask(b.client, acquire(0, tied))
		receive(t, answer)
		return r.Tie
	}
	if tie := tieOf(1); tie != nil {
		t.Errorf("outside an attempt: %v", tie)
	}

	handling, end := context.WithCancelCause(t.Context())
	b.runners.mu.Lock()
	b.runners.handling = func() context.Context { return handling }
	b.runners.mu.Unlock()
	if without, with := tieOf(0), tieOf(1); without != nil || with != handling {
		t.Errorf("without the option %v, and with it %v", without, with)
	}
	b.call(request(link.LockRelease, "name").String("owner"))
	if tie := receive(t, b.locks.released); tie != handling {
		t.Errorf("released by %v", tie)
	}

	_, answer := b.ask(b.client, acquire(60_000, 1))
	end(errors.New("over"))
	b.expect(answer, `5 {"ok":false,"code":5,"message":"over"}`)
}
