package faults_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

// TestCrash kills the node at random moments under load, and requires that no job is
// lost, none invented, none repeated without a reason. POGOD_CRASH_ROUNDS and
// POGOD_SEED set the rounds and the seed.
func TestCrash(t *testing.T) {
	t.Parallel()
	tr := harness.Trial{Rounds: harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 5), Seed: harness.NewSeed(t)}
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.FastWay = true

	r, err := tr.Run(t, n)
	if err != nil {
		t.Error(err)
	}
	r.Require(t)
	r.RequireFastWay(t)
}
