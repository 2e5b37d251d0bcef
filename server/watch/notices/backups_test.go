package notices

import (
	"testing"
	"time"
)

func TestAnOverdueBackup(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.hears(minute)

	w.oldBackup = &OldBackup{TakenAt: w.now.Add(-37 * time.Hour), Limit: 36 * time.Hour}
	begun := w.hears(minute, "open backup_overdue backup")[0]
	w.restart()
	w.hears(5 * minute)
	w.oldBackup = nil
	over := w.hears(3*minute, "over backup_overdue backup")[0]

	if begun.Text != `The last good backup is 37h old, and [notices] backup_age allows 36h. See "pogod cron ls".` ||
		over.Text != "Over after 1h8m: the wait for a good backup." {
		t.Errorf("%s\n%s", begun.body, over.body)
	}
}
