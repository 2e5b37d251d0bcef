// Package definitions keeps the queues and schedules that the log replicates in step with this node's configuration
// file. DESIGN.md gives its reasons.
//
// Submitter decides which changes this node proposes, and Editor makes them through the leader. Differences compares
// the definitions in force with the file.
package definitions
