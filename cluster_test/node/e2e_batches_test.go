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
