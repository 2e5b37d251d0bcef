//go:build php

package node_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2ESteps(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.orders]\n[queue.mail]\n[queue.default]\n[queue.small]\nmax_messages = 1\n"+
		"[queue.last]\n[queue.receipts]\n[queue.package]\nmax_attempts = 1\nbackoff = []\n"+
		worker(t, "package", "steps.php", 1))

	t.Run("the functions", func(t *testing.T) {
		extension := filepath.Join(filepath.Dir(pogod(t)), "pogo.so")
		if code, out, errs := ran(t, s.plainPHP(t, extension, "cli/steps.php")); code != 0 || out != "ok" {
			t.Errorf("%d %s%s", code, out, errs)
		}
	})

	t.Run("a fatal error ends every collection", func(t *testing.T) {
		extension := filepath.Join(filepath.Dir(pogod(t)), "pogo.so")
		_, out, errs := ran(t, s.plainPHP(t, extension, "cli/collect-fatal.php"))
		if !strings.HasSuffix(out, "pushed pushed") {
			t.Errorf("%s%s", out, errs)
		}
	})

	t.Run("a crash within a step", func(t *testing.T) {
		job := s.push(t, "package", "crash")
		harness.Eventually(t, "the job waits for its signal", func() bool {
			list := s.call(t, "pogo_queue_list", "package", "delayed").text(t)
			return strings.Contains(list, `"awaits":{"kind":"signal","name":"delivered"}`)
		})
		s.call(t, "pogo_queue_signal", "package", job, "delivered", `{"by":"post"}`)
		s.await(t, "package", job, `delivered {"by":"post"}`, 1)
		harness.Eventually(t, "the job is acked", func() bool { return s.queue(t, "package").Acked == 1 })

		for what, want := range map[string]int{"charge": 1, "receipt": 2, "harm": 0} {
			if got := len(s.notes(t, "package", job, what)); got != want {
				t.Errorf("%s ran %d times, want %d", what, got, want)
			}
		}
		if got := s.queue(t, "receipts").Enqueued; got != 1 {
			t.Errorf("%d receipts were pushed", got)
		}
		if log := s.log(t); regexp.MustCompile(`without settling|stops at`).MatchString(log) {
			t.Error(log)
		}
	})

	t.Run("the limit", func(t *testing.T) {
		before := s.applied(t)
		job := s.push(t, "package", "endless")
		harness.Eventually(t, "the job fails", func() bool { return s.queue(t, "package").Failed == 1 })
		want := `step "step 1001": a job keeps at most`
		if got := s.failedList(t, "package")[0].Reason; !strings.Contains(got, want) {
			t.Error(got)
		}
		if entries := s.applied(t) - before; entries > 1200 { // the node has some entries of its own
			t.Errorf("1,000 steps took %d entries", entries)
		}
		if len(s.notes(t, "package", job, "one too many")) > 0 {
			t.Error("a step ran that could not be kept")
		}
	})
}
