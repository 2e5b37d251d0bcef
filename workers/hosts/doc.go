// Package hosts starts the PHP hosts, restarts them when they exit, and replaces them in a reload. It
// does the same for the HTTP process. What a host works on is the business of packages workers and tasks.
//
//	hosts.go       the sets of hosts, and the loop that starts what is due
//	control.go     what hosts and the node tell each other on the control connections
//	bypid.go       what others ask about one host, or do to it
//	shutdown.go    how all hosts are drained and stopped
//	host.go        one process, from its start to its exit
//	generation.go  hosts that were started together, and when one is started again
//	standby.go     a reload: a new generation stands by, and takes over
//	scale.go       sets that follow their load, by the rule of package scaling
//	hangs.go       scripts that hang outside a job
//	revision.go    whether the application wants a reload
//	parent.go      the process that hosts are forked from
//	starter.go     the thread that starts processes
//	log.go         what hosts print
//	status.go      the status of the sets; pages.go has that of the pages
package hosts
