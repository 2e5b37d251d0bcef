package faults_test

import (
	"time"

	"pogod/cluster_test/harness"
)

// The last backup of the story, and how it is checked.

// reportBackup leaves a backup that is overdue, because nothing else shows that it is stored as a regular one.
func (s *story) reportBackup() {
	const age = 30 * 24 * time.Hour
	askAPI(s.Node, "POST", "cluster/backup/last", asJSON(fields{
		"node": "5f3a9c1e7b2d4a60", "file": "/var/backups/monday.backup", "bytes": 65536,
		"age_ms": age.Milliseconds(), "copied": true, "regular": true,
	}))

	s.Backup = lastBackupOn(s.Node)
	if s.Backup["overdue"] != true {
		s.T.Fatalf("the last backup is %v", s.Backup)
	}
}

// lastBackupOn returns what a node says of the last backup, without its age; nil: there is none.
func lastBackupOn(n *harness.Node) fields {
	n.T.Helper()
	last, _ := askAPI(n, "GET", "overview", "")["backup"].(map[string]any)
	delete(last, "age_seconds")
	return last
}

func (o *opening) hasLastBackup(n *harness.Node) {
	if o.Backup == nil {
		return
	}
	for _, difference := range differences("the last backup", o.Backup, lastBackupOn(n)) {
		o.T.Error(difference)
	}
}
