// Package definitions keeps the queues and schedules that the log replicates in step with this node's configuration
// file. DESIGN.md gives its reasons.
//
//	config.go       what a configuration defines; schedules.go: its schedules
//	editor.go       Editor changes the definitions in force, through the leader
//	submitter.go    Submitter decides which changes this node proposes; proposal.go: how they join those of other nodes
//	saved.go        what the Submitter keeps in the data directory
//	early.go        queues that are created for scripts that start before the commit
//	differences.go  Differences compares the definitions in force with the file
package definitions
