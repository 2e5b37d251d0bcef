//go:build !race

package raftfsm_test

import (
	"testing"

	"pogod/internal/command"
)

// Small jobs alternate with jobs that have a large payload and a large step. Each entry changes only the small ones.
// Not parallel: it counts what the whole process writes.
func TestAnEntryDoesNotRewriteTheNeighboursOfItsJobs(t *testing.T) {
	const jobs, large = 60, 300_000
	sleep := command.Command{Op: command.Sleep, Step: "z", Delay: 1000}
	fail := command.Command{Op: command.Fail}
	for name, c := range map[string]struct {
		before, change command.Command // for all jobs; for the small ones
	}{
		"a step":             {change: command.Command{Op: command.KeepStep, Step: "z"}},
		"a touch":            {change: command.Command{Op: command.Touch, Delay: 7_200_000}},
		"an ack":             {change: command.Command{Op: command.Ack}},
		"a sleep":            {change: sleep},
		"a signal":           {sleep, command.Command{Op: command.Signal, Step: "go", Payload: []byte("1")}},
		"a delete":           {sleep, command.Command{Op: command.Delete}},
		"a retry":            {fail, command.Command{Op: command.RetryFailed}},
		"the end of a sleep": {change: command.Command{Op: command.Tick}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newRunningJobs(t, command.MaxLevel(), jobs, func(i int) int { return i % 2 * large })
			for i := 1; i < jobs; i += 2 {
				w.keepSteps(i, 1, large)
			}
			if c.before.Op != 0 {
				w.entry(w.onEach(1, c.before)...)
			}

			entry := w.onEach(2, c.change)
			if c.change.Op == command.Tick {
				w.entry(w.onEach(2, sleep)...)
				w.time += 2000
				entry = []command.Command{c.change}
			}
			if written := w.writtenBy(entry...); written >= large {
				t.Errorf("%d bytes were written", written)
			}
			if c.change.Op == command.Tick && w.pending() != jobs/2 {
				t.Errorf("%d jobs have woken", w.pending())
			}
		})
	}
}
