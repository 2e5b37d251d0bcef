package scheduled

import (
	"testing"
	"time"
)

func TestWhenATaskHangs(t *testing.T) {
	const never = 20 * time.Hour
	for name, c := range map[string]struct {
		runs                                 int
		usual, after                         time.Duration
		background, skipped, remote, renamed bool
	}{
		"runs pile up":                  {runs: 3, after: Grace},
		"they always overlap":           {runs: 3, usual: 4 * time.Minute, after: 8 * time.Minute},
		"a quick task":                  {runs: 1, usual: time.Second, after: time.Hour},
		"a slow task":                   {runs: 1, usual: 2 * time.Hour, after: 4 * time.Hour},
		"its first run":                 {runs: 1, after: never},
		"its first run blocks the next": {runs: 1, skipped: true, after: time.Hour},
		"its key has changed":           {runs: 1, renamed: true, after: time.Hour},
		"it is kept running":            {runs: 1, skipped: true, background: true, after: never},
		"a remote end is lost":          {runs: 1, usual: time.Second, remote: true, after: never},
		"remote runs pile up":           {runs: 3, remote: true, after: Grace},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			if c.remote {
				w.schedule = Remote("shop")
			}
			w.list(listed("a", start))
			if c.usual > 0 {
				run := w.begun("a")
				w.pass(c.usual)
				w.report(w.ended(run, OK, ""))
			}

			var ends []Change
			for i := range c.runs {
				run := w.begun("a")
				run.Run.Slot += int64(i) * minute
				run.Run.Background = c.background
				w.report(run)
				ends = append(ends, w.ended(run, OK, ""))
			}
			if c.renamed {
				w.list(listed("b", tomorrow))
			}
			if c.skipped {
				w.report(Change{Kind: Skipped, Task: "a", Next: tomorrow, Skip: Skip{At: w.now + 1}})
			}

			expect := func(when string, hangs bool) {
				if h := w.history("a"); (h.HangingSince != 0) != hangs || h.HasTrouble() != hangs {
					t.Errorf("%s: %+v", when, h.Status)
				}
			}
			w.pass(c.after - time.Second)
			expect("before its time", false)
			w.pass(2 * time.Second)
			expect("after it", c.after != never)
			w.report(ends...)
			expect("after its end", false)
		})
	}
}
