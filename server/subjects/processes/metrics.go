package processes

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	workerProcesses = metrics.Gauge("worker_processes", "Processes of the worker on this node, by state.",
		"worker", "state")
	workerRestarts = metrics.Counter("worker_script_restarts",
		"Times that the worker's script has exited on this node.", "worker")
	workerReloads = metrics.Counter("worker_script_reload_restarts",
		"Those restarts of the worker's script that a reload has caused.", "worker")
	jobWait = metrics.Histogram("job_wait_seconds",
		"Time from the push of a job to its first attempt on this node, including its delay.", "worker")
	jobRun        = metrics.Histogram("job_run_seconds", "How long attempts ran on this node.", "worker")
	workerStalled = metrics.Gauge("worker_stalled",
		"1 while the worker's script on this node has not asked for a job for 10 seconds or more.", "worker")
	poolProcesses = metrics.Gauge("pool_processes", "Processes of the dispatch pool on this node, by state.",
		"pool", "state")
	poolQueued = metrics.Gauge("pool_queued_tasks", "Tasks that wait for a process of the pool.", "pool")
	poolTasks  = metrics.Counter("pool_tasks", "Tasks that ended, by outcome.", "pool", "outcome")
	poolWait   = metrics.Gauge("pool_mean_wait_seconds", "Mean time that tasks waited for a process of the pool.",
		"pool")
	poolRun      = metrics.Gauge("pool_mean_run_seconds", "Mean time that tasks ran in a process of the pool.", "pool")
	poolRestarts = metrics.Counter("pool_script_restarts", "Times that the pool's script has exited on this node.",
		"pool")
	poolReloads = metrics.Counter("pool_script_reload_restarts",
		"Those restarts of the pool's script that a reload has caused.", "pool")
	hostReady = metrics.Gauge("php_host_ready_processes", "PHP processes that are ready for work.", "host")
	hostMin   = metrics.Gauge("php_host_min_processes", "The least PHP processes: the key processes.", "host")
	hostMax   = metrics.Gauge("php_host_max_processes", "The most PHP processes: the key max_processes.", "host")
	hostHeld  = metrics.Gauge("php_host_held", "1 while work waits, but no process is added because of memory, "+
		"processor, failures or budget; absent otherwise.", "host", "by")
	hostRestarts = metrics.Counter("php_host_restarts", "Times that a PHP process has crashed, or did not start.",
		"host")
)

func putMetrics(s metrics.Sink, st *api.Status) {
	for _, w := range st.Workers {
		s.Put(workerProcesses, float64(w.Waiting), w.Name, "waiting")
		s.Put(workerProcesses, float64(w.Running), w.Name, "running")
		s.Put(workerRestarts, float64(w.Restarts), w.Name)
		s.Put(workerReloads, float64(w.ReloadRestarts), w.Name)
		s.Put(workerStalled, metrics.Flag(w.Stalled), w.Name)
	}
	for _, t := range st.Times {
		s.Times(jobWait, &t.Wait, t.Worker)
		s.Times(jobRun, &t.Run, t.Worker)
	}

	for _, p := range st.Pools {
		putPool(s, p)
	}
	putDaemons(s, st.Daemons)
	for _, h := range st.PHP.Hosts {
		s.Put(hostReady, float64(h.Ready), h.Name)
		s.Put(hostRestarts, float64(h.Restarts), h.Name)
		s.Put(hostMin, float64(h.Processes), h.Name)
		s.Put(hostMax, float64(max(h.MaxProcesses, h.Processes)), h.Name)
		if h.HeldBy != "" {
			s.Put(hostHeld, 1, h.Name, h.HeldBy)
		}
	}
}

func putPool(s metrics.Sink, p api.Pool) {
	s.Put(poolProcesses, float64(p.Waiting), p.Name, "waiting")
	s.Put(poolProcesses, float64(p.Running), p.Name, "running")
	s.Put(poolQueued, float64(p.Queued), p.Name)
	s.Put(poolTasks, float64(p.Done), p.Name, "done")
	s.Put(poolTasks, float64(p.Failed), p.Name, "failed")
	s.Put(poolTasks, float64(p.TimedOut), p.Name, "timed_out")
	s.Put(poolTasks, float64(p.Cancelled), p.Name, "cancelled")
	s.Put(poolWait, p.WaitMS/1000, p.Name)
	s.Put(poolRun, p.RunMS/1000, p.Name)
	s.Put(poolRestarts, float64(p.Restarts), p.Name)
	s.Put(poolReloads, float64(p.ReloadRestarts), p.Name)
}

var (
	daemonRunning = metrics.Gauge("daemon_running", "1 while the daemon runs on this node.", "daemon")
	daemonFailing = metrics.Gauge("daemon_failing", "1 while the daemon keeps crashing, or cannot be killed.",
		"daemon")
	daemonRestarts = metrics.Counter("daemon_restarts",
		"Times that the daemon has exited by itself on this node, or did not start.", "daemon")
	daemonDropped = metrics.Counter("daemon_dropped_lines", "Lines of the daemon that were too many for the log.",
		"daemon")
)

func putDaemons(s metrics.Sink, all []api.Daemon) {
	for _, d := range all {
		s.Put(daemonRunning, metrics.Flag(d.State == "running"), d.Name)
		s.Put(daemonFailing, metrics.Flag(d.Failing), d.Name)
		s.Put(daemonRestarts, float64(d.Restarts), d.Name)
		s.Put(daemonDropped, float64(d.DroppedLines), d.Name)
	}
}
