package queue_test

import (
	"cmp"
	"math"
	"slices"

	"pogod/internal/command"
)

// The model of what holds jobs back: the four limits, holds and pauses.

type modelRate struct{ count, per, burst int64 } // per: milliseconds

// interval and tolerance are in microseconds.
func (r modelRate) interval() int64  { return (r.per*1000 + 30_000 + r.count - 1) / r.count }
func (r modelRate) tolerance() int64 { return 30_000 + (max(r.burst, 1)-1)*r.interval() }

// modelPace is how far a rate is used up.
type modelPace struct {
	used bool
	last int64 // microseconds
}

func wholeMillis(micros int64) int64 { return int64(math.Ceil(float64(micros) / 1000)) }

func (p *modelPace) allowedAt(r modelRate) int64 {
	if !p.used {
		return math.MinInt64
	}
	return wholeMillis(p.last + r.interval() - r.tolerance())
}

func (p *modelPace) recoveredAt(r modelRate) int64 {
	if !p.used {
		return math.MinInt64
	}
	return wholeMillis(p.last + r.interval())
}

func (p *modelPace) spend(r modelRate, now int64) {
	switch {
	case r.count == 0:
	case p.used:
		p.last = max(p.last+r.interval(), now*1000)
	default:
		*p = modelPace{true, now * 1000}
	}
}

func (p *modelPace) refund(r modelRate, went int64) {
	if ahead := p.last - went*1000; p.used && ahead >= 0 && ahead <= 30_000 && ahead < r.interval() {
		p.last -= r.interval()
	}
}

func (p *modelPace) change(from, to modelRate, now int64) {
	switch {
	case to.count == 0:
		*p = modelPace{}
	case to != from:
		p.last = min(p.last, now*1000+to.tolerance())
	}
}

// modelCaps are the four limits.
type modelCaps struct {
	concurrency, groupConcurrency uint64
	rate, groupRate               modelRate
}

// modelOverride has nil for a limit that stays as it is configured.
type modelOverride struct {
	concurrency, groupConcurrency *uint64
	rate, groupRate               *modelRate
}

// modelThrottle is the part of a queue that holds jobs back. A time of 0 means none.
type modelThrottle struct {
	groups                                []*modelGroup
	pace, started                         modelPace
	override                              modelOverride
	overrideUntil, pausedUntil, heldUntil int64

	numbered int // groups, ever
	unswept  int // the groups from this number on have not met their new limits; 0: all have
}

func (q *modelQueue) inForce() modelCaps {
	c, o := q.limits.caps, q.override
	return modelCaps{
		*cmp.Or(o.concurrency, &c.concurrency), *cmp.Or(o.groupConcurrency, &c.groupConcurrency),
		*cmp.Or(o.rate, &c.rate), *cmp.Or(o.groupRate, &c.groupRate),
	}
}

// relimit makes a change that may change the limits in force.
func (m *model) relimit(q *modelQueue, change func()) {
	before := q.inForce()
	change()
	q.pace.change(before.rate, q.inForce().rate, m.now)
	q.started.change(before.rate, q.inForce().rate, m.now)
	for _, g := range q.groups {
		g.pace.change(before.groupRate, q.inForce().groupRate, m.now)
		g.started.change(before.groupRate, q.inForce().groupRate, m.now)
	}

	is := q.inForce()
	if len(q.existing()) > 0 && (is.groupRate != before.groupRate || is.groupConcurrency != before.groupConcurrency) {
		q.unswept, m.relimited = 1, append(m.relimited, q)
	}
}

// queueWaitsFor returns what holds all jobs of a queue back.
func (m *model) queueWaitsFor(q *modelQueue) string {
	switch limits := q.inForce(); {
	case q.paused:
		return "pause"
	case q.heldUntil != 0:
		return "hold"
	case limits.concurrency > 0 && uint64(len(m.in(q, isReserved))) >= limits.concurrency:
		return "concurrency"
	case q.pace.allowedAt(limits.rate) > m.now:
		return "rate"
	}
	return ""
}

func (m *model) until(delay uint64) int64 {
	if delay == 0 {
		return 0
	}
	return m.now + int64(delay)
}

func (m *model) pause(q *modelQueue, c *command.Command) {
	switch {
	case c.Key != "":
		q.group(c.Key).heldUntil = m.until(c.Delay)
		q.touch(q.group(c.Key))
	case c.Op == command.Pause:
		q.paused, q.pausedUntil = true, m.until(c.Delay)
	default:
		q.paused, q.pausedUntil, q.heldUntil = false, 0, 0
	}
}

func (m *model) setLimits(q *modelQueue, o modelOverride, delay uint64) {
	if delay == 0 {
		o = modelOverride{}
	}
	m.relimit(q, func() { q.override, q.overrideUntil = o, m.until(delay) })
}

func (m *model) postpone(j *modelJob, c *command.Command) {
	if m.stops(j) {
		return
	}
	q := j.queue
	q.counters[postponed]++
	if n := len(j.history); n > 0 && j.history[n-1].outcome == "postponed" {
		j.history = j.history[:n-1]
	}
	m.note(j, "postponed", "")
	j.attempts--

	switch j.place = isReady; {
	case c.Delay == 0:
	case c.Holds == command.HoldsQueue:
		q.heldUntil = max(q.heldUntil, m.until(c.Delay))
	case c.Holds == command.HoldsGroup && j.options.Group != "":
		j.group().heldUntil = max(j.group().heldUntil, m.until(c.Delay))
	default:
		j.place, j.due, j.keepsPlace = isDelayed, m.until(c.Delay), true
	}
}

// endTimes is what a Tick does to a pause, a hold and an override.
func (m *model) endTimes(q *modelQueue) {
	over := func(until int64) bool { return until != 0 && until <= m.now }
	if over(q.pausedUntil) {
		q.paused, q.pausedUntil = false, 0
	}
	if over(q.heldUntil) {
		q.heldUntil = 0
	}
	if over(q.overrideUntil) {
		m.setLimits(q, modelOverride{}, 0)
	}
}

// timesDue is when endTimes or tidyGroups has something to do.
func (q *modelQueue) timesDue() int64 {
	if q.unswept != 0 {
		return 0
	}
	times := []int64{math.MaxInt64, q.pausedUntil, q.heldUntil, q.overrideUntil}
	for _, g := range q.groups {
		times = append(times, g.dropAt)
	}
	return slices.Min(slices.DeleteFunc(times, func(until int64) bool { return until == 0 }))
}

// jump moves all that does not notice when time is set.
func (q *modelQueue) jump(millis int64) {
	times := []*int64{&q.pausedUntil, &q.heldUntil, &q.overrideUntil}
	q.pace.last += millis * 1000
	q.started.last += millis * 1000
	for _, g := range q.groups {
		g.pace.last += millis * 1000
		g.started.last += millis * 1000
		times = append(times, &g.heldUntil, &g.dropAt)
	}
	for _, p := range q.pauses {
		times = append(times, &p.until)
	}
	for _, until := range times {
		if *until != 0 {
			*until += millis
		}
	}
}

// opensAt returns when a Reserve finds a job if only time passes.
func (m *model) opensAt(q *modelQueue) int64 {
	defer func(now int64) { m.now = now }(m.now)
	times := []int64{m.now, q.pace.allowedAt(q.inForce().rate)}
	for _, g := range q.groups {
		times = append(times, g.heldUntil, g.pace.allowedAt(q.inForce().groupRate))
	}
	slices.Sort(times)

	for _, at := range times {
		if m.now = max(m.now, at); m.next(q) != nil {
			return m.now
		}
	}
	return math.MaxInt64
}
