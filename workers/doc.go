// Package workers gives jobs to this node's PHP processes.
//
// Runners serves each [[worker]], and the schedules. Whatever takes jobs is a runner, and there are four kinds:
//
//	loop      a worker script, which calls Next or Wait
//	reserver  a script that calls pogo_queue_reserve
//	launcher  starts the script or command of a schedule, one process for each job
//	pollLine  the remote workers that poll for the same queues, through Remote
//
// The matcher sums their credits, and the leader reserves that many jobs. No message delivers them: the node finds them
// in its own replicated state. Whenever entries were applied or a runner came free, a round of reconcile compares the
// reservations of the node's session with the attempts that run. It starts what is missing, and interrupts what the
// state no longer has.
//
// A reserved job passes through three packages:
//
//	ahead     it waits for a free process, or goes back
//	attempts  it runs, and may time out or be interrupted
//	owed      its end is not committed yet
//
// DESIGN.md explains the locks. Inspector shows what an attempt does now.
//
// Package progress records on a single node which of them have begun, for the start after a kill. Package outlived
// frees the jobs of scripts that have died with their node.
//
// Package hosts starts and replaces the PHP processes, package tasks serves pogo_dispatch, and package joblog writes
// the log's lines about an attempt. Package takers finds out whether the holder of a lock still runs.
// Package daemons keeps the commands of [[daemon]] running. A feeder hands a script several jobs at once,
// by package tray.
package workers
