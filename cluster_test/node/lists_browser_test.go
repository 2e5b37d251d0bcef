//go:build php && dashboard

package node_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// What ran just now and for how long, which queue is behind, and how do I retry these three jobs?
func TestBrowserListsAndSelectsJobs(t *testing.T) {
	s := newDashboardSite(t, "[queue.payments]\nfailed_to = 'failures'\n[queue.mail]\nbackoff = ['1h']\n"+
		"[queue.archive]\n[queue.exports]\n[queue.bulk]\n"+dashboardWorker(t, "shop", "payments", "mail"),
		developmentMode)
	s.serve(t)
	running := func(code string) plan {
		file := filepath.Join(t.TempDir(), "job.php")
		if err := os.WriteFile(file, []byte("<?php "+code), 0o600); err != nil {
			t.Fatal(err)
		}
		return plan{"include": file}
	}

	// The paused queue has the oldest job, and others will have more jobs than exports.
	s.Insist("queue", "pause", "archive")
	for _, queue := range []string{"archive", "exports"} {
		s.pushPlan(t, queue, plan{"name": `App\Jobs\Export`}, plan{})
	}

	s.pushPlan(t, "mail", plan{"name": `App\Jobs\Remind`, "delay": 3600}, plan{})
	s.pushPlan(t, "mail", plan{"name": `App\Jobs\Deliver`}, plan{"throw": "The mail server is away"})
	s.pushPlan(t, "mail", plan{"name": `App\Jobs\FollowUp`},
		running(`pogo_queue_sleep($job['queue'], $job['id'], 'a day', 86400);`))
	waits := s.pushPlan(t, "mail", plan{"name": `App\Jobs\Approve`},
		running(`pogo_queue_wait_for($job['queue'], $job['id'], 'approved', 86400);`))
	s.awaitJobs(t, "mail", "delayed", 4)

	var failed []string
	for i := range 10 {
		failed = append(failed, s.pushPlan(t, "payments", plan{"name": `App\Jobs\ChargeCard`},
			plan{"order": 4711 + i, "fail": "The card was declined"}))
		s.awaitJobs(t, "payments", "failed", i+1)
	}
	s.Insist("queue", "pause", "payments") // or they would fail again
	for range 3 {
		s.pushPlan(t, "bulk", plan{"name": `App\Jobs\Export`}, plan{})
	}

	s.pushPlan(t, "mail", plan{"name": `App\Jobs\RenderInvoice`},
		running(`usleep(300_000); pogo_queue_ack($job['queue'], $job['id']);`))
	s.awaitJobs(t, "mail", "completed", 1)

	inBrowser(t, "lists", s.dashboardURL(), "--view", "#/", "--screenshots", *screenshots)

	if got := s.firstIDs(t, "payments", "ready"); !slices.Equal(got, slices.Sorted(slices.Values(failed[2:]))) {
		t.Errorf("retried %q of %q", got, failed)
	}
	if got := s.firstIDs(t, "payments", "failed"); len(got) > 0 {
		t.Errorf("%q were not deleted", got)
	}
	if got := s.firstIDs(t, "failures", "ready"); len(got) != len(failed) {
		t.Errorf("%d dead letters are left of %d", len(got), len(failed))
	}
	if got := s.firstIDs(t, "mail", "delayed"); !slices.Equal(got, []string{waits}) {
		t.Errorf("%q are delayed, want only the job that waits for a signal", got)
	}
}
