package leader

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
)

// What Ticks delete is told at once, and then once a minute, all of it.
func TestWhatTicksDeleteIsTold(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	log := slog.New(slog.NewTextHandler(&out, nil))
	var e ended
	at := time.Hour
	e.flush(log, at)
	for range 120 {
		e.add(command.Result{Next: 2})
		e.flush(log, at)
		at += time.Second
	}
	e.add(command.Result{To: 3})
	e.flush(log, at)
	got := out.String()
	for part, times := range map[string]int{"jobs=2\n": 1, "jobs=120\n": 1, "jobs=118\n": 1, "queues=3\n": 1, "\n": 4} {
		if strings.Count(got, part) != times {
			t.Errorf("%q is not there %d times:\n%s", part, times, got)
		}
	}
}
