package metrics

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/internal/pinned"
	"pogod/server/api"
)

// series returns the lines of one metric, without its name.
func series(body, name string) (all []string) {
	for line := range strings.Lines(body) {
		if rest, ok := strings.CutPrefix(line, name); ok && strings.ContainsAny(rest[:1], "{ ") {
			all = append(all, strings.TrimSpace(rest))
		}
	}
	return all
}

func TestRenamedMetrics(t *testing.T) {
	t.Parallel()
	var st api.Status
	pinned.Fill(&st)
	body := scrape(t, &st)
	for present, former := range formerMetrics {
		if got := series(body, former); len(got) == 0 || !slices.Equal(got, series(body, present)) {
			t.Errorf("%s has %q, but %s has %q", former, got, present, series(body, present))
		}
	}
}

func TestHostUp(t *testing.T) {
	t.Parallel()
	for down, want := range map[string]string{
		"":         "",
		"web":      "web",
		"pages":    "pages web",
		"worker/a": "jobs worker/a",
		"pool/b":   "jobs pool/b",
	} {
		st := &api.Status{PHP: api.PHP{Hosts: []api.Host{{Name: "worker/removed"}}}}
		for _, name := range []string{"web", "pages", "worker/a", "pool/b"} {
			st.PHP.Hosts = append(st.PHP.Hosts, api.Host{Name: name, Processes: 2, Ready: int(flag(name != down))})
		}
		body := scrape(t, st)

		all := series(body, "pogod_php_host_up")
		var got []string
		for _, line := range all {
			if name, isDown := strings.CutSuffix(line, `"} 0`); isDown {
				got = append(got, strings.TrimPrefix(name, `{host="`))
			}
		}
		if len(all) != 5 || strings.Join(got, " ") != want {
			t.Errorf("without %q: %q", down, all)
		}
	}
}

// Queues that pushes make have no bound, series have.
func TestMetricsOfManyQueues(t *testing.T) {
	t.Parallel()
	st := &api.Status{}
	for i := range maxQueueSeries + 7 {
		st.Queues = append(st.Queues, api.Queue{Queue: fmt.Sprintf("q%04d\"\n", i)})
	}
	body := scrape(t, st)
	if n := strings.Count(body, "pogod_cluster_queue_acked_total{"); n != maxQueueSeries {
		t.Error(n, "queues have series")
	}
	if !strings.Contains(body, "\npogod_cluster_queues_omitted 7\n") {
		t.Error("it is not said how many have none")
	}
}

func scrape(t *testing.T, st *api.Status) string {
	t.Helper()
	var text strings.Builder
	if err := Write(&text, &Node{Status: st}); err != nil {
		t.Fatal(err)
	}
	return text.String()
}
