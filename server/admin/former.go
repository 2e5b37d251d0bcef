package admin

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
)

// This file has the metrics, JSON fields and parameters of earlier releases that have another name today, or
// none. They keep working beside the present ones, and are in no reference.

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

func (s sink) former(st *Status) {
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

// MarshalJSON adds "threads".
func (w Web) MarshalJSON() ([]byte, error) {
	type plain Web // without this method
	return json.Marshal(struct {
		plain
		Threads int `json:"threads"`
	}{plain(w), w.Processes})
}

// formerRunner has the former fields of a Worker and a Pool.
type formerRunner struct {
	Threads int    `json:"threads"` // Processes
	Host    string `json:"host"`    // the Name of its Host; "" when its processes come from outside
}

func newFormerRunner(kind, name string, processes int) formerRunner {
	switch {
	case processes == 0:
		return formerRunner{}
	case strings.Contains(name, "/"): // the worker of a schedule has the name of its host
		return formerRunner{processes, name}
	}
	return formerRunner{processes, kind + "/" + name}
}

// MarshalJSON adds "threads" and "host".
func (w Worker) MarshalJSON() ([]byte, error) {
	type plain Worker // without this method
	return json.Marshal(struct {
		plain
		formerRunner
	}{plain(w), newFormerRunner("worker", w.Name, w.Processes)})
}

// MarshalJSON adds "threads" and "host".
func (p Pool) MarshalJSON() ([]byte, error) {
	type plain Pool // without this method
	return json.Marshal(struct {
		plain
		formerRunner
	}{plain(p), newFormerRunner("pool", p.Name, p.Processes)})
}

// MarshalJSON adds "pid" and "state", from when a host was one process.
func (h Host) MarshalJSON() ([]byte, error) {
	type plain Host // without this method
	return json.Marshal(struct {
		plain
		Process
	}{plain(h), h.foremost()})
}

// foremost returns the process that stands for the host: the first of those that are nearest to taking work.
func (h Host) foremost() Process {
	for _, state := range []string{"ready", "starting", "draining"} {
		if i := slices.IndexFunc(h.Running, func(p Process) bool { return p.State == state }); i >= 0 {
			return h.Running[i]
		}
	}

	switch {
	case h.Processes == 0:
		return Process{State: "stopped"}
	case h.Restarts == 0:
		return Process{State: "starting"}
	}
	return Process{State: "waiting to restart"}
}

// suspect is a former state of jobs. No job has it, because a crash affects only the job that ran.
const suspect = "suspect"

// orSuspects returns a handler that lists jobs as list does, and also knows the state suspect.
func (s *Server) orSuspects(list handler) handler {
	return func(c *call) (any, error) {
		if states := c.http.QueryArgs().PeekMulti("state"); len(states) != 1 || string(states[0]) != suspect {
			return list(c)
		}

		var limit uint64
		_, err := s.service.Queue(c.ctx, c.name)
		page := JobPage{Queue: c.name, State: suspect, Jobs: []ListedJob{}}
		return page, cmp.Or(c.readLimit(&limit), refused(c.subject, err))
	}
}

// withoutPretty runs a handler that does not see ?pretty. Every route has always taken it, also those that
// refuse what is not a filter.
func withoutPretty(h handler, c *call) (any, error) {
	if args := c.http.QueryArgs(); args.Has("pretty") {
		args.Del("pretty")
		defer args.SetNoValue("pretty")
	}
	return h(c)
}

// isFormerNoFilter reports whether a member of a retry's body is "error":"", which has always meant all jobs.
// The filters that came later must not be empty.
func isFormerNoFilter(key string, raw json.RawMessage) bool {
	return key == "error" && string(raw) == `""`
}
