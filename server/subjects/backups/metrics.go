package backups

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	backupAge = metrics.Gauge("cluster_backup_age_seconds",
		"The age of the last good backup; absent before the first.")
	backupOverdue = metrics.Gauge("cluster_backup_overdue",
		"1 if regular backups were made, and the last is older than [notices] backup_age; absent before the first.")
)

func putMetrics(s metrics.Sink, st *api.Status) {
	if last := st.Backup; last != nil {
		s.Put(backupAge, float64(last.AgeSeconds))
		s.Put(backupOverdue, metrics.Flag(last.Overdue))
	}
}
