//go:build php && dashboard

package node_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// A developer finds the line of the application that threw, and the step that took the time.
func TestBrowserFindsTheLineAndTheSlowStep(t *testing.T) {
	s := newDashboardSite(t, fmt.Sprintf("[queue]\nmax_attempts = 1\nvisibility_timeout = '1h'\n[queue.unserved]\n"+
		"[[worker]]\nname = 'shop'\nqueues = ['orders', 'images']\nscript = %q\nprocesses = 3\n",
		inApp(t, "../dashboard/timing.php")), developmentMode)
	s.serve(t)

	root := filepath.Join(t.TempDir(), "my shop", "releases", "12")
	if err := os.CopyFS(root, os.DirFS(inApp(t, "../dashboard/shop"))); err != nil {
		t.Fatal(err)
	}
	s.pushPlan(t, "orders", plan{"name": "ChargeCard"}, plan{"kind": "charge", "root": root, "card": script("card")})
	s.pushPlan(t, "orders", plan{"name": "ShipOrder"}, plan{"kind": "ship"})
	long := s.pushPlan(t, "orders", plan{}, plan{"kind": "import"})
	parent := s.pushPlan(t, "orders", plan{}, plan{"kind": "album"})
	waiting := s.pushPlan(t, "orders", plan{}, plan{"kind": "approve"})
	scheduled := s.pushPlan(t, "orders", plan{"delay": 3600}, plan{})
	backingOff := s.pushPlan(t, "orders", plan{"max_attempts": 2}, plan{"kind": "later"})

	s.awaitJobs(t, "orders", "failed", 1)
	s.awaitJobs(t, "orders", "delayed", 5)
	s.awaitJobs(t, "images", "completed", 11)
	harness.Eventually(t, "the import is in its last step", func() bool {
		return s.jobWithSteps(t, "orders", long).StepCount == 999
	})

	children := "/api/v1/queues/orders/jobs/" + parent + "/children?name=resize"
	_, unstarted := s.Ask(http.MethodGet, children+"&offset=500&limit=1", "")
	if !strings.Contains(unstarted, `"job_state":"ready"`) || strings.Contains(unstarted, "_at") {
		t.Errorf("a child that has not begun is listed as %s", unstarted)
	}

	args := []string{"--screenshots", *screenshots}
	for _, id := range []string{long, parent, waiting, scheduled, backingOff} {
		args = append(args, view("#/job?"+query("queue", "orders", "id", id))...)
	}
	inBrowser(t, "timing", s.dashboardURL(), args...)
}
