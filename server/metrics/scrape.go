// Package metrics is what a metric is written with. A scrape has Prometheus's text format.
//
// Metrics that begin with pogod_cluster_ are the same on every node, so read them from one node or take the maximum.
// All others are the node's own, and can be summed over nodes.
package metrics

import (
	"io"
	"regexp"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/common/expfmt"
)

// ContentType is that of what Write writes.
var ContentType = string(expfmt.NewFormat(expfmt.TypeTextPlain))

// process has the metrics of Go's runtime and of the process. They cost nothing until they are
// requested.
var process = func() *prometheus.Registry {
	r := prometheus.NewRegistry()
	// The default figures of the heap include its garbage, which hides a leak.
	live := collectors.GoRuntimeMetricsRule{Matcher: regexp.MustCompile(`^/gc/heap/live:bytes$`)}
	r.MustRegister(collectors.NewGoCollector(collectors.WithGoCollectorRuntimeMetrics(live)),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return r
}()

// Write writes the metrics of the process, and those that collect puts.
func Write(to io.Writer, collect func(Sink)) error {
	r := prometheus.NewRegistry()
	if err := r.Register(collector(collect)); err != nil {
		return err
	}
	all, err := prometheus.Gatherers{process, r}.Gather()
	if err != nil {
		return err
	}

	for _, f := range all {
		if _, err := expfmt.MetricFamilyToText(to, f); err != nil {
			return err
		}
	}
	return nil
}

type collector func(Sink)

// Describe implements prometheus.Collector. It describes nothing, because the metrics depend on the status.
func (collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (c collector) Collect(to chan<- prometheus.Metric) { c(to) }
