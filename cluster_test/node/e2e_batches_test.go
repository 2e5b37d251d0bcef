//go:build php

package node_test

import (
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2EBatches(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.first]\n[queue.second]\n[queue.narrow]\nconcurrency = 2\n"+
		"[queue.large]\nmax_payload_bytes = 10000000\n")
	extension := filepath.Join(filepath.Dir(pogod(t)), "pogo.so")
	php := s.plainPHP(t, extension, "cli/batches.php", "STATUS=http://"+s.Admin+"/status")
	if code, out, errs := ran(t, php); code != 0 || out != "ok" {
		t.Fatalf("%d %s%s", code, out, errs)
	}

	s.evals(t, `pogo_queue_push_many('first', ['a', 'b']);
		return count(json_decode(pogo_queue_reserve_many(['first'], 5, 60)));`, "2")
	harness.Eventually(t, "the end of the page has released its batch", func() bool {
		return s.Figures("first").Pending == 2
	})
}

// TestE2EExtensionOfAnotherVersionInBatches runs today's extension against a released node. The script keeps its
// connection and its job. TestE2EExtensionOfAnotherVersion has the async ack of a worker.
func TestE2EExtensionOfAnotherVersionInBatches(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, ""), "[queue.first]\n")
	s.Bin = filepath.Join(harness.Released(t, harness.SecondRelease), "pogod")
	s.serve(t)

	const want = "taken=[] settled=2 codes=null acked=1 warnings=2"
	php := s.plainPHP(t, filepath.Join(filepath.Dir(pogod(t)), "pogo.so"), "cli/batches-refused.php")
	if code, out, errs := ran(t, php); code != 0 || out != want {
		t.Errorf("%d %s%s, want %s", code, out, errs, want)
	}
}
