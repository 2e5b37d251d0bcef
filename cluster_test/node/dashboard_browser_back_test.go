//go:build php && dashboard

package node_test

import "testing"

// Back returns to a job on the second page of a list.
func TestBrowserGoesBack(t *testing.T) {
	s := newDashboardSite(t, "[queue.idle]\n", developmentMode)
	s.serve(t)
	for range 70 {
		s.pushPlan(t, "idle", plan{}, plan{})
	}
	inBrowser(t, "back", s.dashboardURL(), append(view("#/jobs?state=ready"), "--count", "70")...)
}
