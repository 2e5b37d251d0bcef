package workers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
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

// newPrograms has one worker, "run", whose jobs are acked without fail.
func newPrograms(program *Program) *programs {
	return &programs{
		payloads: newFakeState(),
		roster:   newRoster(Worker{Name: "run", Program: program}), running: map[string]int{},
		ack: func(context.Context, string, string) error { return nil }, log: slog.New(slog.DiscardHandler),
	}
}

func TestNoMoreProgramsRunThanTheWorkerAllows(t *testing.T) {
	t.Parallel()
	p := newPrograms(&Program{Most: 2, Func: func(context.Context, []byte) error { return nil }})
	worker := p.roster.find("run")

	first, second := p.claim("run"), p.claim("run")
	if first == nil || second == nil || p.free(worker) != 0 || p.claim("run") != nil || p.claim("other") != nil {
		t.Fatalf("%v and %v run, and %d more may", first, second, p.free(worker))
	}

	p.execute(first, &attempts.Attempt{})
	if n := p.free(worker); n != 1 {
		t.Errorf("%d may start after the end of one", n)
	}

	p.roster.draining.Store(true)
	if p.claim("run") != nil {
		t.Error("a program starts while the node drains")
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
		p := newPrograms(program)
		p.settle = func(_ context.Context, all []client.Settlement) []error {
			delay = all[0].Delay
			return []error{nil}
		}

		a := &attempts.Attempt{Delivery: queue.Delivery{Backoff: 10 * time.Second}}
		cause, reason := p.execute(p.claim("run"), a)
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
