package doctor

import (
	"slices"
	"time"

	"pogod/server/api"
	"pogod/server/config/backupdirs"
)

// backupSchedules reports the schedules that lose backups.
func (p *checker) backupSchedules() {
	for _, text := range backupdirs.Warnings(p.cfg) {
		p.warn("backup", "change the schedule, and move the files that it has made", "%s", text)
	}
}

// lastBackup describes the last good backup, unless a finding is about backups already.
func (p *checker) lastBackup() {
	const check = "backup"
	b := p.status.Backup
	if b == nil || b.Overdue ||
		slices.ContainsFunc(p.status.Problems, func(of api.HealthProblem) bool { return of.About == check }) {
		return
	}

	where := "is not copied away"
	if b.Copied {
		where = "was copied away"
	}
	age := time.Duration(b.AgeSeconds) * time.Second
	p.ok(check, "the last good one is %s old, and %s: %q of node %s", age, where, b.File, b.Node)
}
