package cron_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
)

// operator gives a client the state of a world.
type operator struct{ *world }

func (o operator) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	return o.apply(*c), nil
}

func (operator) LastIndex() uint64                         { return 0 }
func (operator) WaitApplied(context.Context, uint64) error { return nil }

func (o operator) Schedules(f func(*cron.State, int64)) error {
	f(o.state, o.now)
	return nil
}

// fillAll back-fills what the schedule a has missed, and returns the minutes of those slots.
func (o operator) fillAll() string {
	o.t.Helper()
	client := cron.NewClient(o, o)
	missed, _, err := client.Missed(o.t.Context(), "a")
	if err != nil {
		o.t.Fatal(err)
	}

	var minutes []int
	for _, slot := range missed {
		minutes = append(minutes, slot.Minute())
	}
	jobs, err := client.BackfillMissed(o.t.Context(), "a", start, time.UnixMilli(o.now))
	if err != nil || len(jobs) != len(missed) || o.pushed != len(o.jobs) || !o.state.All()[0].Backfilled {
		o.t.Errorf("%d jobs for %v, %v; in all %d for %d slots", len(jobs), minutes, err, o.pushed, len(o.jobs))
	}
	return fmt.Sprint(minutes)
}

func everyMinute(t *testing.T) operator {
	w := newWorld(t)
	w.define(map[string]cron.Definition{
		"a": {Every: time.Minute, Queue: "q", Payload: cron.Slot, CatchUp: cron.CatchUpLast},
	})
	w.lead()
	return operator{w}
}

// The slots 5 to 7 are fired while time is ahead. It is set back, and then an outage passes over them.
func TestASlotThatWasFiredAheadIsNotMissed(t *testing.T) {
	t.Parallel()
	for outage, want := range map[time.Duration]string{8: "[1 2 3 4]", 10: "[8 9]"} {
		o := everyMinute(t)
		o.pass(1, 5*time.Minute)
		o.pass(2, time.Minute)
		o.now = start.UnixMilli()
		o.state.SetBack(o.env())
		o.lead()

		o.pass(1, outage*time.Minute)
		if got := o.fillAll(); got != want {
			t.Errorf("after %d minutes, %s were missed, want %s", int(outage), got, want)
		}
	}
}

func TestMissedSlotsStayUnlessTimeIsSetBackBeforeThem(t *testing.T) {
	t.Parallel()
	for back, want := range map[time.Duration]string{10 * time.Second: "[1 2 3 4]", 2 * time.Minute: "[1 2]"} {
		o := everyMinute(t)
		o.pass(1, 4*time.Minute+30*time.Second)
		o.now -= back.Milliseconds()
		o.state.SetBack(o.env())

		if got := o.fillAll(); got != want {
			t.Errorf("%s back, %s were missed, want %s", back, got, want)
		}
		if o.pass(5*60, time.Second); o.pushed != len(o.jobs) {
			t.Errorf("%s back: %d jobs for %d slots", back, o.pushed, len(o.jobs))
		}
	}
}
