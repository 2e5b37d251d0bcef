package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

func TestRemoteWorkersAreShownAsText(t *testing.T) {
	t.Parallel()
	const wipe = "\x1b[2J"
	job := api.RemoteJob{
		RunningJob:  api.RunningJob{Queue: "mail", ID: "1-2", Name: "Send" + wipe, Since: noon.Add(-time.Minute)},
		LeaseEndsAt: noon.Add(15 * time.Second),
	}
	all := api.RemoteWorkerList{Incomplete: true}
	all.Add(api.RemoteWorker{Name: "busy", Queues: []string{"mail"}, Jobs: []api.RemoteJob{job}, JobCount: 3})
	all.Add(api.RemoteWorker{Name: "idle" + wipe, Queues: []string{"mail", wipe}, PolledAt: &noon})
	all.Add(api.RemoteWorker{Name: "unlisted"})

	golden(t, "queue_workers.txt", listWorkers(t, all.Page(0, 2), nil))

	status := outputFor(t, api.Status{RemoteWorkers: all.Page(0, 2), Build: api.Build{PHP: true}}, false, "status")
	if !strings.Contains(status, "3 remote workers") || strings.Contains(status, "no worker") ||
		strings.Contains(status, wipe) {
		t.Error(status)
	}
}

// workersNode answers both lists, and notes each query. If supervisors is nil, it answers as a node of 0.6.
func workersNode(t *testing.T, workers, supervisors any) (url string, queries <-chan string) {
	asked := make(chan string, 2) // one command's
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		doc := map[string]any{api.ListRemoteWorkers.Path: workers, api.ListSupervisors.Path: supervisors}[r.URL.Path]
		if r.URL.RawQuery != "" {
			asked <- r.URL.RawQuery
		}

		if status, isRefusal := doc.(int); isRefusal {
			w.WriteHeader(status)
			doc = map[string]any{"status": status, "detail": "not now"}
		} else if doc == nil {
			w.WriteHeader(http.StatusNotFound)
			doc = map[string]any{"status": http.StatusNotFound, "detail": "there is nothing at this path"}
		}
		_ = json.NewEncoder(w).Encode(doc)
	}))
	t.Cleanup(node.Close)
	return node.URL, asked
}

func listWorkers(t *testing.T, workers, supervisors any, args ...string) string {
	t.Helper()
	url, _ := workersNode(t, workers, supervisors)
	code, out, errs := runOn(screens{}, Deps{}, slices.Concat([]string{"queue", "workers", "--admin", url}, args)...)
	if code != 0 || errs != "" {
		t.Errorf("%q: %d %s", args, code, errs)
	}
	return out
}

var noWorkers = api.RemoteWorkerList{Workers: []api.RemoteWorker{}}

func TestSupervisorsAreShownAsText(t *testing.T) {
	t.Parallel()
	const wipe = "\x1b[2J"
	job := &api.RunningJob{Queue: "mail", ID: "1-2", Name: "Send" + wipe, Since: noon.Add(-time.Minute)}
	process := func(number uint64, stopping bool, jobs int) api.SupervisedProcess {
		p := api.SupervisedProcess{JobCount: jobs}
		p.Number, p.PID, p.StartedAt, p.Stopping = number, 4000+int(number), noon.Add(-time.Hour), stopping
		if jobs > 0 {
			p.Job = job
		}
		return p
	}
	mail := api.SupervisedCommand{
		CommandStatus: api.CommandStatus{
			Name: "mail", Queues: []string{"mail", wipe}, Processes: 1, MaxProcesses: 5, Held: "memory",
			Crashes: 1, LastExit: "SIGKILL",
		},
		Running: []api.SupervisedProcess{process(1, false, 0), process(2, false, 3), process(13, true, 1)},
	}
	broken := api.SupervisedCommand{CommandStatus: api.CommandStatus{
		Name: "broken" + wipe, Processes: 2, MaxProcesses: 2, Held: "failures", Failing: true,
		Crashes: 7, LastExit: wipe,
	}}
	plain := api.SupervisedCommand{
		CommandStatus: api.CommandStatus{Name: "plain", Queues: []string{"mail"}, Processes: 1, MaxProcesses: 1},
		Running:       []api.SupervisedProcess{process(1, false, 1)},
	}

	before := noon.Add(-25 * time.Second)
	golden(t, "queue_workers_supervised.txt", listWorkers(t, noWorkers, api.SupervisorList{
		Total: 5,
		Supervisors: []api.Supervisor{
			{Name: "well" + wipe, HeardAt: noon, Commands: []api.SupervisedCommand{mail, broken}},
			{
				Name: "soon", HeardAt: before, BeatAt: before, Silent: true, FreeJobsAfter: 60,
				Commands: []api.SupervisedCommand{plain},
			},
			{Name: "past", HeardAt: before, BeatAt: before, Silent: true, FreeJobsAfter: 20},
			{Name: "never", HeardAt: before, BeatAt: before, Silent: true},
		},
	}))
}

