//go:build php && dashboard

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

// An operator reads the steps of jobs, signals them, ends a wait and a sleep, and retries in both ways.
func TestBrowserFollowsSteps(t *testing.T) {
	s := newDashboardSite(t, fmt.Sprintf("[queue]\nmax_attempts = 1\nvisibility_timeout = '1h'\n[queue.receipts]\n"+
		"[[worker]]\nname = 'shop'\nqueues = ['orders', 'failing']\nscript = %q\nprocesses = 2\n",
		inApp(t, "../dashboard/steps.php")), developmentMode)
	s.serve(t)

	name := script("step") + " " // a form would drop the space
	long := s.pushPlan(t, "orders", plan{}, plan{"name": name, "more": 996})
	short := s.pushPlan(t, "orders", plan{}, plan{"name": name})
	failing := plan{"name": name, "fail": "No label"}
	resumed := s.pushPlan(t, "failing", plan{}, failing)
	restarted := s.pushPlan(t, "failing", plan{}, failing)
	inBulk := s.pushPlan(t, "failing", plan{}, failing)
	s.awaitJobs(t, "orders", "delayed", 2)
	s.awaitJobs(t, "failing", "failed", 3)
	s.Done("pause", "failing")

	args := slices.Concat(
		view("#/job?"+query("queue", "orders", "id", long), name, "without a time-out", "and 2 more", "page 996"),
		view("#/jobs?state=delayed", "Waits for the signal "+name, "no time-out"),
	)
	if *screenshots != "" {
		args = append(args, "--all", "--screenshots", *screenshots)
	}
	inBrowser(t, "views", s.dashboardURL(), args...)

	inBrowser(t, "steps", s.dashboardURL(), slices.Concat(
		view("#/job?"+query("queue", "orders", "id", short)),
		view("#/job?"+query("queue", "orders", "id", long)),
		view("#/job?"+query("queue", "failing", "id", resumed)),
		view("#/job?"+query("queue", "failing", "id", restarted)),
	)...)

	for id, want := range map[string]int{resumed: 2, restarted: 0, inBulk: 0} {
		if got := s.jobWithSteps(t, "failing", id); got.State != "ready" || got.StepCount != want {
			t.Errorf("job %s is %+v, want ready with %d steps", id, got, want)
		}
	}
}

type jobWithSteps struct {
	State     string
	StepCount int `json:"step_count"`
	Awaits    struct{ Name string }
}

func (s *site) jobWithSteps(t *testing.T, queue, id string) (job jobWithSteps) {
	t.Helper()
	status, body := s.Ask(http.MethodGet, "/api/v1/queues/"+queue+"/jobs/"+id, "")
	if err := json.Unmarshal([]byte(body), &job); err != nil || status != http.StatusOK {
		t.Fatalf("job %s: %d %s", id, status, body)
	}
	return job
}

// shipInDemo sees an order of the demo's shop go through its steps, up to its sleep.
func shipInDemo(t *testing.T, s *site) {
	t.Helper()
	customer := plan{"id": 1, "name": "Ada", "email": "ada@example.org"}
	id := s.pushPlan(t, "shipping", plan{}, plan{"type": "ShipOrder", "data": plan{"order": 1, "customer": customer}})
	s.pushPlan(t, "default", plan{}, plan{"type": "ReportDelivery", "data": plan{"shipment": id}})
	harness.Eventually(t, "the order was delivered, and sleeps", func() bool {
		return s.jobWithSteps(t, "shipping", id).Awaits.Name == "before-review"
	})
}
