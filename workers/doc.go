// Package workers gives jobs to this node's PHP processes, and follows their attempts. Package hosts
// starts and replaces those processes, and package tasks serves pogo_dispatch.
//
// Runners serves each [[worker]], and the schedules. A runner is a PHP process that runs a worker script
// and asks for jobs, in a host or on the command line. One that waits in Next is a credit: the leader
// learns how many there are and reserves that many jobs. No message delivers them: the node finds them in
// its own replicated state. Whenever entries were applied or a runner came free, reconcile compares the
// reservations of the node's session with the attempts that run. It starts what is missing, and
// interrupts what the state no longer has.
package workers
