//go:build php && upgrade

package faults_test

import (
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

// TestRollingUpgradePHP is TestRollingUpgrade with PHP workers. Each node runs the host of its
// own version. It needs the machine for itself.
func TestRollingUpgradePHP(t *testing.T) {
	var records []string
	release := filepath.Join(harness.ReleasedWithPHP(t, previous.commit), "pogod")
	u := newUpgrade(t, release, harness.PHPBuild(t), func(n *harness.Node) { records = append(records, runPHP(n)) })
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
