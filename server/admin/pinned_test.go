package admin

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"pogod/internal/pinned"
	"pogod/server/api"
	"pogod/server/history"
	"pogod/server/metrics"
	"pogod/server/subjects/backups"
	"pogod/server/subjects/certificates"
	"pogod/server/subjects/channels"
	"pogod/server/subjects/configuration"
	"pogod/server/subjects/deliveries"
	"pogod/server/subjects/disk"
	"pogod/server/subjects/locks"
	"pogod/server/subjects/members"
	"pogod/server/subjects/outboxes"
	"pogod/server/subjects/pages"
	"pogod/server/subjects/processes"
	"pogod/server/subjects/queues"
	"pogod/server/subjects/schedules"
	"pogod/server/web/traffic"
)

func TestPinnedRoutes(t *testing.T) {
	t.Parallel()
	var routes []string
	for _, r := range api.Routes() {
		routes = append(routes, r.String())
	}
	pinned.Offered.Check(t, "route", routes)
}

// The metrics are those of a scrape, of a node whose status has every field. A label's value is listed if it is a
// word of the collector, and not taken from the status.
func TestPinnedMetrics(t *testing.T) {
	t.Parallel()
	var status api.Status
	pinned.Fill(&status)
	pageTotals := traffic.Totals{{Method: pinned.Sample, Pattern: pinned.Sample}: {}}
	names := []history.NameTotal{{Subject: history.Subject{Queue: pinned.Sample, Name: pinned.Sample}}}
	text := scrape(t, &status,
		pages.New(pages.Config{Totals: func() traffic.Totals { return pageTotals }}),
		queues.New(queues.Config{NameTotals: func() []history.NameTotal { return names }}),
		outboxes.New(outboxes.Config{Outboxes: watcher{newComplete(true, nil)}}),
		deliveries.New(deliveries.Config{}), members.New(members.Config{}), disk.New(disk.Config{}),
		processes.New(processes.Config{}), schedules.New(schedules.Config{}), locks.New(locks.Config{}),
		channels.New(channels.Config{}), certificates.New(certificates.Config{}), backups.New(backups.Config{}),
		configuration.New(configuration.Config{}))

	parser := expfmt.NewTextParser(model.UTF8Validation)
	scraped, err := parser.TextToMetricFamilies(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}

	var found []string
	for name, f := range scraped {
		if !strings.HasPrefix(name, "pogod_") {
			continue
		}
		found = append(found, name+" "+strings.ToLower(f.GetType().String()))
		for _, m := range f.GetMetric() {
			for _, l := range m.GetLabel() {
				found = append(found, fmt.Sprintf("%s{%s}", name, l.GetName()))
				if l.GetValue() != pinned.Sample {
					found = append(found, fmt.Sprintf("%s{%s=%q}", name, l.GetName(), l.GetValue()))
				}
			}
		}
	}
	pinned.Offered.Check(t, "metric", found)

	for _, f := range metrics.Families {
		if scraped[f.Name] == nil {
			t.Errorf("%s is declared, but a scrape does not have it", f.Name)
		}
	}
}
