package faults_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

// TestPowerCut cuts the power of the node's disk under load: a file system in a loop
// image is shut down without flushing its journal, so that what was not synced is gone,
// and is mounted again. POGOD_POWERCUT_ROUNDS and POGOD_SEED set the rounds and the seed.
func TestPowerCut(t *testing.T) {
	d := harness.NewDisk(t)
	n := harness.NewNode(t, harness.Build(t, ""), d.Data())
	tr := harness.Trial{
		Rounds: harness.EnvInt(t, "POGOD_POWERCUT_ROUNDS", 5), Seed: harness.NewSeed(t), Cut: d.CutUnder,
		Restore: d.Restore,
	}
	d.Users = n.Kill
	n.FastWay = true
	r, err := tr.Run(t, n)
	if err != nil {
		t.Error(err)
	}
	r.Require(t)
	r.RequireFastWay(t)
}
