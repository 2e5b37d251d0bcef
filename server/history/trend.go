package history

import (
	"math"
	"slices"
)

const (
	trendSteps = 30 // of the hour: a Trend looks back five minutes at most

	// A backlog has begun when the queue last had at most this share of its present jobs.
	beginningShare = 0.1

	// A change of fewer jobs may be chance. So may one below the root of the number of jobs that came and went.
	leastChange = 3

	// Rises have ended after this many times the longest pause between them.
	overdue = 1.5

	// A fall has ended if the last stallSteps show none, although at its rate stallJobs would have left.
	stallSteps = 4
	stallJobs  = 10
)

// Trend is how the number of a queue's ready jobs has changed lately.
type Trend struct {
	Change  float64 // jobs; negative if there are fewer; 0 if chance explains it
	Seconds float64 // in which; 0: too little is known
}

// Trends returns a function that gives the Trend of a queue which has so many ready jobs now.
func (h *History) Trends() func(queue string, ready uint64) Trend {
	v := h.view(Hour)
	intoStep := float64(v.now%(finestStep*1000)) / 1000
	return func(queue string, ready uint64) Trend {
		return course{v.levelsOf(queue, ready), float64(ready), intoStep}.trend()
	}
}

// level is one step of a backlog.
type level struct {
	most  float64 // ready jobs
	ended float64 // attempts
}

// levelsOf returns the latest steps of a queue's present backlog, the oldest first.
func (v *view) levelsOf(queue string, ready uint64) (levels []level) {
	of := v.roster.bySubject[ofQueue][Subject{Queue: queue}]
	if of == nil {
		return nil
	}

	for _, s := range slices.Backward(v.steps[len(v.steps)-trendSteps:]) {
		var f figures
		if s != nil {
			f.mergePacked(s.find(of.id))
		}
		if float64(f.waiting) <= beginningShare*float64(ready) && len(levels) > 0 { // the present step may have no sample yet
			break
		}
		levels = append(levels, level{float64(f.waiting), float64(f.events() - f.pushed)})
	}
	slices.Reverse(levels)
	return levels
}

// course is the recent past of one backlog.
type course struct {
	levels   []level // the last is the present step
	ready    float64 // now
	intoStep float64 // the seconds that have passed of the present step
}

func (c course) trend() Trend {
	present := len(c.levels) - 1
	if present < 2 {
		return Trend{}
	}

	// The pushes that have built a backlog say nothing about how it clears, so a fall counts from the peak after them.
	peak := c.endOfRises()
	for peak < present-1 && c.levels[peak+1].most >= c.levels[peak].most {
		peak++
	}
	if c.ready >= c.levels[peak].most {
		return c.riseAfter(0)
	}
	if peak == present-1 { // it may just have turned
		return Trend{}
	}

	fall := c.fallFrom(peak + 1)
	if lately := present - stallSteps; lately > peak && c.ready >= c.levels[lately].most {
		rise := c.riseAfter(lately)
		if expected := -fall.Change / fall.Seconds * rise.Seconds; expected >= stallJobs {
			return rise
		}
	}
	return fall
}

// endOfRises returns the last step in which the backlog rose, if it has fallen since. It returns 0 while the pauses
// between the rises give reason to expect another, as when jobs come each minute.
func (c course) endOfRises() int {
	last, longestPause := 0, 1
	for step := 1; step < len(c.levels); step++ {
		if c.levels[step].most <= c.levels[step-1].most {
			continue
		}
		if last > 0 {
			longestPause = max(longestPause, step-last)
		}
		last = step
	}

	pause := len(c.levels) - 1 - last
	if float64(pause) <= overdue*float64(longestPause) || c.ready >= c.levels[last].most {
		return 0
	}
	return last
}

// riseAfter measures from the end of a step, where a rising backlog is highest.
func (c course) riseAfter(step int) Trend { return c.since(step+1, c.levels[step].most) }

// fallFrom measures from the beginning of a step, where a falling backlog is highest.
func (c course) fallFrom(step int) Trend { return c.since(step, c.levels[step].most) }

// since returns the Trend since the beginning of a step, when the queue had so many ready jobs.
func (c course) since(step int, had float64) Trend {
	var ended float64
	for _, l := range c.levels[step:] {
		ended += l.ended
	}

	change := max(c.ready-had, -ended) // a fall beyond that was a deletion, which will not go on
	if math.Abs(change) < max(leastChange, math.Sqrt(2*ended)) {
		change = 0
	}
	return Trend{change, float64((len(c.levels)-1-step)*finestStep) + c.intoStep}
}
