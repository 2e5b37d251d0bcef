package metrics

import (
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"pogod/server/api"
)

// Metrics that have another name today, or none. They keep working beside the present ones, and are in no reference.

// formerMetrics has the former name of each metric that was renamed. Labels and values are the same.
var formerMetrics = map[string]string{
	"pogod_cluster_queue_jobs":                 "pogod_queue_jobs",
	"pogod_cluster_queue_paused":               "pogod_queue_paused",
	"pogod_cluster_queue_enqueued_total":       "pogod_queue_enqueued_total",
	"pogod_cluster_queue_deliveries_total":     "pogod_queue_deliveries_total",
	"pogod_cluster_queue_acked_total":          "pogod_queue_acked_total",
	"pogod_cluster_queue_released_total":       "pogod_queue_released_total",
	"pogod_cluster_queue_failed_total":         "pogod_queue_failed_total",
	"pogod_cluster_queue_dropped_total":        "pogod_queue_dropped_total",
	"pogod_cluster_queue_deleted_total":        "pogod_queue_deleted_total",
	"pogod_cluster_queue_purged_total":         "pogod_queue_purged_total",
	"pogod_cluster_queue_retried_total":        "pogod_queue_retried_total",
	"pogod_cluster_queue_backend_errors_total": "pogod_queue_backend_errors_total",
	"pogod_cluster_queues_omitted":             "pogod_queues_omitted",

	"pogod_cluster_queue_oldest_pending_timestamp_seconds": "pogod_queue_oldest_pending_timestamp_seconds",

	"pogod_web_processes":    "pogod_web_threads",
	"pogod_worker_processes": "pogod_worker_threads",
	"pogod_pool_processes":   "pogod_pool_threads",
}

// underFormerNames returns a copy of each metric that was renamed.
func underFormerNames(all []*dto.MetricFamily) (copies []*dto.MetricFamily) {
	for _, f := range all {
		if name, ok := formerMetrics[f.GetName()]; ok {
			help := "The former name of " + f.GetName() + "."
			copies = append(copies, &dto.MetricFamily{Name: &name, Help: &help, Type: f.Type, Metric: f.Metric})
		}
	}
	return copies
}

// The former metrics that are no copy of a present one.
var (
	queueSuspects = formerGauge("pogod_queue_suspects", "Always 0: a crash affects only the job that ran.", "queue")
	hostUp        = formerGauge("pogod_php_host_up", "1 while pogod_php_host_ready_processes is above 0. "+
		"The host web includes pages, and jobs stands for all others.", "host")
)

func formerGauge(name, help, label string) metric {
	return metric{prometheus.NewDesc(name, help, []string{label}, nil), prometheus.GaugeValue}
}

func (s sink) former(st *api.Status) {
	for _, q := range st.Queues[:min(len(st.Queues), maxQueueSeries)] {
		s.put(queueSuspects, float64(q.Suspects), q.Queue)
	}

	// Pages once ran in the host "web", and workers and pools in "jobs". Alerts ask for these names.
	down := map[string]bool{}
	for _, h := range st.PHP.Hosts {
		if h.Processes == 0 {
			continue // it only finishes its work
		}
		whole := "jobs"
		if h.Name == "web" || h.Name == "pages" {
			whole = "web"
		}
		for _, name := range []string{h.Name, whole} {
			down[name] = down[name] || h.Ready == 0
		}
	}
	for name, isDown := range down {
		s.put(hostUp, flag(!isDown), name)
	}
}
