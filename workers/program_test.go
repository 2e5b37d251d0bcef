package workers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/workers/attempts"
)

type askedPause time.Duration

func (askedPause) Error() string               { return "busy" }
func (p askedPause) RetryAfter() time.Duration { return time.Duration(p) }

func TestNoMoreProgramsRunThanTheWorkerAllows(t *testing.T) {
	t.Parallel()
	exit := make(chan struct{})
	defer close(exit)
	run := func(context.Context, []byte) error {
		<-exit
		return errors.New("busy")
	}
	b := newBench(t, Worker{Name: "run", Program: &Program{Most: 2, Func: run}})
	s := b.state
	for _, worker := range []string{"other", "run", "run", "run"} {
		s.reserve(job(worker, "q", "x"))
	}
	b.reconciled()
	if now := s.seen(); now.running != 2 || now.credits.Workers[0].Free != 0 {
		t.Fatalf("%+v", now)
	}

	exit <- struct{}{}
	exit <- struct{}{}
	s.await(t, "the third runs, and one more may", func() bool { return len(s.running) == 1 && s.free("run") == 1 })

	b.runners.roster.draining.Store(true)
	s.reserve(job("run", "q", "x"))
	s.await(t, "none starts while the node drains", func() bool { return len(s.gaveBack) == 2 })
}

func TestMoreProgramsRunWhileMemoryAllows(t *testing.T) {
	t.Parallel()
	exit := make(chan struct{})
	defer close(exit)
	run := func(context.Context, []byte) error {
		<-exit
		return errors.New("busy")
	}
	b := newBench(t, Worker{Name: "run", Program: &Program{Most: 1, Extra: growBy + 1, Func: run}})
	s := b.state
	s.reserve(job("run", "q", "x"))
	b.reconciled()
	if _, free := s.creditsOf("run"); free != 0 {
		t.Fatalf("%d are free without memory", free)
	}

	b.room.Store(100)
	for _, step := range []int{growBy, 1, 0} {
		b.clock.Advance(growEvery)
		b.reconciled()
		if _, free := s.creditsOf("run"); free != step {
			t.Fatalf("%d are free, want %d", free, step)
		}
		for range step {
			s.reserve(job("run", "q", "x"))
		}
		b.reconciled()
	}
	if now := s.seen(); now.running != growBy+2 {
		t.Errorf("%+v", now)
	}
}

func TestAnErrorMayLengthenTheBackoff(t *testing.T) {
	t.Parallel()
	for failure, want := range map[error]time.Duration{
		errors.New("busy"):                        0,
		askedPause(time.Second):                   0,
		fmt.Errorf("%w", askedPause(time.Minute)): time.Minute,
	} {
		var delay time.Duration
		program := &Program{Most: 1, Func: func(context.Context, []byte) error { return failure }}
		e := &execution{cfg: &newStepped(t).cfg, program: program}
		e.cfg.Settle = func(_ context.Context, all []client.Settlement) []error {
			delay = all[0].Delay
			return []error{nil}
		}

		a := &attempts.Attempt{Delivery: queue.Delivery{Backoff: 10 * time.Second}}
		cause, reason := e.execute(t.Context(), a)
		if delay != want || cause != command.Broke || reason != "busy" {
			t.Errorf("%#v: a delay of %s, and then %v %q", failure, delay, cause, reason)
		}
	}
}

func TestTheEndOfARunReachesAProgramUnderTimeout(t *testing.T) {
	t.Parallel()
	program := &Program{Args: []string{"/bin/sh", "-c", `timeout 60 sh -c 'echo $$; exec sleep 60'; true`}}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()

	var pid string
	printed := func(text string) {
		pid = cmp.Or(pid, strings.TrimSpace(text))
		stop()
	}
	if _, err := program.run(ctx, "", printed, new(atomic.Int64), nil); err != nil {
		t.Fatal(err)
	}

	for end := time.Now().Add(30 * time.Second); time.Now().Before(end); time.Sleep(time.Millisecond) {
		if _, err := os.Readlink("/proc/" + pid + "/exe"); err != nil {
			return
		}
	}
	t.Error("it still runs")
}
