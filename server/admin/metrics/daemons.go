package metrics

import "pogod/server/api"

var (
	daemonRunning  = gauge("daemon_running", "1 while the daemon runs on this node.", "daemon")
	daemonFailing  = gauge("daemon_failing", "1 while the daemon keeps crashing, or cannot be killed.", "daemon")
	daemonRestarts = counter("daemon_restarts",
		"Times that the daemon has exited by itself on this node, or did not start.", "daemon")
	daemonDropped = counter("daemon_dropped_lines", "Lines of the daemon that were too many for the log.", "daemon")
)

func (s sink) daemons(all []api.Daemon) {
	for _, d := range all {
		s.put(daemonRunning, flag(d.State == "running"), d.Name)
		s.put(daemonFailing, flag(d.Failing), d.Name)
		s.put(daemonRestarts, float64(d.Restarts), d.Name)
		s.put(daemonDropped, float64(d.DroppedLines), d.Name)
	}
}
