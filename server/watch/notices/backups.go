package notices

import (
	"fmt"
	"time"
)

// OldBackup says that the last good backup is older than its limit.
type OldBackup struct {
	TakenAt time.Time
	Limit   time.Duration
}

// overdue finds nothing for nil.
func overdue(b *OldBackup, now time.Time) finding {
	if b == nil {
		return finding{}
	}
	return finding{
		topic: topic{BackupOverdue, "backup"}, since: b.TakenAt.Add(b.Limit), begins: true, lasts: true,
		text: func() string {
			return fmt.Sprintf(`The last good backup is %s old, and [notices] backup_age allows %s. See "pogod cron ls".`,
				lasting(now.Sub(b.TakenAt)), lasting(b.Limit))
		},
	}
}
