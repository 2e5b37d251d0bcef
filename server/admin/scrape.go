package admin

import (
	"io"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/common/expfmt"
	"github.com/valyala/fasthttp"
)

// process has the metrics of Go's runtime and of the process. They cost nothing until they are
// requested.
var process = func() *prometheus.Registry {
	r := prometheus.NewRegistry()
	r.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return r
}()

// metrics answers with the node's status in Prometheus's text format. Metrics that begin with
// pogod_cluster_ are the same on every node, so read them from one node or take the maximum. All
// others are the node's own, and can be summed over nodes.
func (s *Server) metrics(c *call) (any, error) {
	st, err := s.src.Status(c.ctx, StatusOptions{})
	if err != nil {
		return nil, err
	}

	node := &collector{status: st, ready: s.src.Ready() == nil}
	if s.service != nil {
		node.pages = s.service.JobHistory().Pages.Totals()
		node.outboxes = s.service.LastOutboxes()
	}
	if err := encode(c.http, node); err != nil {
		return nil, fail(fasthttp.StatusInternalServerError, "the metrics cannot be encoded: %v", err)
	}

	c.http.SetContentType(string(expfmt.NewFormat(expfmt.TypeTextPlain)))
	return nil, nil
}

// encode writes the metrics of the process and of the node.
func encode(to io.Writer, node *collector) error {
	r := prometheus.NewRegistry()
	if err := r.Register(node); err != nil {
		return err
	}
	all, err := prometheus.Gatherers{process, r}.Gather()
	if err != nil {
		return err
	}

	for _, f := range append(all, underFormerNames(all)...) {
		if _, err := expfmt.MetricFamilyToText(to, f); err != nil {
			return err
		}
	}
	return nil
}
