package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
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

	golden(t, "queue_workers.txt", outputFor(t, all.Page(0, 2), false, "queue", "workers"))

	status := outputFor(t, api.Status{RemoteWorkers: all.Page(0, 2), Build: api.Build{PHP: true}}, false, "status")
	if !strings.Contains(status, "3 remote workers") || strings.Contains(status, "no worker") ||
		strings.Contains(status, wipe) {
		t.Error(status)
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
