//go:build php

package node_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EReloadOrder has reloads that are refused, hang, or need their new queue.
func TestE2EReloadOrder(t *testing.T) {
	t.Parallel()
	s := startSite(t, "#MORE\n")
	// starts returns a worker of the queue with its name, whose script begins with code.
	starts := func(name, code string) string {
		script := filepath.Join(s.Home, name+".php")
		harness.WriteFile(t, script, []byte("<?php "+code+" while (frankenphp_handle_request(function ($m) {"+
			" $j = json_decode($m, true); pogo_queue_fail($j['queue'], $j['id'], 'no'); })) {}"))
		return fmt.Sprintf("[[worker]]\nname = %q\nqueues = [%q]\nscript = %q\nprocesses = 1\n", name, name, script)
	}
	fails := func(queue string, n int) {
		t.Helper()
		harness.Eventually(t, "the jobs of "+queue+" have failed", func() bool {
			return len(s.failedList(t, queue)) == n
		})
	}

	// A script uses its new queue while it starts.
	pushes := `foreach ([1, 2, 3] as $i) { if (json_decode(pogo_queue_push('fresh', 'x'))->code != 1) exit(3); }`
	fresh := starts("fresh", `if (!file_exists(__FILE__ . '.ran')) { touch(__FILE__ . '.ran'); `+pushes+" }")
	if out, err := s.reconfigure(t, "#MORE\n", fresh+"#MORE\n"); err != nil {
		t.Fatal(err, out)
	}
	fails("fresh", 3)

	// A refused reload trims no job, and creates no queue that nobody has used.
	broken := "[queue.fresh]\nmax_failed = 1\n" + starts("broken", "exit(3);")
	if out, err := s.reconfigure(t, "#MORE\n", broken); err == nil || !strings.Contains(out, "worker/broken") {
		t.Error(err, out)
	}
	if out, err := s.cli(t, "queue", "push", "broken", "x"); err == nil {
		t.Error("the queue of a refused reload takes a push:", out)
	}

	// Nor does one that hangs. The next signal replaces it, and a shutdown ends it.
	hung := filepath.Join(s.Home, "hung")
	hanging := "[queue.fresh]\nmax_failed = 1\n" + starts("hanging", fmt.Sprintf("touch(%q); sleep(600);", hung))
	hangUp := func(from, to string) {
		t.Helper()
		s.rewrite(t, from, to)
		if err := s.Cmd.Process.Signal(syscall.SIGHUP); err != nil {
			t.Fatal(err)
		}
	}
	hangs := func() bool { return os.Remove(hung) == nil }
	hangUp(broken, hanging)
	harness.Eventually(t, "the new host hangs", hangs)
	s.push(t, "fresh", "x")
	fails("fresh", 4)
	hangUp(hanging, "[queue.back]\n")
	s.Logged(t, "the configuration was not reloaded", "a later reload replaced it")
	s.Logged(t, "the configuration was reloaded", "[queue.back]")
	fails("fresh", 4)

	hangUp("[queue.back]\n", hanging)
	harness.Eventually(t, "the new host hangs again", hangs)
	s.Stop()
}
