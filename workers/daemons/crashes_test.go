package daemons

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"pogod/workers/crashes"
)

func TestThePauseFollowsTheCrashesInARow(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	d := newDaemon("a", 0, slog.New(slog.DiscardHandler))
	var pause time.Duration
	for i, step := range []struct {
		exit  exit
		times int
		pause time.Duration
	}{
		{exit{}, 1, 100 * ms},
		{exit{lived: 59 * time.Second}, 1, 200 * ms},
		{exit{well: true, lived: 999 * ms}, 1, 400 * ms},
		{exit{}, 1000, 10 * time.Second},
		{exit{lived: time.Minute}, 1, 100 * ms},
		{exit{well: true, lived: time.Second}, 1, 0},
	} {
		for range step.times {
			pause = d.ended(step.exit)
		}
		if pause != step.pause {
			t.Errorf("step %d: %s, want %s", i, pause, step.pause)
		}
	}
}

func TestADaemonFailsUntilItHasRunForAWhile(t *testing.T) {
	t.Parallel()
	d := newDaemon("a", 0, slog.New(slog.DiscardHandler))
	for range crashes.Many {
		if d.status().Failing {
			t.Error("it is failing too early")
		}
		d.ended(exit{})
	}

	for ran, failing := range map[time.Duration]bool{0: true, steadyAfter: false} {
		d.shown.StartedAt = time.Now().Add(-ran)
		if d.status().Failing != failing {
			t.Errorf("after %s: %+v", ran, d.status())
		}
	}
}

// A test cannot make a process that survives SIGKILL without a device that hangs.
func TestAProcessThatCannotBeKilledIsReportedAndAwaited(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		life, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		began := time.Now()

		var reported []int
		killUntilGone(life, func(ctx context.Context) []int {
			<-ctx.Done()
			return []int{7}
		}, func(left []int) { reported = append(reported, left...) })

		if !slices.Equal(reported, []int{7}) || time.Since(began) != time.Hour {
			t.Errorf("%v after %s", reported, time.Since(began))
		}
	})
}
