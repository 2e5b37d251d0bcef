package metrics

import (
	"fmt"
	"strings"
	"testing"

	"pogod/server/api"
)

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
