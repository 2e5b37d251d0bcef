//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

const developmentMode = `mode = "development"`

func dashboardNode(t *testing.T, settings string, nodeKeys ...string) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), settings, nodeKeys...)
	s.Env = []string{"POGOD_WEB_PROCESSES=1", "POGOD_PHP_WATCH=false"}
	return s
}

func dashboardWorker(t *testing.T, name string, queues ...string) string {
	t.Helper()
	return fmt.Sprintf("\n[[worker]]\nname = %q\nqueues = %s\nscript = %q\nprocesses = 2\n",
		name, asJSON(t, queues), inApp(t, "../dashboard/worker.php"))
}

// plan is a JSON object: what testdata/dashboard/worker.php is to do, or the options of a push.
type plan map[string]any

// asJSON leaves markup as it is, as PHP does.
func asJSON(t *testing.T, value any) string {
	t.Helper()
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(text.String())
}

// pushPlan pushes a job, and returns its id.
func (s *site) pushPlan(t *testing.T, queue string, options, payload plan) string {
	t.Helper()
	options["payload"] = asJSON(t, payload)
	status, body := s.Ask(http.MethodPost, "/api/v1/queues/"+url.PathEscape(queue)+"/jobs", asJSON(t, options))
	var pushed struct{ ID string }
	if err := json.Unmarshal([]byte(body), &pushed); err != nil || pushed.ID == "" {
		t.Fatalf("a push was answered %d %s", status, body)
	}
	return pushed.ID
}

// firstIDs returns the sorted ids that the jobs of a state had before any retry.
func (s *site) firstIDs(t *testing.T, queue, state string) []string {
	t.Helper()
	status, body := s.Ask(http.MethodGet, "/api/v1/queues/"+url.PathEscape(queue)+"/jobs?state="+state, "")
	var page struct {
		Jobs []struct {
			OriginalID string `json:"original_id"`
		}
	}
	if err := json.Unmarshal([]byte(body), &page); err != nil || status != http.StatusOK {
		t.Fatalf("the %s jobs of %s: %d %s", state, queue, status, body)
	}

	var ids []string
	for _, job := range page.Jobs {
		ids = append(ids, job.OriginalID)
	}
	slices.Sort(ids)
	return ids
}

func (s *site) awaitJobs(t *testing.T, queue, state string, count int) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("%s has %d %s jobs", queue, count, state), func() bool {
		return len(s.firstIDs(t, queue, state)) >= count
	})
}
