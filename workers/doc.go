// Package workers gives jobs to this node's PHP processes.
//
// Runners serves each [[worker]], and the schedules. A runner is a PHP process that runs a worker script
// and asks for jobs, in a host or on the command line. One that waits in Next is a credit: the leader
// learns how many there are and reserves that many jobs. No message delivers them: the node finds them in
// its own replicated state. Whenever entries were applied or a runner came free, reconcile compares the
// reservations of the node's session with the attempts that run. It starts what is missing, and
// interrupts what the state no longer has.
//
// A reserved job passes through three packages:
//
//	ahead     it waits for a free process, or goes back
//	attempts  it runs, and may time out or be interrupted
//	owed      its end is not committed yet
//
// Three types of this package have those who take jobs:
//
//	loops      worker scripts, which call Next or Wait
//	reservers  scripts that call pogo_queue_reserve, and the limits of what scripts hold
//	programs   the scripts and commands of schedules, one process for each job
//
// Remote serves the workers that take their jobs over HTTP, and package polls has their calls and offers.
//
// The matcher pairs the two sides, and Runners does what it has decided. DESIGN.md explains the locks.
// Inspector shows what an attempt does now.
//
// Package progress records on a single node which of them have begun, for the start after a kill.
//
// Package hosts starts and replaces the PHP processes, package tasks serves pogo_dispatch, and package joblog writes
// the log's lines about an attempt. Package takers finds out whether the holder of a lock still runs.
// Package daemons keeps the commands of [[daemon]] running.
package workers
