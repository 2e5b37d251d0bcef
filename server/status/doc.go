// Package status says how a running node is: whether it is ready, what its status document shows, and which notes it
// has. A note is a problem of a node that still serves. The package reads the node's parts, and changes none of them.
//
// These put the whole together:
//
//	ready.go      Readiness: why the node does not serve
//	document.go   Document: /status; unserving.go: the same before the node serves
//	notes.go      Notes: all notes, in their order
//	watch.go      Watch logs each problem when it begins, and when it ends
//	report.go     Reports: what the node tells other members about itself
//
// Each of the other files looks after one subject, with its part of the status and its notes: members.go, clock.go,
// disk.go, store.go (locks and values), certificates.go, processes.go, queues.go, unserved.go, schedules.go, hub.go,
// outboxes.go, comparison.go and times.go. subjects.go lists them, and parts.go declares what they need of the node.
//
// Set the exported fields of a type before its first use. From then on it is safe for concurrent use, except for Watch.
package status
