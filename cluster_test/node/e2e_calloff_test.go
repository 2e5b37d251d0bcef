//go:build php

package node_test

import (
	"bufio"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// A script that stops waiting for the node keeps its jobs, its tied locks and its tasks.
func TestE2EInterruptedCallsTakeNothingAway(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.own]\n[queue.empty]\n[queue.slow]\nmax_attempts = 1\nvisibility_timeout = \"1s\"\n"+
		worker(t, "own", "plan.php", 0)+worker(t, "slow", "times-out-in-call.php", 2)+
		pool(t, "default", 1, cancels)+pool(t, "nobody", 0, `max_wait = "1h"`))
	s.push(t, "slow", "commits")
	s.push(t, "slow", "reserves")

	t.Run("a signal handler throws", func(t *testing.T) {
		php := s.plainPHP(t, filepath.Join(filepath.Dir(s.Bin), "pogo.so"), "cli/interrupted.php", "POGO_WORKER=own")
		out, err := php.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		startPHP(t, php)
		lines := bufio.NewScanner(out)
		lines.Scan() // it has a handler

		printed := make(chan string, 1)
		go func() { // ended by a line, or by the script's end
			lines.Scan()
			printed <- lines.Text()
		}()
		harness.Eventually(t, "the script has ended", func() bool {
			_ = php.Process.Signal(syscall.SIGUSR1) // it may have ended
			return len(printed) > 0
		})
		if got, want := <-printed, "held held held Message 1 1"; got != want {
			t.Errorf("it printed %q, want %q", got, want)
		}
	})

	t.Run("the job times out", func(t *testing.T) {
		harness.Eventually(t, "the jobs have failed", func() bool { return s.queue(t, "slow").Failed == 2 })
		for _, f := range s.failedList(t, "slow") {
			if f.Reason != "within the attempt" {
				t.Errorf("%+v", f)
			}
		}
	})
}

func TestE2EWaitingCallHidesNoLackOfMemory(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.empty]\n")
	out, err := s.plainPHP(t, filepath.Join(filepath.Dir(s.Bin), "pogo.so"), "cli/exhausted.php").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "Allowed memory size") || strings.Contains(string(out), "gone on") {
		t.Errorf("%v: %s", err, out)
	}
}
