package cron_test

import (
	"fmt"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
)

func TestUpcoming(t *testing.T) {
	t.Parallel()
	w := newWorld(t) // just after noon
	w.define(map[string]cron.Definition{
		"daily":    {Cron: "30 15 * * *", Timezone: "Europe/Paris", Queue: "q"},
		"minutely": {Every: time.Minute, Queue: "q"},
		"nowhere":  {Every: time.Minute, Timezone: "America/Newtown", Queue: "q"},
		"once":     {At: "2026-05-01 12:05", Queue: "q"},
		"paused":   {Every: time.Hour, Queue: "q"},
		"secondly": {Every: time.Second, Queue: "q"},
	})
	for _, due := range w.state.Due(w.now, 10) {
		if due.ID == "paused" {
			w.apply(command.Command{Op: command.PauseSchedule, Number: due.Number})
		}
	}
	c := cron.NewClient(nil, w)
	if err := c.Survey(); err != nil {
		t.Fatal(err)
	}
	w.lead()
	w.pass(1, 10*time.Minute)

	all, err := c.Upcoming(cron.Window{From: start.Truncate(time.Hour), Step: time.Hour, Steps: 4})
	if err != nil || len(all) != 6 {
		t.Fatal(all, err)
	}
	for i, want := range []string{
		"{daily 1 false [false true false false]}",
		"{minutely 229 false [true true true true]}", // eleven are past
		"{nowhere 0 false [false false false false]}",
		"{once 0 false [false false false false]}",
		"{paused 0 false [false false false false]}",
		"{secondly 8334 true [true true true true]}", // its share, and the first of the last hour
	} {
		if got := fmt.Sprint(all[i]); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
