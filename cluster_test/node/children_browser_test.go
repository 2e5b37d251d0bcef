//go:build php && dashboard

package node_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// An operator goes from a parent to its children and back, retries the failed ones in both ways, and cancels the rest.
func TestBrowserShowsChildren(t *testing.T) {
	s := newDashboardSite(t, fmt.Sprintf("[queue.films]\n[queue.images]\nmax_completed = 18\n"+
		"[[worker]]\nname = 'shop'\nqueues = ['albums', 'images']\nscript = %q\nprocesses = 1\n",
		inApp(t, "../dashboard/children.php")), developmentMode)
	s.serve(t)

	s.pushPlan(t, "albums", plan{}, plan{"text": script("child"), "waits": true})
	s.awaitJobs(t, "images", "failed", 2)
	failed := s.pushPlan(t, "albums", plan{}, plan{"text": script("child")})
	s.awaitJobs(t, "albums", "failed", 1)

	inBrowser(t, "children", s.dashboardURL(),
		"--view", "#/job?"+query("queue", "albums", "id", failed), "--screenshots", *screenshots)

	s.awaitJobs(t, "albums", "completed", 1)
	harness.Eventually(t, "the open child is cancelled", func() bool {
		_, body := s.Ask(http.MethodGet, "/api/v1/queues/films/jobs", "")
		return strings.Contains(body, `"jobs":[]`)
	})
}
