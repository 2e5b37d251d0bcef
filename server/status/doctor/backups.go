package doctor

import (
	"regexp"
	"slices"
	"time"

	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/config"
)

// backups reports the age of the last good backup.
func (p *patient) backups(st *api.Status) {
	const check = "backup"
	if st.Node.IsStarting() || st.Raft.FeatureLevel < lastbackup.Level { // the node cannot know
		return
	}

	isScheduled := slices.ContainsFunc(p.cfg.Schedules, makesBackups)
	isNeeded := p.cfg.Node.Mode != config.ModeDevelopment
	last := st.Backup
	if last == nil {
		if isScheduled {
			p.ok(check, "none yet: a schedule will make the first")
		} else if isNeeded {
			p.warn(check, `add a schedule, as "pogod backup --help" shows`, "none was saved to a file, and no schedule saves any")
		}
		return
	}

	age := time.Duration(last.AgeSeconds) * time.Second
	if last.Overdue {
		p.problem(check, `"pogod cron ls" shows whether its schedule runs; if you want fewer, raise [notices] backup_age`,
			"the last good one is %s old: %q of node %s", age, last.File, last.Node)
		return
	}
	where := "is not copied away"
	if last.Copied {
		where = "was copied away"
	}
	p.ok(check, "the last good one is %s old, and %s: %q of node %s", age, where, last.File, last.Node)
}

// backupToFile does not match a backup to standard output, which is never reported.
var backupToFile = regexp.MustCompile(`pogod backup +(--|[^-])`)

func makesBackups(s config.Schedule) bool { return backupToFile.MatchString(s.Command) }
