package cron

import (
	"cmp"
	"time"

	"pogod/cron/slots"
	"pogod/internal/command"
)

// Grace is how late a slot may be and still count as on time, for example after an election.
const Grace = 10 * time.Second

// Limits of one Plan, which must fit into one log entry.
const (
	MaxDue    = 1000    // schedules that one Plan is made for
	maxFires  = 1000    // jobs of one Plan
	maxOfOne  = 100     // jobs of one schedule in one Plan
	maxBytes  = 4 << 20 // of payloads
	maxMissed = 10_000  // slots of one schedule that are counted as missed
)

// Step is a command that a leader must propose.
type Step struct {
	Command command.Command
	Queue   string // the queue that a Fire pushes to; "" for a Skip
}

// Planner computes when schedules are due. Time zone data may differ between nodes, so only the leader's counts. It
// caches parsed expressions.
type Planner struct {
	rules map[uint64]*slots.Rule // by the schedule's number
}

// Plan returns the commands for the schedules that State.Due named at that time. If no job can be pushed now, full says
// why. A schedule that this node cannot compute gets no command.
func (p *Planner) Plan(due []Due, now int64, full string) (steps []Step) {
	fires, bytes := 0, 0
	for i := range due {
		if fires >= maxFires || bytes >= maxBytes {
			break
		}

		d := &due[i]
		most := 1 + min(maxFires-fires, (maxBytes-bytes)/(1+len(d.Definition.Payload)))
		one := p.planOne(d, now, full, min(most, maxOfOne))
		for _, s := range one {
			if s.Queue != "" {
				fires++
				bytes += len(d.Definition.Payload)
			}
		}
		steps = append(steps, one...)
	}
	return steps
}

// planOne goes from slot to slot, up to now.
func (p *Planner) planOne(d *Due, now int64, full string, most int) (steps []Step) {
	rule, err := p.rule(d)
	if err != nil {
		return nil // another leader may be able to
	}
	now -= d.Definition.delay(d.ID)
	slot := d.Slot
	if !d.Planned {
		slot = d.taken.next(rule, d.Slot)
		steps = append(steps, skip(d.Number, d.Slot, slot, 0, ""))
	}

	if d.Refused != "" {
		most = 1 // the others wait behind it
	}
	passed := 0
	for slot <= now && len(steps) < most {
		next := d.taken.next(rule, slot)
		switch {
		case d.Definition.counts(now-slot, next <= now):
			if full != "" {
				return steps // it stays due
			}
			fire := command.Command{Op: command.Fire, Number: d.Number, From: uint64(slot), To: uint64(next)}
			steps = append(steps, Step{fire, d.Definition.Queue})
		default:
			if passed++; passed >= maxMissed { // for example, cluster time was set ahead by a year
				next = max(next, d.taken.next(rule, now-d.Definition.latest()-1))
			}
			if last := len(steps) - 1; last >= 0 && d.extends(&steps[last].Command, slot) {
				steps[last].Command.Count++
				steps[last].Command.To = uint64(next)
				break
			}
			steps = append(steps, skip(d.Number, slot, next, 1, cmp.Or(d.Refused, full, reasonLate)))
		}
		slot = next
	}
	return steps
}

// extends reports whether a missed slot is in one row with those that a command skips.
func (d *Due) extends(c *command.Command, slot int64) bool {
	return c.Count > 0 && d.taken.firstAfter(int64(c.From)) > slot
}

const reasonLate = "the cluster was down or had no leader"

func skip(number uint64, from, to int64, missed uint64, reason string) Step {
	return Step{Command: command.Command{
		Op: command.Skip, Number: number, From: uint64(from), To: uint64(to), Count: missed, Reason: reason,
	}}
}

// counts reports whether a slot that is late by so many milliseconds is still fired. superseded means that the next
// slot is due too.
func (d *Definition) counts(late int64, superseded bool) bool {
	switch {
	case late <= Grace.Milliseconds():
		return true
	case d.CatchUp == CatchUpLast && superseded:
		return false
	}
	return late <= d.latest()
}

// latest is how late a slot may be and still be fired, in milliseconds.
func (d *Definition) latest() int64 {
	if d.CatchUp == CatchUpNone {
		return Grace.Milliseconds()
	}
	return max(Grace, d.Window).Milliseconds()
}

func (p *Planner) rule(d *Due) (*slots.Rule, error) {
	if r := p.rules[d.Number]; r != nil {
		return r, nil
	}
	r, err := d.Definition.rule(d.ID)
	if err != nil {
		return nil, err
	}
	if p.rules == nil || len(p.rules) >= maxRules {
		p.rules = map[uint64]*slots.Rule{} // this also drops the rules of removed schedules
	}
	p.rules[d.Number] = r
	return r, nil
}

// maxRules is how many rules the Planner caches.
const maxRules = 50_000
