package workers

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
)

type askedPause time.Duration

func (askedPause) Error() string               { return "busy" }
func (p askedPause) RetryAfter() time.Duration { return time.Duration(p) }

func TestAnErrorMayLengthenTheBackoff(t *testing.T) {
	t.Parallel()
	for failure, want := range map[error]time.Duration{
		errors.New("busy"):                        0,
		askedPause(time.Second):                   0,
		fmt.Errorf("%w", askedPause(time.Minute)): time.Minute,
	} {
		var delay time.Duration
		rs := &Runners{cfg: Config{Log: slog.New(slog.DiscardHandler)}}
		rs.cfg.Settle = func(_ context.Context, all []client.Settlement) []error {
			delay = all[0].Delay
			return []error{nil}
		}

		program := &Program{Func: func(context.Context, []byte) error { return failure }}
		cause, reason := rs.execute(t.Context(), program, &attempt{delivery: queue.Delivery{Backoff: 10 * time.Second}})
		if delay != want || cause != command.Broke || reason != "busy" {
			t.Errorf("%#v: a delay of %s, and then %v %q", failure, delay, cause, reason)
		}
	}
}
