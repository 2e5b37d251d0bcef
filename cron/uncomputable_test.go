package cron_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"pogod/cron"
)

func (w *world) WaitApplied(context.Context, uint64) error { return nil }

func (w *world) Schedules(f func(*cron.State, int64)) error {
	f(w.state, w.now)
	return nil
}

func TestAnUnknownZoneIsReportedAndNotPlanned(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := cron.NewClient(nil, w)
	survey := func(want ...cron.Uncomputable) {
		t.Helper()
		if err := c.Survey(); err != nil || !slices.Equal(c.Uncomputable(), want) {
			t.Fatalf("found %v, %v; want %v", c.Uncomputable(), err, want)
		}
	}
	d := cron.Definition{Every: time.Minute, Timezone: "America/Newtown", Queue: "q"}
	w.define(map[string]cron.Definition{"a": d, "b": {Every: time.Minute, Queue: "q"}})
	if steps := w.planner.Plan(w.state.Due(w.now, 2), w.now, ""); len(steps) != 1 {
		t.Fatalf("%+v", steps)
	}

	const why = `this node does not know the time zone "America/Newtown"`
	survey(cron.Uncomputable{Name: "a", Why: why})
	w.pass(2, time.Minute)
	if a, b := w.status("a"), w.status("b"); a.Uncomputable != why || a.Fired+a.Missed > 0 || b.Fired != 2 {
		t.Errorf("%+v\n%+v", a, b)
	}

	d.Timezone = "America/New_York"
	w.define(map[string]cron.Definition{"a": d})
	w.lead()
	if a := w.status("a"); a.Uncomputable != "" || a.Fired == 0 {
		t.Errorf("with another zone: %+v", a)
	}
	survey()
}

// Only Resurvey parses a schedule again. Its slots are then caught up as after an outage.
func TestAScheduleGoesOnWhenItCanBeComputed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := cron.NewClient(nil, w)
	w.define(map[string]cron.Definition{
		"a": {Every: time.Minute, Queue: "q", CatchUp: cron.CatchUpAll, Window: time.Hour},
	})
	w.state.Note(cron.Findings{w.state.Due(w.now, 1)[0].Number: "its zone is not installed yet"})
	if err := c.Survey(); err != nil || len(c.Uncomputable()) != 1 {
		t.Fatal(c.Uncomputable(), err)
	}
	if w.pass(3, time.Minute); w.pushed > 0 {
		t.Fatal("it was not set aside")
	}

	if err := c.Resurvey(); err != nil || len(c.Uncomputable()) > 0 {
		t.Fatal(c.Uncomputable(), err)
	}
	if w.lead(); w.pushed != 3 {
		t.Errorf("%d jobs for 3 slots", w.pushed)
	}
}
