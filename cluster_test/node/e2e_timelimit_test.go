//go:build php

package node_test

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// PHP's own time limit is a time-out, too.
func TestE2EChildrenEndAtTheTimeLimitOfPHP(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nmax_attempts = 1\n"+worker(t, "q", "plan.php", 1))
	job := s.push(t, "q", always(
		step{"call", "exec", "setsid sleep 600 >/dev/null 2>&1 & echo $!"},
		step{"call", "set_time_limit", 1},
		step{"spin"},
	))
	child, err := strconv.Atoi(strings.Trim(s.await(t, "q", job, "call", 1).code(), `"`))
	if err != nil {
		t.Fatal(err)
	}
	process, _ := os.FindProcess(child) // it never fails here
	t.Cleanup(func() { _ = process.Kill() })

	s.Logged(t, "a job has failed", job, "Maximum execution time")
	harness.Eventually(t, "its child ends", func() bool { return !runs(child) })
}
