package status

import (
	"time"

	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/watch/notices"
)

// Backups shows the last good backup. It waits for nothing.
type Backups struct {
	Last        func() lastbackup.Record
	ClusterTime func() int64          // in unix milliseconds
	Current     func() *config.Config // the configuration in effect
}

// Doc returns nil if no backup was reported.
func (b *Backups) Doc() *api.Backup {
	last := b.Last()
	if last.TakenAt == 0 {
		return nil
	}

	age := time.Duration(max(b.ClusterTime()-last.TakenAt, 0)) * time.Millisecond
	limit := b.Current().Notices.BackupAge
	return &api.Backup{
		TakenAt: time.UnixMilli(last.TakenAt).UTC(), AgeSeconds: int64(age.Seconds()),
		Node: last.Node, File: last.File, Bytes: last.Bytes, Copied: last.Copied,
		Overdue: last.Regular && limit > 0 && age > limit,
	}
}

// Overdue returns what a notice needs, or nil while no backup is overdue.
func (b *Backups) Overdue() *notices.OldBackup {
	doc := b.Doc()
	if doc == nil || !doc.Overdue {
		return nil
	}
	return &notices.OldBackup{TakenAt: doc.TakenAt, Limit: b.Current().Notices.BackupAge}
}
