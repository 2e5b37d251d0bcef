package pages

import (
	"time"

	"pogod/server/api"
	"pogod/server/metrics"
	"pogod/server/web/traffic"
)

var (
	webProcesses = metrics.Gauge("web_processes",
		"Processes for pages on this node that can answer requests (ready), or are answering one (busy).", "state")
	webWaiting  = metrics.Gauge("web_waiting_requests", "Requests for pages that wait for a process.")
	webRequests = metrics.Counter("web_requests",
		"Requests that PHP has answered or is answering, without static files.")
	webFailures = metrics.Counter("web_failures", "Pages that got a 5xx, or that a crash or a fatal error cut off.")
	webRestarts = metrics.Counter("web_worker_restarts", "Exits of the script that answers pages in worker mode, "+
		"on this node: normal, by a fatal error, or during its start.", "cause")
)

func (cfg *Config) putMetrics(s metrics.Sink, st *api.Status) {
	if st.Web.Mode != "" {
		putWeb(s, st.Web)
	}
	putPages(s, cfg.Totals())
}

func putWeb(s metrics.Sink, w api.Web) {
	s.Put(webProcesses, float64(w.Ready), "ready")
	s.Put(webProcesses, float64(w.Busy), "busy")
	s.Put(webWaiting, float64(w.Waiting))
	s.Put(webRequests, float64(w.Requests))
	if w.Failures != nil {
		s.Put(webFailures, float64(*w.Failures))
	}
	if w.Script != "" {
		s.Put(webRestarts, float64(w.Restarts), "itself")
		s.Put(webRestarts, float64(w.Crashes), "crash")
		s.Put(webRestarts, float64(w.FailedStarts), "failed_start")
	}
}

var (
	pageRequests = metrics.Counter("page_requests",
		"Pages that have ended on this node, by route. The first 200 routes "+
			"have series, and the rest is (other). Routes that are guessed from paths are (unnamed).", "method",
		"route")
	pageFailures = metrics.Counter("page_failures", "Those of them that have failed.", "method", "route")
	pageTimes    = metrics.Histogram("page_seconds", "How long those pages took, with their wait for a process.",
		"method", "route")
)

// pageBuckets are some of the times at which the buckets of traffic.Figures end, in milliseconds.
var pageBuckets = [...]int{1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000}

func putPages(s metrics.Sink, all traffic.Totals) {
	for route, f := range all {
		s.Put(pageRequests, float64(f.Requests), route.Method, route.Pattern)
		s.Put(pageFailures, float64(f.Failed), route.Method, route.Pattern)

		times := api.Times{Count: f.Requests, TotalSeconds: f.Seconds()}
		for _, millis := range pageBuckets {
			limit := time.Duration(millis) * time.Millisecond
			times.Buckets = append(times.Buckets, api.TimeBucket{Seconds: limit.Seconds(), Count: f.Within(limit)})
		}
		s.Times(pageTimes, &times, route.Method, route.Pattern)
	}
}
