package raftfsm_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/bubble"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/kv"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

// deaf is a proposer that can lose the answer to a Lock, and then be cut off.
type deaf struct {
	*proposer.Proposer
	loses, cut atomic.Bool
}

func (d *deaf) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	if d.cut.Load() {
		return command.Result{}, command.ErrNotTaken
	}
	r, err := d.Proposer.Propose(ctx, c)
	if c.Op == command.Lock && d.loses.Swap(false) {
		d.cut.Store(true)
		return command.Result{}, command.ErrOutcomeUnknown
	}
	return r, err
}

func kvClient(t *testing.T, p kv.Proposer, f *raftfsm.FSM, alone bool) *kv.Client {
	c := kv.NewClient(kv.Config{
		Proposer: p, Reader: f, Alone: alone, Clock: clock.System(), Log: slog.New(slog.DiscardHandler),
	})
	var running sync.WaitGroup
	running.Go(func() { c.Run(t.Context()) })
	t.Cleanup(running.Wait)
	return c
}

// startKV starts a single node that has locks.
func startKV(t *testing.T) (*node, *deaf, *kv.Client) { return startKVWithClock(t, clock.System()) }

func startKVWithClock(t *testing.T, c clock.Clock) (*node, *deaf, *kv.Client) {
	n, err := startWithClock(t, t.TempDir(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { n.stop(t) })
	d := &deaf{Proposer: n.proposer}
	return n, d, kvClient(t, d, n.group.FSM, true)
}

func acquire(t *testing.T, c *kv.Client, r kv.Request) kv.Grant {
	t.Helper()
	g, err := c.Acquire(t.Context(), r)
	if err != nil {
		t.Fatalf("%+v: %v", r, err)
	}
	return g
}

// untilStats waits for a condition on the figures of a client.
func untilStats(t *testing.T, c *kv.Client, ok func(kv.Stats) bool) {
	t.Helper()
	for end := time.Now().Add(patience); ; time.Sleep(time.Millisecond) {
		s, err := c.Stats(t.Context())
		if err == nil && ok(s) {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("%+v, %v", s, err)
		}
	}
}

func TestBadArgumentsForLocksAndValuesWriteNothing(t *testing.T) {
	t.Parallel()
	n, _, c := startKV(t)
	before, ctx, long := n.group.FSM.Applied(), t.Context(), strings.Repeat("x", kv.MaxValue+1)
	failed := func(_ any, err error) command.Code { return kv.Code(err) }

	for want, codes := range map[command.Code][]command.Code{
		command.TooLarge: {
			failed(c.Set(ctx, "k", long, 0)), failed(c.Get(ctx, long[:kv.MaxKey+1])), failed(c.Delete(ctx, "k", &long)),
			failed(c.Acquire(ctx, kv.Request{Name: "l", Owner: long[:kv.MaxOwner+1]})),
		},
		command.Failure: {
			failed(c.Set(ctx, "", "v", 0)), failed(c.Add(ctx, "k", "\xff", 0)), failed(c.Extend(ctx, "k", -1, nil)),
			failed(c.Release(ctx, "l", "", nil)), failed(c.Refresh(ctx, "l", "me", kv.MaxTTL+1)),
			failed(c.Acquire(ctx, kv.Request{Name: "l", Owner: "me", Wait: -1})),
		},
	} {
		for i, got := range codes {
			if got != want {
				t.Errorf("call %d answers %d, not %d", i, got, want)
			}
		}
	}
	if n.group.FSM.Applied() != before {
		t.Error("something was written")
	}
}

func TestWhatWakesAWaiter(t *testing.T) {
	t.Parallel()
	for how, free := range map[string]func(context.Context, *kv.Client) (kv.Answer, error){
		"a release": func(ctx context.Context, c *kv.Client) (kv.Answer, error) { return c.Release(ctx, "l", "a", nil) },
		"force":     func(ctx context.Context, c *kv.Client) (kv.Answer, error) { return c.ForceRelease(ctx, "l", 0) },
		"an expiry": func(ctx context.Context, c *kv.Client) (kv.Answer, error) {
			return c.Refresh(ctx, "l", "a", 20*time.Millisecond)
		},
		"the end of the attempt": func(ctx context.Context, c *kv.Client) (kv.Answer, error) {
			c.Untie(ctx, "attempt")
			return kv.Answer{}, nil
		},
	} {
		t.Run(how, func(t *testing.T) {
			t.Parallel()
			_, _, c := startKV(t)
			first := acquire(t, c, kv.Request{Name: "l", Owner: "a", Tie: "attempt"})
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()

			var waiting sync.WaitGroup
			defer waiting.Wait()
			waiting.Go(func() {
				if g, err := c.Acquire(ctx, kv.Request{Name: "l", Owner: "b", Wait: time.Hour}); err != nil ||
					g.Fence <= first.Fence {
					t.Errorf("%+v after %+v: %v", g, first, err)
				}
			})
			untilStats(t, c, func(s kv.Stats) bool { return s.Totals.Contended == 1 })
			if _, err := free(ctx, c); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestAWaiterDoesNotPoll(t *testing.T) {
	t.Parallel()
	_, _, c := startKV(t)
	held := acquire(t, c, kv.Request{Name: "l", Owner: "a"})
	g, err := c.Acquire(t.Context(), kv.Request{Name: "l", Owner: "a", Wait: 300 * time.Millisecond})
	s, _ := c.Stats(t.Context())
	if !errors.Is(err, kv.ErrHeld) || g.Fence != held.Fence || s.Totals.Contended > 2 || s.Waiters != 0 {
		t.Errorf("%+v, %v, %+v", g, err, s)
	}
}

func TestALockOfUnknownOutcomeIsGivenBack(t *testing.T) {
	t.Parallel()
	_, d, c := startKV(t)
	d.loses.Store(true)
	if _, err := c.Acquire(t.Context(), kv.Request{Name: "l", Owner: "me"}); !errors.Is(err, command.ErrOutcomeUnknown) {
		t.Fatal(err)
	}
	untilStats(t, c, func(s kv.Stats) bool { return s.Locks.Keys == 1 })
	d.cut.Store(false)
	untilStats(t, c, func(s kv.Stats) bool { return s.Locks.Keys == 0 })
}

func TestARetryDoesNotMeetItsOwnFirstTry(t *testing.T) {
	t.Parallel()
	n, _, _ := startKV(t)
	d := &deaf{Proposer: n.proposer}
	c := kv.NewClient(kv.Config{Proposer: d, Reader: n.group.FSM, Clock: clock.System()}) // nothing gives back beside it
	r := kv.Request{Name: "l", Owner: "me"}

	d.loses.Store(true)
	_, first := c.Acquire(t.Context(), r)
	_, second := c.Acquire(t.Context(), r)
	if !errors.Is(first, command.ErrOutcomeUnknown) || !errors.Is(second, command.ErrNotTaken) {
		t.Fatal(first, second)
	}
	d.cut.Store(false)
	acquire(t, c, r)

	c.Close(t.Context())
	if _, err := c.Acquire(t.Context(), kv.Request{Name: "other", Owner: "me"}); !errors.Is(err, command.ErrClosed) {
		t.Errorf("after Close: %v", err)
	}
}

func TestTheNodeNeverFreesALaterLockOfTheSameOwner(t *testing.T) {
	t.Parallel()
	_, _, c := startKV(t)
	early := acquire(t, c, kv.Request{Name: "l", Owner: "me", Tie: "attempt"})
	if _, err := c.ForceRelease(t.Context(), "l", early.Fence); err != nil {
		t.Fatal(err)
	}
	late := acquire(t, c, kv.Request{Name: "l", Owner: "me"})

	c.Untie(t.Context(), "attempt")
	if _, err := c.ForceRelease(t.Context(), "l", early.Fence); !errors.Is(err, kv.ErrNotOwner) {
		t.Error(err)
	}
	if l, err := c.Holder(t.Context(), "l"); err != nil || l.Fence != late.Fence || l.Tied {
		t.Errorf("%+v, %v", l, err)
	}
}

func TestASingleNodeReadsAndRefusesHitsWithoutWriting(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		n, _, c := startKVWithClock(t, bubble.Clock{})
		ctx, limit := t.Context(), new(int64(2))
		for range 2 {
			if _, err := c.Increment(ctx, "hits", 1, time.Hour, limit); err != nil {
				t.Fatal(err)
			}
		}

		before := n.group.FSM.Applied()
		a, refused := c.Increment(ctx, "hits", 1, time.Hour, limit)
		_, absent := c.Get(ctx, "other")
		if !errors.Is(refused, kv.ErrOverLimit) || a.Count != 2 || a.ExpiresIn() <= 0 || !errors.Is(absent, kv.ErrAbsent) ||
			n.group.FSM.Applied() != before {
			t.Errorf("%+v, %v, %v, and %d entries", a, refused, absent, n.group.FSM.Applied()-before)
		}

		// No entry says that the time has passed.
		if _, err := c.Extend(ctx, "hits", time.Millisecond, nil); err != nil {
			t.Fatal(err)
		}
		time.Sleep(5 * time.Millisecond)
		if v, err := c.Get(ctx, "hits"); !errors.Is(err, kv.ErrAbsent) {
			t.Errorf("after its expiry: %+v, %v", v, err)
		}
	})
}

func TestABackupHasValuesAndTheLocksThatAreNotTied(t *testing.T) {
	t.Parallel()
	n, _, c := startKV(t)
	kept := acquire(t, c, kv.Request{Name: "kept", Owner: "me", TTL: time.Hour})
	tied := acquire(t, c, kv.Request{Name: "tied", Owner: "me", Tie: 1})
	if _, err := c.Set(t.Context(), "k", "v", 0); err != nil {
		t.Fatal(err)
	}
	_, backup := takeBackup(t, n)

	path := t.TempDir()
	if err := restoreTo(t, path, backup); err != nil {
		t.Fatal(err)
	}
	restored := start(t, path)
	defer restored.stop(t)
	c = kvClient(t, restored.proposer, restored.group.FSM, true)

	l, lost := c.Holder(t.Context(), "kept")
	v, err := c.Get(t.Context(), "k")
	again := acquire(t, c, kv.Request{Name: "tied", Owner: "you"})
	if l.Fence != kept.Fence || l.Expires != kept.Expires || v.Text != "v" || again.Fence <= tied.Fence {
		t.Errorf("%+v, %v; %+v, %v; %+v", l, lost, v, err, again)
	}
}

func TestCallersOfThreeNodesShareALock(t *testing.T) {
	t.Parallel()
	c := newTrio(t)
	lead := c.leading()

	var callers sync.WaitGroup
	var inside atomic.Int32
	var fence atomic.Uint64
	for _, m := range c.members {
		if err := m.group.FSM.WaitApplied(t.Context(), lead.group.FSM.Applied()); err != nil {
			t.Fatal(err)
		}
		client := kvClient(t, m.proposer, m.group.FSM, false)
		for range 3 {
			callers.Go(func() {
				for range 10 {
					g, err := client.Acquire(t.Context(), kv.Request{Name: "l", Owner: "me", Wait: 3 * patience})
					if err != nil || inside.Add(1) != 1 || fence.Swap(g.Fence) >= g.Fence {
						t.Errorf("%+v, %v", g, err)
						return
					}
					if l, err := client.Holder(t.Context(), "l"); err != nil || l.Fence != g.Fence {
						t.Errorf("%+v holds it, not %+v: %v", l, g, err)
					}
					inside.Add(-1)
					if _, err := client.Release(t.Context(), "l", "me", nil); err != nil {
						t.Error(err)
					}
				}
			})
		}
	}
	callers.Wait()
	c.equal()
}

func TestGetManyLeavesOutWhatHasExpired(t *testing.T) {
	t.Parallel()
	_, _, c := startKV(t)
	_, err := c.Set(t.Context(), "lasting", "v", time.Hour)
	err = errors.Join(err, c.SetMany(t.Context(), []string{"brief"}, []string{"v"}, time.Millisecond))
	time.Sleep(5 * time.Millisecond)

	values, getErr := c.GetMany(t.Context(), []string{"lasting", "brief"})
	if err != nil || getErr != nil || len(values) != 2 || values[0] == nil || values[1] != nil {
		t.Error(values, err, getErr)
	}
}

func TestARefusalNeedsNoCommitUnlessItIsInDoubt(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		n, d, c := startKVWithClock(t, bubble.Clock{})
		held := acquire(t, c, kv.Request{Name: "l", Owner: "me", TTL: time.Hour})
		if _, err := c.Set(t.Context(), "v", "1", time.Hour); err != nil {
			t.Fatal(err)
		}

		refuses := func(ctx context.Context, c *kv.Client, entries uint64) {
			t.Helper()
			before := n.group.FSM.Applied()
			g, errLock := c.Acquire(ctx, kv.Request{Name: "l", Owner: "other"})
			a, errAdd := c.Add(ctx, "v", "2", 0)
			if !errors.Is(errLock, kv.ErrHeld) || g.Fence != held.Fence || !errors.Is(errAdd, kv.ErrPresent) ||
				a.ExpiresIn() < time.Hour-time.Minute || n.group.FSM.Applied()-before != entries {
				t.Errorf("%+v, %v, %+v, %v, and %d entries", g, errLock, a, errAdd, n.group.FSM.Applied()-before)
			}
		}
		member := func(isProved bool) *kv.Client {
			return kv.NewClient(kv.Config{
				Proposer: d, Reader: n.group.FSM, Clock: bubble.Clock{},
				CatchUp: func(context.Context) bool { return isProved },
			})
		}
		refuses(t.Context(), c, 2) // at this level, only a Lock can count the try
		if err := n.leader.Raise(command.MaxLevel()); err != nil {
			t.Fatal(err)
		}
		refuses(t.Context(), c, 0)
		refuses(t.Context(), member(true), 0)
		refuses(t.Context(), member(false), 2)
		refuses(numbered.With(t.Context(), &numbered.Call{}), c, 2)

		time.Sleep(2 * time.Second)
		if s, err := c.Stats(t.Context()); err != nil || s.Totals.Contended != 5 {
			t.Errorf("%d tries are counted: %v", s.Totals.Contended, err)
		}

		// No entry says that the time has passed.
		time.Sleep(time.Hour)
		if _, err := c.Add(t.Context(), "v", "2", 0); err != nil {
			t.Errorf("after its expiry: %v", err)
		}
	})
}

// gated is a way to the leader on which each batch needs a pass.
type gated struct {
	proposer.Submitter
	passes chan struct{}
}

func (g gated) Submit(batch []byte, pushes []proposer.QueueCount) func() (*raftfsm.Outcome, error) {
	<-g.passes
	return g.Submitter.Submit(batch, pushes)
}

// The manual says that a change with an unknown outcome never happens after a later one through the same node.
func TestNoAnswerPassesAChangeWhoseOutcomeIsUnknown(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		n, _, _ := startKVWithClock(t, bubble.Clock{})
		if err := n.leader.Raise(command.MaxLevel()); err != nil {
			t.Fatal(err)
		}
		ctx, way := t.Context(), gated{n.leader, make(chan struct{}, 1)}
		p := proposer.New(proposer.Config{
			Node: "member", NextOpening: n.dir.NextOpening, Submitter: way, Clock: bubble.Clock{}, Timeout: time.Second,
			Log: slog.New(slog.DiscardHandler),
		})
		defer p.Close(ctx)
		c := kv.NewClient(kv.Config{
			Proposer: p, Reader: n.group.FSM, Clock: bubble.Clock{}, CatchUp: func(context.Context) bool { return true },
		})

		way.passes <- struct{}{}
		_, errSet := c.Set(ctx, "k", "old", 0)
		_, errDelete := c.Delete(ctx, "k", nil)
		_, errAdd := c.Add(ctx, "k", "new", 0)
		_, errGet := c.Get(ctx, "k")
		if errSet != nil || !errors.Is(errDelete, command.ErrOutcomeUnknown) ||
			!errors.Is(errAdd, command.ErrNotTaken) || !errors.Is(errGet, command.ErrNotTaken) {
			t.Errorf("set: %v; delete: %v; add: %v; get: %v", errSet, errDelete, errAdd, errGet)
		}

		close(way.passes)
		_, errAdd = c.Add(ctx, "k", "new", 0)
		before := n.group.FSM.Applied()
		if v, err := c.Get(ctx, "k"); errAdd != nil || v.Text != "new" || n.group.FSM.Applied() != before {
			t.Errorf("add: %v; get: %+v, %v, with %d entries", errAdd, v, err, n.group.FSM.Applied()-before)
		}
	})
}
