package metrics

import "pogod/server/api"

var (
	backupAge = gauge("cluster_backup_age_seconds",
		"The age of the last good backup; absent before the first.")
	backupOverdue = gauge("cluster_backup_overdue",
		"1 if regular backups were made, and the last is older than [notices] backup_age; absent before the first.")
)

func (s sink) backup(last *api.Backup) {
	if last != nil {
		s.put(backupAge, float64(last.AgeSeconds))
		s.put(backupOverdue, flag(last.Overdue))
	}
}
