//go:build php && dashboard

package node_test

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/history"
)

// Did the mail of order 4711 go out, which job got slow, and when will the backlog clear?
func TestBrowserAnswersEverydayQuestions(t *testing.T) {
	s := newDashboardSite(t, "[queue.newsletter]\nrate = '2/s'\nmax_completed = 5\n[queue.exports]\n"+
		dashboardWorker(t, "shop", "mail", "invoices", "newsletter"), developmentMode)
	s.serve(t)
	slow := filepath.Join(t.TempDir(), "slow.php")
	code := `<?php usleep(300_000); pogo_queue_ack($job['queue'], $job['id']);`
	if err := os.WriteFile(slow, []byte(code), 0o600); err != nil {
		t.Fatal(err)
	}
	const invoices = 12
	render := func(payload plan) {
		for range invoices {
			s.pushPlan(t, "invoices", plan{"name": `App\Jobs\RenderInvoice`}, payload)
		}
	}

	render(plan{})
	for _, order := range []string{"4711", "47110"} {
		tags := []string{`App\Models\Order:` + order}
		s.pushPlan(t, "mail", plan{"name": `App\Mail\OrderShipped`, "tags": tags}, plan{"locale": "en"})
		s.pushPlan(t, "exports", plan{"name": `App\Jobs\Export`}, plan{"order_id": order})
	}
	for range 400 {
		s.pushPlan(t, "newsletter", plan{"name": `App\Mail\Newsletter`}, plan{})
	}
	s.awaitJobs(t, "invoices", "completed", invoices)

	// The step of the reload counts for neither side.
	s.awaitNextStep(t)
	s.Insist("php", "reload")
	s.awaitNextStep(t)
	render(plan{"include": slow})
	s.awaitJobs(t, "invoices", "completed", 2*invoices)

	inBrowser(t, "questions", s.dashboardURL(), "--view", "#/", "--queue", "newsletter", "--screenshots", *screenshots)

	for command, want := range map[string]string{
		"queue forecast":                 "clears in about",
		"queue forecast --queue exports": "stays without a worker",
		"queue search order:4711":        "newsletter: completed jobs reach back",
		"names --limit 1":                `App\Jobs\RenderInvoice is slower since the reload`,
	} {
		if out, err := s.Try(strings.Fields(command)...); err != nil || !strings.Contains(out, want) {
			t.Errorf("pogod %s: %v\n%s", command, err, out)
		}
	}
}

// awaitNextStep waits until the history has begun a step after the present one.
func (s *site) awaitNextStep(t *testing.T) {
	t.Helper()
	now := time.Now().Unix()
	harness.Eventually(t, "the history begins a step", func() bool {
		var plot history.Plot
		_, body := s.Ask(http.MethodGet, "/api/v1/history", "")
		return json.Unmarshal([]byte(body), &plot) == nil && plot.From+plot.Step*int64(len(plot.Done)-1) > now
	})
}
