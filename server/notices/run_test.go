package notices

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pogod/server/config"
)

func TestANodeThatWasOutOfTouchChecksOnlyAfterItHasCaughtUp(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		rules := &config.Notices{OverAfter: time.Hour, FailuresWithin: time.Hour}
		var steps []string
		did := func(step string) int {
			steps = append(steps, step)
			return len(steps)
		}

		life, cancel := context.WithTimeout(t.Context(), 3*Interval(rules)+time.Second)
		defer cancel()
		NewWatcher(Config{}).Run(life, Node{
			Rules:   func() *config.Notices { return rules },
			InTouch: func() bool { return did("in touch?") > 1 }, // not the first time
			CatchUp: func(context.Context) error {
				if did("catch up") == 3 { // the first attempt
					return context.DeadlineExceeded
				}
				return nil
			},
			Now: func() *time.Time {
				did("time?")
				return nil
			},
		})

		const want = "in touch?, in touch?, catch up, in touch?, catch up, time?"
		if got := strings.Join(steps, ", "); got != want {
			t.Error(got)
		}
	})
}
