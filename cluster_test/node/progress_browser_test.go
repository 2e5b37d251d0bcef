//go:build php && dashboard

package node_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

// The overview leads to a job's progress and log, on a node and remotely. A completed job shows its data and result.
func TestBrowserShowsProgress(t *testing.T) {
	s := newDashboardSite(t, "[queue]\nvisibility_timeout = '1h'\n[queue.remote]\n"+
		dashboardWorker(t, "office", "imports"), developmentMode)
	s.serve(t)
	post := func(path string, body plan) {
		if status, answer := s.Ask(http.MethodPost, path, asJSON(t, body)); status >= http.StatusMultipleChoices {
			t.Fatalf("%s was answered %d %s", path, status, answer)
		}
	}
	take := func() string { return "/api/v1/queues/remote/deliveries/" + s.TakeAs("pod-7", "remote") }

	var samples []struct{ Payload string } // the first is a mail of Laravel
	file := harness.ReadFile(t, "../../server/cli/jobdata/testdata/payloads.json")
	if err := json.Unmarshal([]byte(file), &samples); err != nil {
		t.Fatal(err)
	}
	post("/api/v1/queues/remote/jobs", plan{"name": "Invoice", "payload": samples[0].Payload})
	post(take()+"/ack", plan{"result": asJSON(t, plan{"file": script("result"), "token": "hunter2"})})
	mail := s.firstIDs(t, "remote", "completed")[0]

	sealed := s.pushPlan(t, "remote", plan{"name": "Payslip"}, plan{})
	post(take()+"/ack", plan{"result": `{"pogodEncrypted":"eyJpdiI6"}`, "progress": plan{"done": 0, "total": 0}})

	s.pushPlan(t, "remote", plan{"name": "ImportRemote"}, plan{})
	report := take() + "/report"
	post(report, plan{"progress": plan{"done": 12345, "message": "Reading products.csv"}})
	s.pushPlan(t, "imports", plan{"name": "ImportLocal"}, plan{"run_on": true, "report": plan{
		"progress": plan{"done": 250, "total": 1000, "message": script("message")},
		"output":   "Skipped row 7: " + script("log") + "\n",
	}})

	inBrowser(t, "progress", s.dashboardURL(), slices.Concat(
		view("#/jobs", script("message"), "order: Order 4711"),
		view("#/job?"+query("queue", "remote", "id", mail), script("result"), "Nothing was logged"),
		view("#/job?"+query("queue", "remote", "id", sealed), "It is encrypted", "100%"),
		[]string{"--route", report, "--screenshots", *screenshots},
	)...)
}
