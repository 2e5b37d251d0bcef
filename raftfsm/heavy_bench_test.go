package raftfsm_test

import (
	"fmt"
	"testing"
	"time"

	"pogod/internal/command"
)

// BenchmarkHeavyEntry applies and commits one entry that settles 256 jobs with the most steps. Setting it up takes
// seconds, so use -benchtime 1x.
func BenchmarkHeavyEntry(b *testing.B) {
	giveBack := command.Command{Op: command.Release, Cause: command.Unstarted}
	for _, c := range []struct {
		name          string
		steps, result int
		deleted       bool
		settle        command.Command
	}{
		{"give-back/steps=1000", 1000, 10, false, giveBack},
		{"give-back-deleted/steps=1000", 1000, 10, true, giveBack},
		{"end-session/steps=1000", 1000, 10, false, command.Command{Op: command.EndSession}},
		{"sleep/step_bytes=1000000", 1, 1_000_000, false, command.Command{Op: command.Sleep, Step: "z", Delay: 1000}},
	} {
		for _, level := range []uint64{3, 4} {
			b.Run(fmt.Sprintf("op=%s/level=%d", c.name, level), func(b *testing.B) {
				var spent time.Duration
				var written int
				for range b.N {
					w := newRunningJobs(b, level, 256, func(int) int { return 1 })
					for i := range w.held {
						w.keepSteps(i, c.steps, c.result)
						if c.deleted {
							w.leader(w.on(i, command.Command{Op: command.Delete}))
						}
					}

					entry := []command.Command{{Op: command.EndSession, Session: w.session}}
					if c.settle.Op != command.EndSession {
						entry = w.onEach(1, c.settle)
					}
					w.commit()
					began := time.Now()
					written += w.writtenBy(entry...)
					spent += time.Since(began)
				}
				b.ReportMetric(float64(spent.Nanoseconds())/float64(b.N), "ns/op")
				b.ReportMetric(float64(written)/float64(b.N)/(1<<20), "MiB/op")
			})
		}
	}
}
