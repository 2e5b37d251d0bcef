//go:build php && upgrade

package node_test

import (
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EExtensionOfAnotherVersionInBatches runs today's extension against a released node. The script keeps its
// connection and its job. TestE2EExtensionOfAnotherVersion has the async ack of a worker.
func TestE2EExtensionOfAnotherVersionInBatches(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, ""), "[queue.first]\n")
	s.Bin = filepath.Join(harness.ReleasedWithPHP(t, harness.SecondRelease), "pogod")
	s.serve(t)

	const want = "taken=[] settled=2 codes=null acked=1 warnings=2"
	php := s.plainPHP(t, filepath.Join(filepath.Dir(pogod(t)), "pogo.so"), "cli/batches-refused.php")
	if code, out, errs := ran(t, php); code != 0 || out != want {
		t.Errorf("%d %s%s, want %s", code, out, errs, want)
	}
}
