//go:build php && dashboard

package node_test

import (
	"slices"
	"strings"
	"testing"
)

// Remote workers fit every screen, their names stay text, and the keyboard alone frees the job of one.
func TestBrowserFreesARemoteJob(t *testing.T) {
	queue, gone, name := markup("queue"), script("worker"), markup("name")
	s := newDashboardSite(t, "[queue.mail]\n[queue."+asJSON(t, queue)+"]\n", developmentMode)
	s.serve(t)

	s.PollAs(strings.Repeat("Unbroken", 16), "mail", queue)
	s.pushPlan(t, "mail", plan{"name": `App\Jobs\SendInvoice`}, plan{})
	s.TakeAs("shop-worker-7d9c6b5f4-x2k8q:1", "mail")
	job := s.pushPlan(t, queue, plan{"name": name}, plan{})
	s.TakeAs(gone, queue)

	args := slices.Concat(
		view("#/workers", gone, queue, name, "SendInvoice"),
		view("#/job?"+query("queue", queue, "id", job), "the remote worker "+gone, "Its lease ends", "unavailable"),
	)
	if *screenshots != "" {
		args = append(args, "--all", "--screenshots", *screenshots)
	}
	inBrowser(t, "free", s.dashboardURL(), append(args, "--worker", gone, "--job", job)...)

	s.awaitJobs(t, queue, "ready", 1)
	s.awaitJobs(t, "mail", "reserved", 1)
}
