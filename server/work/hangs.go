package work

import (
	"fmt"
	"time"
)

// stillness is how long a process has done nothing while jobs waited for it.
type stillness struct {
	pulse pulse
	since time.Time // zero: it has not been looked at
}

// replaceHung is for each answer. A process that has said nothing is judged as the last one of its command that has.
func (c *command) replaceHung(limit time.Duration, jobsWait bool) {
	for _, at := range c.places {
		p := at.process
		if p == nil || p.stop != nil {
			continue
		}

		now, isWatched := p.pulse(), c.isWatched
		if now != 0 || p.hasWorked { // a release may have a package that keeps no pulse
			isWatched = now&pulseWatched != 0
		}
		if (now == 0 || now != p.still.pulse) && p.version == c.version {
			c.isWatched = isWatched
		}

		if !jobsWait || !isWatched || now != p.still.pulse || !p.isIdle() || p.still.since.IsZero() {
			p.still = stillness{now, time.Now()}
		} else if limit > 0 && time.Since(p.still.since) >= limit {
			c.log.Error("a process hangs outside a job, and is replaced", "pid", p.pid(), "for", limit)
			p.stop = &stop{within: limit}
			c.leaving = append(c.leaving, p)
			at.process = nil
			c.crashed(at, fmt.Sprint("a hang of ", limit), 0)
		}
	}
}
