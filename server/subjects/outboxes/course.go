package outboxes

import (
	"time"

	"pogod/queue"
	"pogod/server/api"
)

const (
	// staleAfter is the age of a report that is no longer current. A worker that stands in sweeps after 8 seconds.
	staleAfter = 15 * time.Second
	// unsweptAfter is how long an outbox that is in use may go without a sweep.
	unsweptAfter = 3 * time.Minute
	// unusedAfter is how long an outbox counts as in use after a push.
	unusedAfter = time.Hour
	// onItsWayFor is how long a row may be in its table although all is well.
	onItsWayFor = 10 * time.Second
	// timeToDrain is how long a sweeper gets for rows that are old when they first appear. Those are the rows of a
	// long transaction, and of a time when the node was away.
	timeToDrain = 30 * time.Second
)

// moment is when a node has read the outboxes.
type moment struct {
	cluster int64     // unix milliseconds
	own     time.Time // monotonic
}

// course is what a node has seen of one outbox, by its own monotonic clock. Trouble needs time on that clock, so
// neither an outage nor a cluster time that was set can cause any.
type course struct {
	box    queue.Outbox
	report queue.OutboxReport

	began  time.Time
	swept  time.Time // when the report was first seen
	pushed time.Time // when the last push was first seen; zero: it came before began
	left   time.Time // since when each report has had rows that were left behind; zero: the last has none
}

// follow notes the outbox as it is now.
func (c *course) follow(box *queue.Outbox, now time.Time) {
	if box.SweptAt != c.box.SweptAt {
		c.swept = now
	}
	if box.PushedAt != c.box.PushedAt {
		c.pushed = now
	}
	c.box, c.report = *box, box.Report()

	if !c.hasRowsLeft() {
		c.left = time.Time{}
	} else if c.left.IsZero() {
		c.left = now
	}
}

// hasRowsLeft tells rows that were left behind from those that their own process was about to push. Almost each report
// of a busy outbox has some of the latter, also the last one before it is switched off.
func (c *course) hasRowsLeft() bool {
	wasBusy := !c.pushed.Before(c.swept) || c.box.PushedAt > c.box.SweptAt-onItsWayFor.Milliseconds()
	wereOnTheirWay := wasBusy && c.report.Refused == 0 && c.report.Oldest < onItsWayFor
	return c.report.Waiting > 0 && !wereOnTheirWay
}

// judge returns the outbox with its trouble. limit is how long a row may wait; 0: for ever.
func (c *course) judge(now moment, limit time.Duration) api.Outbox {
	o := c.facts(now)
	silence := now.own.Sub(c.swept)
	hasRowsLeft := !c.left.IsZero()
	waited := c.report.Oldest + silence
	mayPileUp := hasRowsLeft && limit > 0

	// Pushes go on for a moment after the last sweep also when an outbox is switched off.
	pushesGoOn := c.pushed.Sub(c.swept) >= unsweptAfter && now.own.Sub(c.pushed) < unusedAfter

	switch {
	case pushesGoOn, hasRowsLeft && silence >= unsweptAfter:
		o.Trouble = api.Unswept
	case mayPileUp && waited > limit && now.own.Sub(c.left) >= min(limit/2, timeToDrain):
		o.Trouble = api.PiledUp
	}
	explain(&o)

	isTooEarly := o.Stale && now.own.Sub(c.began) < unsweptAfter
	o.Suspect = o.Trouble != "" || isTooEarly || (mayPileUp && waited > limit/2)
	return o
}

func (c *course) facts(now moment) api.Outbox {
	o := api.Outbox{
		Name: c.box.Name, Waiting: c.report.Waiting, Refused: c.report.Refused, Refusal: c.report.Refusal,
		Sweeper: c.box.Sweeper, Stale: true, Receipts: c.box.Receipts,
	}
	if c.box.Sweeper == "" {
		return o
	}

	// After cluster time was set back, only the node's own clock knows that the report is old.
	ago := max(time.Duration(now.cluster-c.box.SweptAt)*time.Millisecond, now.own.Sub(c.swept))
	o.SweptAgo = seconds(ago)
	o.Stale = max(ago, c.box.SweptAgo(now.cluster)) >= staleAfter

	if c.hasRowsLeft() || (o.Waiting > 0 && !o.Stale) {
		o.OldestAge = seconds(c.report.Oldest + ago)
	}
	return o
}

func seconds(d time.Duration) *float64 { return new(float64(d.Milliseconds()) / 1000) }
