package metrics

import "pogod/server/api"

// No metric has a remote worker's name as a label, because each new process has a new name.
var (
	remoteWorkers = gauge("cluster_remote_workers", "Remote workers that hold a job (running), and the others that "+
		"have polled any node within 30 seconds (waiting).", "state")
	remoteJobs = gauge("cluster_remote_jobs", "Jobs that remote workers hold.")
)

func (s sink) remoteWorkers(n api.RemoteCounts) {
	s.put(remoteWorkers, float64(n.Total-n.Running), "waiting")
	s.put(remoteWorkers, float64(n.Running), "running")
	s.put(remoteJobs, float64(n.Jobs))
}
