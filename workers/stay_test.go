package workers

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/queue"
)

// stayWorld is a node as a run that stays sees it.
type stayWorld struct {
	elapsed         time.Duration
	reloads         uint64
	draining, brief bool
	touchErr        error
	touches         int
}

func (w *stayWorld) run() *stayingRun {
	touch := func(context.Context, string, string, time.Duration) error {
		w.touches++
		return w.touchErr
	}
	return &stayingRun{
		asked: new(atomic.Bool),
		Stay: &Stay{
			Reloads: func() uint64 { return w.reloads },
			Brief:   func(context.Context) bool { return w.brief },
			Touch:   touch,
		},
		delivery: &queue.Delivery{Timeout: time.Hour},
		draining: func() bool { return w.draining },
		now:      func() time.Time { return time.Time{}.Add(w.elapsed) },
	}
}

// shell returns what a command prints as a run. It prints to a file, for the copy from a pipe has a time limit.
func (w *stayWorld) shell(t *testing.T, line string) string {
	t.Helper()
	output, err := os.Create(filepath.Join(t.TempDir(), "output"))
	if err != nil {
		t.Fatal(err)
	}
	defer output.Close()

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	program := &Program{Args: []string{"/bin/sh", "-c", `exec >"$0" 2>&1; ` + line, output.Name()}}
	if _, err := program.run(ctx, "", func(string) {}, new(atomic.Int64), w.run()); err != nil {
		t.Fatal(err)
	}

	printed, err := os.ReadFile(output.Name())
	if err != nil {
		t.Fatal(err)
	}
	return string(printed)
}

func TestARunIsToldWhetherToStay(t *testing.T) {
	t.Parallel()
	for world, want := range map[stayWorld]string{
		{}:                        "stay",
		{brief: true}:             "finish",
		{draining: true}:          "leave",
		{reloads: 1}:              "leave",
		{reloads: 1, brief: true}: "leave",
	} {
		const askTwice = `for _ in 1 2; do echo >&"$POGO_STAY_FD"; read -r said <&"$POGO_STAY_FD"; echo "$said"; done`
		if got := world.shell(t, askTwice); got != strings.Repeat(want+"\n", 2) {
			t.Errorf("%+v: it printed %q, want %s", world, got, want)
		}
	}
}

func TestTextOnTheSocketIsNoQuestion(t *testing.T) {
	t.Parallel()
	world := stayWorld{elapsed: time.Minute}
	if got := world.shell(t, `seq 200000 >&3; echo done`); got != "done\n" || world.touches != 0 {
		t.Errorf("it printed %q, and was touched %d times", got, world.touches)
	}
}

// After an outage, a run that is to finish may have hours to catch up. A provider may have many messages left.
func TestARunThatIsToEndHasItsTimeOutForEachStep(t *testing.T) {
	t.Parallel()
	for _, world := range []stayWorld{{brief: true}, {draining: true}, {reloads: 1}} {
		world.elapsed = time.Minute
		if said := world.run().answer(t.Context()); world.touches != 1 {
			t.Errorf("%+v: it was told to %s, and was not touched", world, said)
		}
	}
}

func TestARunThatStaysIsTouchedNowAndThen(t *testing.T) {
	t.Parallel()
	var world stayWorld
	run := world.run()

	for _, step := range []struct {
		seconds time.Duration
		err     error
		touches int
	}{
		{59, nil, 0}, {60, nil, 1}, {119, nil, 1}, {120, errors.New("no leader"), 2}, {121, nil, 3}, {122, nil, 3},
	} {
		world.elapsed, world.touchErr = step.seconds*time.Second, step.err
		if said := run.answer(t.Context()); said != answerStay || world.touches != step.touches {
			t.Fatalf("after %s: %s with %d touches, want %d", world.elapsed, said, world.touches, step.touches)
		}
	}
}
