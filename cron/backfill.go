package cron

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/cron/slots"
	"pogod/internal/command"
)

// A schedule remembers the slots that it missed last, so that each of them can get a job later, and only one.

// MaxBackfill is how many slots a back-fill may have.
const MaxBackfill = 1000

// ErrRange is returned for a back-fill of too many slots.
var ErrRange = fmt.Errorf("a back-fill has at most %d slots: ask for a part of the range", MaxBackfill)

// errFilled is returned for a missed slot that has got its job meanwhile.
var errFilled = errors.New("the slot is not missed any more")

// gap is a row of missed slots that have no job yet, in unix milliseconds. Below the rule GapsKept it is zero.
type gap struct {
	from  int64 // the first of them
	until int64 // after the last; no later than the slot that follows it
}

func (g gap) has(slot int64) bool { return g.from <= slot && slot < g.until }

func (g gap) isFilled() bool { return g.until != 0 && g.from >= g.until }

// followedBy returns the gap after more slots were missed. One outage may take many commands.
func (g gap) followedBy(next gap) gap {
	if g.until == next.from {
		return gap{g.from, next.until}
	}
	return next
}

// upTo returns the gap without the slots after a time.
func (g gap) upTo(millis int64) gap { return gap{min(g.from, millis+1), min(g.until, millis+1)} }

// fill pushes the job of a missed slot, unless it has one by now. Missed slots before it are given up.
func (x *schedule) fill(env *Env, slot, next int64) (command.Result, error) {
	if !x.gap.has(slot) || next <= slot {
		return command.Result{Code: command.Failure}, nil
	}

	r, err := x.push(env, slot)
	if r.Code == command.Accepted && !r.Duplicate {
		x.gap.from = min(next, x.gap.until)
	}
	return r, err
}

// Missed returns the first slots that were missed last and have no job yet, at most MaxBackfill, in the schedule's time
// zone. It fails with ErrUnknown.
func (c *Client) Missed(ctx context.Context, name string) (list []time.Time, more bool, err error) {
	x, rule, err := c.findWithRule(ctx, name)
	if err != nil || !x.gap.has(x.gap.from) {
		return nil, false, err
	}

	all, more := slotsBetween(rule, x.gap.from, x.gap.until-1)
	for _, slot := range all {
		list = append(list, time.UnixMilli(slot).In(rule.Zone()))
	}
	return list, more, nil
}

// Backfill is Run for each slot from one time to another, both included, whether it was fired or not. It
// fails with ErrRange, or as Run does. In that case the error names the slot to continue from.
func (c *Client) Backfill(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	runs, err := c.planBackfill(ctx, name, from, to)
	if err != nil {
		return nil, err
	}
	return c.runEach(ctx, name, runs)
}

// BackfillMissed is Backfill for those of the slots that Missed returns. Repeating it pushes no job twice.
func (c *Client) BackfillMissed(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	runs, err := c.planBackfill(ctx, name, from, to)
	if err != nil {
		return nil, err
	}
	return c.runEach(ctx, name, slices.DeleteFunc(runs, func(run command.Command) bool { return !fills(&run) }))
}

// fills reports whether a command is for a missed slot.
func fills(c *command.Command) bool { return c.Op == command.RunSchedule && c.To != 0 }

// planBackfill returns a command for each slot.
func (c *Client) planBackfill(
	ctx context.Context, name string, from, to time.Time,
) (runs []command.Command, err error) {
	x, rule, err := c.findWithRule(ctx, name)
	if err != nil {
		return nil, err
	}
	all, more := slotsBetween(rule, from.UnixMilli(), to.UnixMilli())
	if more {
		return nil, ErrRange
	}

	for _, slot := range all {
		run := command.Command{Op: command.RunSchedule, From: uint64(slot)}
		if x.gap.has(slot) {
			run.To = uint64(after(rule, slot))
		}
		runs = append(runs, run)
	}
	return runs, nil
}

func (c *Client) runEach(ctx context.Context, name string, runs []command.Command) (jobs []command.JobID, err error) {
	for _, run := range runs {
		job, err := c.operate(ctx, name, run)
		if errors.Is(err, errFilled) {
			continue
		}
		if err != nil {
			at := moment(int64(run.From)).Format(time.RFC3339)
			return jobs, fmt.Errorf("after %d jobs, at the slot %s: %w", len(jobs), at, err)
		}
		jobs = append(jobs, job)
	}
	return jobs, nil
}

func (c *Client) findWithRule(ctx context.Context, name string) (x schedule, rule *slots.Rule, err error) {
	x, err = c.find(ctx, name)
	if err != nil {
		return x, nil, err
	}
	rule, err = x.def.rule(x.id)
	return x, rule, err
}

// slotsBetween returns the first slots from one time to another, both included, at most MaxBackfill.
func slotsBetween(rule *slots.Rule, from, to int64) (all []int64, more bool) {
	for slot := after(rule, max(from-1, 0)); slot <= to; slot = after(rule, slot) {
		if len(all) == MaxBackfill {
			return all, true
		}
		all = append(all, slot)
	}
	return all, false
}
