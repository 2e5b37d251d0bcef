package notices

import (
	"strings"
	"testing"
	"time"

	"pogod/raftfsm/lastbackup"
)

func TestAnOverdueBackup(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.hears(minute)

	w.rules.BackupAge = 36 * time.Hour
	w.backup = lastbackup.Record{TakenAt: w.now.Add(-37 * time.Hour).UnixMilli(), Regular: true}
	begun := w.hears(minute, "open backup_overdue backup")[0]
	w.restart()
	w.hears(5 * minute)
	w.backup.TakenAt = w.now.UnixMilli()
	over := w.hears(3*minute, "over backup_overdue backup")[0]

	if !strings.HasPrefix(begun.Text, "The last good backup is 37h old, and [notices] backup_age allows 36h.") ||
		over.Text != "Over after 1h8m: the wait for a good backup." {
		t.Errorf("%s\n%s", begun.body, over.body)
	}
}
