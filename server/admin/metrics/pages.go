package metrics

import (
	"time"

	"pogod/server/api"
	"pogod/server/web/traffic"
)

var (
	pageRequests = counter("page_requests", "Pages that have ended on this node, by route. The first 200 routes "+
		"have series, and the rest is (other). Routes that are guessed from paths are (unnamed).", "method", "route")
	pageFailures = counter("page_failures", "Those of them that have failed.", "method", "route")
	pageTimes    = histogram("page_seconds", "How long those pages took, with their wait for a process.",
		"method", "route")
)

// pageBuckets are some of the times at which the buckets of traffic.Figures end, in milliseconds.
var pageBuckets = [...]int{1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000}

func (s sink) pages(all traffic.Totals) {
	for route, f := range all {
		s.put(pageRequests, float64(f.Requests), route.Method, route.Pattern)
		s.put(pageFailures, float64(f.Failed), route.Method, route.Pattern)

		times := api.Times{Count: f.Requests, TotalSeconds: f.Seconds()}
		for _, millis := range pageBuckets {
			limit := time.Duration(millis) * time.Millisecond
			times.Buckets = append(times.Buckets, api.TimeBucket{Seconds: limit.Seconds(), Count: f.Within(limit)})
		}
		s.times(pageTimes, &times, route.Method, route.Pattern)
	}
}
