//go:build php && dashboard

package node_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/cron/scheduled"
)

func TestBrowserFindsAFailingScheduledTask(t *testing.T) {
	s := newDashboardSite(t, harness.Schedule("app", "at = '2099-01-01 00:00'\ncommand = 'true'"), developmentMode)
	s.serve(t)

	name, problem, output := script("task"), script("error"), script("output")
	long, now := strings.Repeat("Unbroken", 32), time.Now().UnixMilli()
	status, body := s.Ask(http.MethodPost, "/api/v1/schedules/app/tasks", asJSON(t, plan{
		"tasks": []plan{
			{"key": "a", "name": name, "detail": script("detail"), "rule": script("rule")},
			{"key": "b", "name": long, "detail": long, "rule": long, "next": now - time.Hour.Milliseconds()},
		},
		"runs": []plan{{
			"key": "a", "background": true, "started_at": now, "ended_at": now, "outcome": "failed",
			"error": problem + long[:100], "output": long + "\n" + output,
		}},
		"skips": []plan{{"key": "a", "at": now + 1, "reason": script("skip")}},
	}))
	if status != http.StatusOK {
		t.Fatalf("the report was answered %d %s", status, body)
	}

	inBrowser(t, "views", s.dashboardURL(), slices.Concat(
		view("#/", name+"” of schedule “app” has failed", problem, "is overdue"),
		view("#/schedules", "2 tasks in trouble", name, problem, "Overdue"),
		view("#/scheduled-task?id="+scheduled.ID("app", "a"), problem, output, script("skip")),
	)...)
	inBrowser(t, "scheduled", s.dashboardURL(), "--task", name, "--reason", output)
}
