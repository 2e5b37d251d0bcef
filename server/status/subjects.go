package status

import "pogod/server/api"

// Subjects are what the status, the notes and the reports speak of. Each looks after its own part of them.
type Subjects struct {
	Readiness    *Readiness
	Members      *Members
	Time         Time
	Disk         *Disk
	Store        *Store
	Outboxes     Outboxes
	Processes    *Processes
	Unserved     *Unserved
	Certificates *Certificates
	Backups      *Backups
	Hub          Hub
	State        State

	Comparison func() *api.Comparison // see LastComparison
}
