package metrics

import "pogod/server/watch/outboxes"

// maxOutboxSeries is how many outboxes have their own series.
const maxOutboxSeries = 1000

var (
	outboxWaiting = gauge("cluster_outbox_waiting_rows", "Rows in the outbox at its last sweep. The first 1,000 "+
		"outboxes have series: those with trouble, then the others by name.", "outbox")
	outboxRefused = gauge("cluster_outbox_refused_rows", "Those of them whose last push was refused.", "outbox")
	outboxOldest  = gauge("cluster_outbox_oldest_row_age_seconds",
		"The age of the oldest of them, which grows also without a sweep; absent while none waits.", "outbox")
	outboxSwept = gauge("cluster_outbox_last_sweep_age_seconds",
		"The time since a sweeper has reported on the outbox; absent if none ever has.", "outbox")
	outboxReceipts   = gauge("cluster_outbox_receipts", "Receipts that are kept for the outbox's rows.", "outbox")
	outboxesTroubled = gauge("cluster_outboxes_troubled",
		"Outboxes whose rows pile up, or that are in use while nobody sweeps them; absent without outboxes.")
)

func (s sink) outboxes(l outboxes.List) {
	if l.Total > 0 {
		s.put(outboxesTroubled, float64(l.Troubled))
	}

	for _, o := range l.First(maxOutboxSeries).Outboxes {
		s.put(outboxWaiting, float64(o.Waiting), o.Name)
		s.put(outboxRefused, float64(o.Refused), o.Name)
		s.put(outboxReceipts, float64(o.Receipts), o.Name)
		if o.OldestAge != nil {
			s.put(outboxOldest, *o.OldestAge, o.Name)
		}
		if o.SweptAgo != nil {
			s.put(outboxSwept, *o.SweptAgo, o.Name)
		}
	}
}
