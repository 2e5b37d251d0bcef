package api

import "time"

// The operations for backups.
var (
	CreateBackup = post[Empty, File](v1+"/cluster/backup", Admins, Route{
		ID: "createBackup", Tag: "cluster", Summary: "Stream a backup",
		Description: "If you save it yourself, check its length against Content-Length.",
	})
	ReportBackup = post[BackupReport, BackupNoted](v1+"/cluster/backup/last", Admins, Route{
		ID: "reportBackup", Tag: "cluster", Summary: "Report a good backup",
		Description: `"pogod backup" calls it once the file is saved and checked. The status then shows its age.`,
		Example:     `{"node": "5f3a9c1e7b2d4a60", "file": "/var/backups/pogod/monday.backup", "bytes": 65536, "age_ms": 900}`,
		MaxBody:     2 * ShortBody, Problems: []int{400, 504},
	})
)

// BackupReport is the body of ReportBackup.
type BackupReport struct {
	Node    string `json:"node"` // the id of the node that has made it
	File    string `json:"file"` // where it was saved
	Bytes   int64  `json:"bytes"`
	AgeMS   int64  `json:"age_ms"`            // since it began
	Copied  bool   `json:"copied,omitempty"`  // it was copied away
	Regular bool   `json:"regular,omitempty"` // more will follow, so [notices] backup_age applies from now on
}

// BackupNoted is the answer of ReportBackup.
type BackupNoted struct {
	Noted bool `json:"noted"`
}

// Backup is the last good backup of a cluster.
type Backup struct {
	TakenAt    time.Time `json:"taken_at"` // in cluster time
	AgeSeconds int64     `json:"age_seconds"`
	Node       string    `json:"node"` // the id of the node that has made it
	File       string    `json:"file"` // on the machine that has saved it
	Bytes      int64     `json:"bytes"`
	Copied     bool      `json:"copied"`  // a command has copied it away
	Overdue    bool      `json:"overdue"` // regular backups were made, and the last is older than [notices] backup_age
}
