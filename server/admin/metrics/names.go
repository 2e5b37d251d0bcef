package metrics

import (
	"github.com/prometheus/client_golang/prometheus"

	"pogod/server/watch/history"
)

var (
	nameEvents = counter("cluster_name_events", "Jobs that were pushed, completed, failed or released, with [admin] "+
		"metrics_by_name. The 200 busiest names have series. Jobs without a name have their queue, and the rest has "+
		"neither label. Each node counts from its own start, so take the rate before the maximum.",
		"name", "queue", "event")
	nameRun = histogram("cluster_name_run_seconds", "How long the attempts of those jobs ran.", "name", "queue")
)

func (s sink) names(all []history.NameTotal) {
	for _, n := range all {
		s.put(nameEvents, float64(n.Pushed), n.Name, n.Queue, "pushed")
		s.put(nameEvents, float64(n.Done), n.Name, n.Queue, "completed")
		s.put(nameEvents, float64(n.Failed), n.Name, n.Queue, "failed")
		s.put(nameEvents, float64(n.Released), n.Name, n.Queue, "released")
		s <- prometheus.MustNewConstHistogram(nameRun.desc, n.Runs, n.RunSeconds, n.RunsWithin, n.Name, n.Queue)
	}
}
