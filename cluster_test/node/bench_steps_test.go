//go:build php

package node_test

import (
	"fmt"
	"slices"
	"testing"
)

// BenchmarkPHPSteps runs jobs of 1,000 steps, with a push after each step. It compares steps by their place in the
// job, ten at a time.
func BenchmarkPHPSteps(b *testing.B) {
	const steps, few = 1000, 10
	s := startBench(b, "[queue.steps]\n")
	b.Run(fmt.Sprint("steps=", steps), func(b *testing.B) {
		samples := map[string][]int{}
		before := s.status(b).Raft.AppliedIndex
		for range b.N {
			var took []int
			getJSON(b, fmt.Sprintf("http://%s/steps.php?n=%d", s.web, steps), &took)
			for name, end := range map[string]int{"first": few, "500th": 500, "1000th": steps} {
				samples[name] = append(samples[name], took[end-few:end]...)
			}
			samples["push"] = append(samples["push"], took[steps:]...)
		}

		entries := float64(s.status(b).Raft.AppliedIndex-before)/float64(b.N) - steps // without the pushes
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(entries/steps, "entries/step")
		for name, micros := range samples {
			slices.Sort(micros)
			b.ReportMetric(float64(micros[len(micros)/2]), "p50-us-"+name)
		}
	})
}
