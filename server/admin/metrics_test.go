package admin

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
	"pogod/server/metrics"
	"pogod/server/status"
	"pogod/server/subjects"
	"pogod/server/subjects/queues"
)

// pogods are the lines of the node's own metrics.
func pogods(body string) string {
	var b strings.Builder
	for line := range strings.Lines(body) {
		if strings.Contains(line, "pogod_") {
			b.WriteString(line)
		}
	}
	return b.String()
}

func TestMetrics(t *testing.T) {
	t.Parallel()
	s := serve(t, clockOf{fake: &fake{status: some}})
	r, body := send(t, s, get("/metrics"))
	if r.StatusCode != http.StatusOK || !strings.HasPrefix(r.Header.Get("Content-Type"), "text/plain; version=0.0.4") {
		t.Fatal(r.Status, r.Header)
	}
	const golden = "testdata/metrics.txt"
	if os.Getenv("UPDATE_GOLDEN") != "" {
		if err := os.WriteFile(golden, []byte(pogods(body)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if got := pogods(body); got != string(want) {
		t.Errorf("got:\n%s\nUPDATE_GOLDEN=1 writes it to %s", got, golden)
	}
	if !strings.Contains(body, "\ngo_goroutines ") || !strings.Contains(body, "\nprocess_open_fds ") {
		t.Error("the figures of the process are missing")
	}
	problems, err := promlint.New(strings.NewReader(body)).Lint()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range problems {
		if strings.HasPrefix(p.Metric, "pogod_") { // Go's own are not ours to name
			t.Errorf("%s: %s", p.Metric, p.Text)
		}
	}
}

func TestMetricsWithoutStatus(t *testing.T) {
	t.Parallel()
	s := serve(t, &fake{status: func(context.Context, api.StatusOptions) (*api.Status, error) {
		return nil, fmt.Errorf("the file is closed")
	}})
	r, body := send(t, s, get("/metrics"))
	if r.StatusCode != http.StatusServiceUnavailable || !strings.Contains(body, "the file is closed") {
		t.Error(r.Status, body)
	}
}

// Queues that pushes make have no bound, series have.
func TestMetricsOfManyQueues(t *testing.T) {
	t.Parallel()
	st := &api.Status{}
	for i := range metrics.MaxSeries + 7 {
		st.Queues = append(st.Queues, api.Queue{Queue: fmt.Sprintf("q%04d\"\n", i)})
	}
	body := scrape(t, st, queues.New(queues.Config{NameTotals: func() []history.NameTotal { return nil }}))
	if n := strings.Count(body, "pogod_cluster_queue_acked_total{"); n != metrics.MaxSeries {
		t.Error(n, "queues have series")
	}
	if !strings.Contains(body, "\npogod_cluster_queues_omitted 7\n") {
		t.Error("it is not said how many have none")
	}
}

// scrape returns the metrics that some subjects have of a status.
func scrape(t *testing.T, st *api.Status, some ...subjects.Subject) string {
	t.Helper()
	source := &fake{status: func(context.Context, api.StatusOptions) (*api.Status, error) { return st, nil }}
	c := &call.Call{HTTP: &fasthttp.RequestCtx{}, Ctx: t.Context()}
	all := status.UnservingHandlers(source, some...)
	i := slices.IndexFunc(all, func(h call.Handler) bool { return h.Route == api.GetMetrics.Route })
	if err := all[i].Run(c); err != nil {
		t.Fatal(err)
	}
	return string(c.HTTP.Response.Body())
}
