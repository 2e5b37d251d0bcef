//go:build php

package faults_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

// TestRollingUpgradePHP is TestRollingUpgrade with PHP workers. Each node runs the host of its
// own version.
func TestRollingUpgradePHP(t *testing.T) {
	t.Parallel()
	fromEachRelease(t, harness.OneOf(t, oldReleases), testRollingUpgradePHP)
}

func testRollingUpgradePHP(t *testing.T, from oldRelease) {
	var records []string
	u := newUpgrade(t, from, phpBin(t), func(n *harness.Node) { records = append(records, runPHP(n)) })
	u.startLoads(harness.LoadSpec{Consumers: 60, PHP: 50, Plain: true})
	u.roll()

	handled := 0
	u.judge(func(h *harness.History) (err error) {
		handled, err = readPHP(h, records...)
		return err
	})
	if t.Logf("deliveries to PHP: %d", handled); handled == 0 {
		t.Error("PHP has handled nothing")
	}
}
