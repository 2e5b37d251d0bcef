package raftfsm_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
)

// direct applies what a client proposes at once. before, if set, runs once before the next command.
type direct struct {
	*runner
	before func()
}

func (d *direct) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	if before := d.before; before != nil {
		d.before = nil
		before()
	}
	return d.leader(*c), nil
}

func (*direct) LastIndex() uint64 { return 0 }

func (d *direct) client() *cron.Client { return cron.NewClient(d, d.fsm) }

// missed returns the minutes of the slots that wait for a back-fill.
func (d *direct) missed() (minutes string) {
	all, _, err := d.client().Missed(d.t.Context(), "a")
	if err != nil || d.status().Unfilled.IsZero() != (len(all) == 0) {
		d.t.Fatalf("%v, %v, %+v", all, err, d.status())
	}
	for _, slot := range all {
		minutes += fmt.Sprint(slot.Minute())
	}
	return minutes
}

func (d *direct) fill(from, to int64) int {
	jobs, err := d.client().BackfillMissed(d.t.Context(), "a", time.Unix(from*60, 0), time.Unix(to*60, 0))
	if err != nil {
		d.t.Fatal(err)
	}
	return len(jobs)
}

// afterOutage has fired the slot 5, and missed those before it.
func afterOutage(t *testing.T, level uint64) *direct {
	return afterOutageOf(t, level, cron.CatchUpLast)
}

func afterOutageOf(t *testing.T, level uint64, catchUp cron.CatchUp) *direct {
	r := newRunnerAt(t, level, cron.Definition{Overlap: cron.OverlapAllow, CatchUp: catchUp})
	for _, s := range new(cron.Planner).Plan(r.fsm.DueSlots(5*60_000, 1), 5*60_000, "the disk is full") {
		r.at(5*60_000, s.Command)
	}
	r.minute(5)
	return &direct{runner: r}
}

func TestAMissedSlotGetsOneJob(t *testing.T) {
	t.Parallel()
	d := afterOutage(t, command.MaxLevel())
	if got := d.missed(); got != "1234" {
		t.Fatalf("missed %s", got)
	}

	if n := d.fill(1, 1); n != 1 || d.missed() != "234" {
		t.Errorf("%d jobs, and %s are left", n, d.missed())
	}
	d.before = func() { d.fill(2, 2) } // another operator is quicker
	if n := d.fill(0, 5); n != 2 || d.missed() != "" || !d.status().Backfilled {
		t.Errorf("%d jobs, and %s are left", n, d.missed())
	}

	if running := d.minute(5); running != "51234" || d.fill(0, 5) != 0 {
		t.Errorf("%s run", running)
	}
}

func TestABackfillOfARangeFillsItsMissedSlots(t *testing.T) {
	t.Parallel()
	d := afterOutage(t, command.MaxLevel())
	jobs, err := d.client().Backfill(t.Context(), "a", time.Unix(120, 0), time.Unix(300, 0))
	if len(jobs) != 4 || err != nil || d.missed() != "" {
		t.Errorf("%v, %v, and %s are left", jobs, err, d.missed())
	}
}

func TestMissedSlotsAreForgottenWithTheirTimes(t *testing.T) {
	t.Parallel()
	d := afterOutage(t, command.MaxLevel())
	hourly := d.status().Definition
	hourly.Every = time.Hour
	d.define(map[string]string{"a": hourly.Encode()})
	if got := d.missed(); got != "" {
		t.Errorf("missed %s", got)
	}
}

func TestMissedSlotsAreNotKeptBelowLevel3(t *testing.T) {
	t.Parallel()
	if d := afterOutage(t, 2); d.missed() != "" || d.fill(0, 5) != 0 || d.status().Missed != 4 {
		t.Errorf("%+v", d.status())
	}
}

// Laravel's scheduler reads the clock, so a back-fill would run the tasks of the present minute again.
func TestNoBackfillIsOfferedWithoutCatchingUp(t *testing.T) {
	t.Parallel()
	d := afterOutageOf(t, command.MaxLevel(), cron.CatchUpNone)
	if d.missed() != "" || d.fill(0, 5) != 0 || d.status().Missed != 4 {
		t.Errorf("%+v", d.status())
	}
}
