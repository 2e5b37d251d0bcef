//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2EReloadCountsRestarts(t *testing.T) {
	t.Parallel()
	s := reloadedSite(t)
	s.counts(t, "restarts", 3, 2)
	s.counts(t, "reload_restarts", 3, 2)

	s.push(t, "jobs", always(step{"ack"}, step{"exit", 0}))
	s.thrown(t, `pogo_await(pogo_dispatch('Exit', [0]), 60)`)
	s.counts(t, "restarts", 4, 3)
	s.counts(t, "reload_restarts", 3, 2)
}

// reloadedSite has reloaded a worker of three processes and a pool of two.
func reloadedSite(t *testing.T) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), worker(t, "jobs", "plan.php", 3)+pool(t, "default", 2, ""))
	s.serve(t)
	harness.Eventually(t, "all processes wait", func() bool {
		return s.document(t).worker(t, "jobs").Waiting == 3 && s.pool(t, "default").Waiting == 2
	})
	if err := s.reload(t); err != nil {
		t.Fatal(err)
	}
	return s
}

// counts waits until a counter of the only worker and pool has these values, and checks its metrics.
func (s *site) counts(t *testing.T, counter string, ofWorker, ofPool float64) {
	t.Helper()
	var doc struct{ Workers, Pools []map[string]any }
	harness.Until(t, func() bool {
		if err := json.Unmarshal(harness.Must(s.Get(t.Context(), "/status")), &doc); err != nil {
			t.Fatal(err)
		}
		return doc.Workers[0][counter] == ofWorker && doc.Pools[0][counter] == ofPool
	}, func() string { return fmt.Sprintf("%s are not %v and %v: %v", counter, ofWorker, ofPool, doc) })

	metrics := string(harness.Must(s.Get(t.Context(), "/metrics")))
	for _, line := range []string{
		fmt.Sprintf("pogod_worker_script_%s_total{worker=\"jobs\"} %v\n", counter, ofWorker),
		fmt.Sprintf("pogod_pool_script_%s_total{pool=\"default\"} %v\n", counter, ofPool),
	} {
		if !strings.Contains(metrics, line) {
			t.Errorf("the metrics lack %s", line)
		}
	}
}
