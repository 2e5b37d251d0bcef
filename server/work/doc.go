// Package work is "pogod work": a supervisor that runs remote workers on their machine. DESIGN.md has its reasons.
//
//	supervisor.go  the loop, which owns all state, from the start to the end of a drain
//	command.go     one command: its places, their restarts, and how it follows its load
//	process.go     one process with its descendants
//	outlet.go      what the processes and the supervisor print
//	beats.go       when a beat is sent, and what follows from its answer
//	releases.go    gives back the jobs of processes that have ended
//	trays.go       connects the processes with work_ahead to package feeder
//	nodes.go       the calls to the nodes
//	health.go      the health check
package work
