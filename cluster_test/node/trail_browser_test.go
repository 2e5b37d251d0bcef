//go:build php && dashboard

package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// An id from a ticket leads through two retries to a stopped job, which the browser runs again.
func TestBrowserFollowsATrail(t *testing.T) {
	s := newDashboardSite(t, "[queue]\nvisibility_timeout = \"1h\"\n"+shopQueues(t), developmentMode)
	s.serve(t)
	reason, corrected := script("reason"), filepath.Join(t.TempDir(), "payload")
	if err := os.WriteFile(corrected, []byte(asJSON(t, plan{"run_on": true})), 0o600); err != nil {
		t.Fatal(err)
	}

	// Its own line stands beyond what an attempt keeps of it.
	thrown := "Exception: " + reason + " in /app/vendor/a.php:1\nStack trace:\n" +
		strings.Repeat("#0 /app/vendor/b.php(2): f()\n", 50) + "#1 /app/<b>Job.php(7): f()\n#2 g()"
	first := s.pushPlan(t, "mail", plan{}, plan{"fail": thrown})
	s.awaitJobs(t, "mail", "failed", 1)
	second := strings.TrimSpace(s.Done("retry", "mail", first))
	s.awaitJobs(t, "mail", "failed", 1)
	third := strings.TrimSpace(s.Done("retry", "mail", second, "--payload-file", corrected))
	s.awaitJobs(t, "mail", "reserved", 1)
	s.Done("delete", "mail", third)
	s.awaitJobs(t, "mail", "completed", 1)
	s.Done("pause", "mail")

	args := view("#/job?"+query("queue", "mail", "id", second), "This is its newest job", "Stopped", first, reason,
		"In your code /app/<b>Job.php:7")
	if *screenshots != "" {
		args = append(args, "--view", "#/jobs?"+query("q", first), "--all", "--screenshots", *screenshots)
	}
	inBrowser(t, "views", s.dashboardURL(), args...)

	inBrowser(t, "trail", s.dashboardURL(), "--job", first)
	s.awaitJobs(t, "mail", "ready", 1)
}