func TestWorkersKeepTheirJSONBesideSupervisors(t *testing.T) {
	t.Parallel()
	const members = `{"total":0,"running":0,"jobs":0,"workers":[],"incomplete":false,"newer":1`
	workers := json.RawMessage(members + "}")

	got := listWorkers(t, workers, json.RawMessage(`{"total":7,"supervisors":[{"name":"a","newer":2}]}`), "--json")
	if got != members+`,"supervisors":[{"name":"a","newer":2}],"supervisors_total":7}`+"\n" {
		t.Error(got)
	}
	if got := listWorkers(t, workers, nil, "--json"); got != members+`,"supervisors":[],"supervisors_total":0}`+"\n" {
		t.Errorf("with a node of 0.6: %s", got)
	}
}

func TestWorkersAndSupervisorsAreNarrowedAlike(t *testing.T) {
	t.Parallel()
	url, queries := workersNode(t, noWorkers, api.SupervisorList{Supervisors: []api.Supervisor{}})
	args := strings.Fields("queue workers mail --match pod-7 --limit 5 --offset 10 --admin " + url)
	code, out, errs := runOn(screens{}, Deps{}, args...)
	if code != 0 || strings.Contains(out, "supervisor") || len(queries) != 2 {
		t.Fatalf("after %d questions: %d %s%s", len(queries), code, out, errs)
	}

	for range 2 {
		if got := <-queries; got != "limit=5&match=pod-7&offset=10&queue=mail" {
			t.Error(got)
		}
	}
}

func TestARefusalIsNotTakenForNoSupervisors(t *testing.T) {
	t.Parallel()
	url, _ := workersNode(t, noWorkers, http.StatusInternalServerError)
	code, out, errs := runOn(screens{}, Deps{}, "queue", "workers", "--json", "--admin", url)
	if code == 0 || strings.Contains(out, "supervisors") || !strings.Contains(errs, "not now") {
		t.Errorf("%d %s%s", code, out, errs)
	}
}

func TestDeleteSaysWhoStopsARemoteJob(t *testing.T) {
	t.Parallel()
	for worker, want := range map[string]string{
		"remote/pod-1/work-9f3a1c2b-60s/7:12": "its supervisor kills its process",
		"remote/pod-1/work-late/7":            "at its next touch or step",
	} {
		jobAndEffect := map[string]any{
			"id": "1-2", "queue": "mail", "worker": worker, "lease_ends_at": noon, "count": 1, "stopping": true,
		}
		if out := outputFor(t, jobAndEffect, false, "queue", "delete", "mail", "1-2"); !strings.Contains(out, want) {
			t.Errorf("%s: %s", worker, out)
		}
	}
}

func TestAnOfferedJobIsNotSaidToRun(t *testing.T) {
	t.Parallel()
	job := api.ListedJob{ID: "1-2", Queue: "mail", State: "reserved", ReservedAt: &noon, Worker: "offer/mail"}
	if out := outputFor(t, job, false, "queue", "show", "mail", "1-2"); !strings.Contains(out, "offered to a remote") {
		t.Error(out)
	}
}

func TestFreeAsksAndNamesTheWorker(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ flags, answer, sent string }{
		{"", "y\n", `{"worker":"pod"}`},
		{"", "n\n", ""},
		{"--yes --worker other", "", `{"worker":"other"}`},
		{"--yes --worker remote/pod", "", `{"worker":"pod"}`},
		{"--yes --worker=", "", ""},
	} {
		var sent []byte
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				sent, _ = io.ReadAll(r.Body)
			}
			_ = json.NewEncoder(w).Encode(api.ListedJob{ID: "1-2", Queue: "mail", Worker: "remote/pod"})
		}))
		args := strings.Fields("queue free mail 1-2 --admin " + node.URL + " " + c.flags)
		code, _, errs := runOn(screens{stderr: true}, Deps{Stdin: strings.NewReader(c.answer)}, args...)
		node.Close()

		if strings.TrimSpace(string(sent)) != c.sent || (code == 0) != (c.sent != "") {
			t.Errorf("%+v: it sent %s: %d %s", c, sent, code, errs)
		}
		if strings.Contains(errs, "may run twice") != (c.answer != "") {
			t.Errorf("%+v: it asked %q", c, errs)
		}
	}
}
