package metrics

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"pogod/internal/pinned"
	"pogod/server/api"
	"pogod/server/watch/history"
	"pogod/server/web/traffic"
)

// The metrics are those of a scrape, of a node whose status has every field. A label's value is listed if it is a
// word of the collector, and not taken from the status.
func TestPinnedMetrics(t *testing.T) {
	t.Parallel()
	var status api.Status
	pinned.Fill(&status)
	var text strings.Builder
	pages := traffic.Totals{{Method: pinned.Sample, Pattern: pinned.Sample}: {}}
	node := &Node{Status: &status, Ready: true, Pages: pages}
	node.Names = []history.NameTotal{{Subject: history.Subject{Queue: pinned.Sample, Name: pinned.Sample}}}
	pinned.Fill(&node.Outboxes)
	if err := Write(&text, node); err != nil {
		t.Fatal(err)
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	scraped, err := parser.TextToMetricFamilies(strings.NewReader(text.String()))
	if err != nil {
		t.Fatal(err)
	}

	var metrics []string
	for name, f := range scraped {
		if !strings.HasPrefix(name, "pogod_") {
			continue
		}
		metrics = append(metrics, name+" "+strings.ToLower(f.GetType().String()))
		for _, m := range f.GetMetric() {
			for _, l := range m.GetLabel() {
				metrics = append(metrics, fmt.Sprintf("%s{%s}", name, l.GetName()))
				if l.GetValue() != pinned.Sample {
					metrics = append(metrics, fmt.Sprintf("%s{%s=%q}", name, l.GetName(), l.GetValue()))
				}
			}
		}
	}
	pinned.Offered.Check(t, "metric", metrics)

	for _, f := range families {
		if scraped[f.name] == nil {
			t.Errorf("%s is declared, but a scrape does not have it", f.name)
		}
	}
}
