package doctor

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/backupdirs"
)

// backupSchedules reports the schedules that lose backups.
func (p *patient) backupSchedules() {
	for _, text := range backupdirs.Warnings(p.cfg) {
		p.warn("backup", "change the schedule, and move the files that it has made", "%s", text)
	}
}

// backups reports the age of the last good backup.
func (p *patient) backups(st *api.Status) {
	const check = "backup"
	if st.Node.IsStarting() { // the node cannot know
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
	p.backupFile(check, st)
}

// backupFile looks for the file of the last good backup. A missing one is only a warning: a command on another machine
// may have saved it, or somebody may have moved it.
func (p *patient) backupFile(check string, st *api.Status) {
	const makeAnother = `unless you know that it is safe elsewhere, make a new one: "pogod backup --help" shows how`
	last := st.Backup
	about := describeBackup(last)
	isItsPeer := func(m api.Member) bool { return !m.Self && m.ID == last.Node }

	dir := filepath.Dir(last.File)
	info, err := os.Stat(last.File)
	isMissing := errors.Is(err, fs.ErrNotExist)
	switch {
	case err == nil && (info.Size() == last.Bytes || last.Copied): // --copy may encrypt it in its place
		p.ok(check, "%s", about)
	case slices.ContainsFunc(st.Raft.Members, isItsPeer):
		p.ok(check, `%s; only "pogod doctor" on that node can tell whether the file is still there`, about)
	case isMissing && last.Copied && existingParent(dir) == dir: // as after a --copy that moves it
		p.ok(check, "%s; only the copy is left, which is not checked", about)
	case isMissing:
		p.warn(check, makeAnother, "%s; but this machine has no such file", about)
	case err != nil:
		p.warn(check, "check as another user that it is still there", "%s; but it cannot be seen: %v", about, err)
	default:
		p.warn(check, makeAnother, "%s; but the file has %d bytes, and had %d", about, info.Size(), last.Bytes)
	}
}

func describeBackup(b *api.Backup) string {
	where := "is not copied away"
	if b.Copied {
		where = "was copied away"
	}
	age := time.Duration(b.AgeSeconds) * time.Second
	return fmt.Sprintf("the last good one is %s old, and %s: %q of node %s", age, where, b.File, b.Node)
}

// backupToFile does not match a backup to standard output, which is never reported.
var backupToFile = regexp.MustCompile(`pogod backup +(--|[^-])`)

func makesBackups(s config.Schedule) bool { return backupToFile.MatchString(s.Command) }
