package deliveries

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

// No metric has a remote worker's name as a label, because each new process has a new name.
var (
	workerCount = metrics.Gauge("cluster_remote_workers",
		"Remote workers that hold a job (running), and the others that "+
			"have polled any node within 30 seconds (waiting).", "state")
	remoteJobs = metrics.Gauge("cluster_remote_jobs", "Jobs that remote workers hold.")
)

func putMetrics(s metrics.Sink, st *api.Status) {
	n := st.RemoteWorkers
	s.Put(workerCount, float64(n.Total-n.Running), "waiting")
	s.Put(workerCount, float64(n.Running), "running")
	s.Put(remoteJobs, float64(n.Jobs))
}
