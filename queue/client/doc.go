// Package client is a node's typed access to the queues. It turns calls into commands for the log, and their results
// into errors. Nothing here is replicated, so it may use clocks and locks.
//
//	Pusher      pushes, after the checks that need no log
//	Attempts    follows the attempts that run on this node, and settles them
//	Operator    pauses, limits, retries and deletes
//	Statistics  reads the figures of queues, and reports the calls that this node has refused
//
// Client has them all, and the lists of package search.
package client
