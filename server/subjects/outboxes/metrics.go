package outboxes

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	outboxWaiting = metrics.Gauge("cluster_outbox_waiting_rows",
		"Rows in the outbox at its last sweep. The first 1,000 "+
			"outboxes have series: those with trouble, then the others by name.", "outbox")
	outboxRefused = metrics.Gauge("cluster_outbox_refused_rows", "Those of them whose last push was refused.", "outbox")
	outboxOldest  = metrics.Gauge("cluster_outbox_oldest_row_age_seconds",
		"The age of the oldest of them, which grows also without a sweep; absent while none waits.", "outbox")
	outboxSwept = metrics.Gauge("cluster_outbox_last_sweep_age_seconds",
		"The time since a sweeper has reported on the outbox; absent if none ever has.", "outbox")
	outboxReceipts = metrics.Gauge("cluster_outbox_receipts", "Receipts that are kept for the outbox's rows.",
		"outbox")
	outboxesTroubled = metrics.Gauge("cluster_outboxes_troubled",
		"Outboxes whose rows pile up, or that are in use while nobody sweeps them; absent without outboxes.")
)

func putOutboxes(s metrics.Sink, l api.OutboxList) {
	if l.Total > 0 {
		s.Put(outboxesTroubled, float64(l.Troubled))
	}

	for _, o := range l.First(metrics.MaxSeries).Outboxes {
		s.Put(outboxWaiting, float64(o.Waiting), o.Name)
		s.Put(outboxRefused, float64(o.Refused), o.Name)
		s.Put(outboxReceipts, float64(o.Receipts), o.Name)
		if o.OldestAge != nil {
			s.Put(outboxOldest, *o.OldestAge, o.Name)
		}
		if o.SweptAgo != nil {
			s.Put(outboxSwept, *o.SweptAgo, o.Name)
		}
	}
}
