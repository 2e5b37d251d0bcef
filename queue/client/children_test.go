package client_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func (h *handler) fanOut(keys ...string) (queue.Offspring, error) {
	fan := client.FanOut{Name: "all", Keys: keys}
	for range keys {
		fan.Pushes = append(fan.Pushes, children("q", "child"))
	}
	return h.c.Parents.PushChildren(h.t.Context(), "q", h.d.ID(), fan)
}

func (h *handler) join() error {
	return failureOf(h.c.Parents.AwaitChildren(h.t.Context(), "q", h.d.ID(), "all", time.Minute))
}

// fanOutElsewhere pushes children that this node applies only before its next own command.
func (h *handler) fanOutElsewhere(keys ...string) {
	other := *h
	other.c = h.n.NewClient()
	h.n.During = func() {
		h.n.During = nil
		h.n.OK(failureOf(other.fanOut(keys...)))
	}
}

func (h *handler) wantReady(want uint64) {
	h.t.Helper()
	if got := h.n.Stats("q").Gauges.Ready; got != want {
		h.t.Errorf("%d jobs are ready, want %d", got, want)
	}
}

func TestChildrenThatAreRepeatedAfterALostAnswerArePushedOnce(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxMessages: 3}) // the repeat would not fit

	h.n.Unknown = true
	queuetest.Want(t, "unknown", failureOf(h.fanOut("a", "b")), command.ErrOutcomeUnknown)
	h.n.Unknown = false

	before := h.n.LastIndex()
	if o, err := h.fanOut("a", "b"); err != nil || o.Stage != queue.StageOpen || h.n.LastIndex() != before {
		t.Errorf("the repeat gets %+v, %v, with %d commands", o, err, h.n.LastIndex()-before)
	}
	h.wantReady(2)
}

func TestANodeThatLagsPushesNoChildAgain(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxMessages: 3})
	h.fanOutElsewhere("a", "b")

	if o, err := h.fanOut("c"); err != nil || o.Total != 2 {
		t.Errorf("%+v, %v", o, err)
	}
	h.wantReady(2)

	h.n.Lags = context.DeadlineExceeded
	queuetest.Want(t, "behind its own writes", failureOf(h.c.Parents.Offspring(t.Context(), "q", h.d.ID(), "all")), h.n.Lags)
}

func TestANodeThatLagsLetsAParentWait(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{})
	queuetest.Want(t, "before the push", h.join(), queue.ErrNoChildren)

	h.fanOutElsewhere("a")
	h.n.OK(h.join())
	h.n.OK(h.join()) // as after a lost answer
	if j := h.job(); j.Awaits.Kind != queue.ChildrenStep {
		t.Errorf("%+v", j)
	}
}

func TestRefusedChildrenChangeNothing(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxMessages: 2})

	for _, keys := range [][]string{{"a", "a"}, {"\xff"}, {strings.Repeat("k", queue.MaxChildKey+1)}} {
		if _, err := h.fanOut(keys...); !errors.As(err, new(client.OptionError)) {
			t.Errorf("%q: %v", keys, err)
		}
	}
	queuetest.Want(t, "too many", failureOf(h.fanOut("a", "b")), queue.ErrFull)

	h.wantReady(0)
	_, _, err := h.c.Parents.Children(t.Context(), "q", h.d.Job.String(), "all")
	queuetest.Want(t, "their list", err, queue.ErrNoChildren)
}

func TestManyOutcomesWaitForTheBudget(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{})
	keys := make([]string, 200)
	for i := range keys {
		keys[i] = fmt.Sprintf("%0200d", i)
	}
	h.n.OK(failureOf(h.fanOut(keys...)))
	h.n.OK(h.join())
	for range 2 { // the parent times out, and its children are cancelled
		h.n.Tick(h.n.Now + time.Minute.Milliseconds())
	}
	parent := h.n.Reserve("q", h.session, 1)[0]

	budget := memory.NewBudget(0x10000, func() time.Duration { return 0 }) // a lane has room for one of them
	for _, read := range []func(context.Context) (int, error){
		func(ctx context.Context) (int, error) {
			o, err := h.c.Parents.Offspring(ctx, "q", parent.ID(), "all")
			return len(o.Outcomes), err
		},
		func(ctx context.Context) (int, error) {
			_, all, err := h.c.Parents.Children(ctx, "q", parent.Job.String(), "all")
			return len(all), err
		},
	} {
		first, second := budget.For(memory.Answer), budget.For(memory.Answer)
		if n, err := read(memory.WithAnswer(t.Context(), &first)); n != len(keys) || err != nil {
			t.Error(n, err)
		}
		if n, err := read(memory.WithAnswer(t.Context(), &second)); n != 0 || !errors.Is(err, memory.ErrBusy) {
			t.Error("beside another:", n, err)
		}
		first.Free()
	}
}
