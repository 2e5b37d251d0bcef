package backups

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/subjects"
)

var (
	overdue = &subjects.Kind{Name: "backup_overdue", About: "backup", One: "the wait for a good backup", IsShared: true}
	// A new node is not expected to have one at once.
	noBackup = &subjects.Kind{Name: "no_backup", About: "backup", Patience: time.Hour, IsShared: true}
	fileGone = &subjects.Kind{Name: "backup_file", About: "backup"}
)

// backupToFile does not match a backup to standard output, which is never reported.
var backupToFile = regexp.MustCompile(`pogod backup +(--|[^-])`)

func makesBackups(s config.Schedule) bool { return backupToFile.MatchString(s.Command) }

func (s *subject) problems() []subjects.Problem {
	cfg, last, file := s.Current(), s.doc(), s.file.Get()
	switch {
	case last == nil && cfg.Node.Mode != config.ModeDevelopment && !slices.ContainsFunc(cfg.Schedules, makesBackups):
		return []subjects.Problem{{
			Kind: noBackup, Text: "no backup was saved to a file, and no schedule saves any",
			Advice: `make one with "pogod backup jobs.backup", and add a schedule, as "pogod backup --help" shows`,
		}}
	case last != nil && last.Overdue:
		limit := cfg.Notices.BackupAge
		return []subjects.Problem{{
			Kind: overdue, Name: "backup", Level: api.Broken, Since: last.TakenAt.Add(limit),
			Text: fmt.Sprintf("the last good backup is %s old, and [notices] backup_age allows %s",
				subjects.Lasting(time.Duration(last.AgeSeconds)*time.Second), subjects.Lasting(limit)),
			Advice: `"pogod cron ls" shows whether its schedule runs; if you want fewer, raise backup_age`,
		}}
	case file.fault != "" && file.of == s.Last():
		// Only a warning: a command on another machine may have saved it, or somebody may have moved it.
		return []subjects.Problem{{
			Kind: fileGone, Text: fmt.Sprintf("the last good backup is %q, but %s", file.of.File, file.fault),
			Advice: `unless you know that it is safe elsewhere, make a new one with "pogod backup jobs.backup"`,
		}}
	}
	return nil
}

// fileCheck says what is wrong with the file of a backup; "": nothing is known to be.
type fileCheck struct {
	of    lastbackup.Record
	fault string
}

func (s *subject) checkFile() {
	if last := s.Last(); last.TakenAt != 0 && !s.IsPeer(last.Node) {
		s.file.Set(fileCheck{last, faultOfFile(last)})
	}
}

// faultOfFile finds none if the node's user may not look.
func faultOfFile(last lastbackup.Record) string {
	info, err := os.Stat(last.File)
	switch {
	case err == nil && info.Size() != last.Bytes && !last.Copied: // --copy may encrypt it in its place
		return fmt.Sprintf("the file has %d bytes, and had %d", info.Size(), last.Bytes)
	case !errors.Is(err, fs.ErrNotExist):
		return ""
	}

	if _, err := os.Stat(filepath.Dir(last.File)); err == nil && last.Copied { // --copy may move it
		return ""
	}
	return "this machine has no such file"
}
