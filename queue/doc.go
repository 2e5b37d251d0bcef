// Package queue is the state machine of the job queue. Everything in this folder must be deterministic: every replica
// that applies the same log has the same state. So it has no clock, no randomness, no goroutine, no lock and no
// logging. The time, the counter and the transaction come with each command (Env).
//
// What a node does by itself is in the folders below:
//
//	client     turns calls into commands, and follows the attempts that run on this node
//	search     lists, finds and tallies jobs in this node's copy
//	queuejson  the JSON in which queues and jobs are shown
//	queuetest  runs the state machine for tests
//
// A job is in one state at a time:
//
//	push(delay)            push
//	    │                    │
//	    ▼      due           ▼     reserve
//	delayed ────────────► ready ────────────► reserved ──ack──► completed
//	    ▲                    ▲                 │  │  │
//	    │    back-off, delay │   at once       │  │  └── fail, or its last
//	    └────────────────────┴──── release ◄───┘  │      attempt was spent
//	                                              ▼
//	                         ready ◄── retry ── failed ── forget, purge ──► gone
//
// A job that waits fails when it expires. The newest completed jobs are kept, and can be retried too. A retry makes a
// new job, and the ids of the jobs before it lead there (trails.go).
//
// A job may keep the results of its steps (step.go). While it sleeps, or waits for a signal, it is delayed.
// So it is while it waits for its children (family.go).
//
// A reserved job belongs to the session of a node, until a remote worker accepts it (remote.go).
//
// An operator may delete delayed and ready jobs (Clear, Delete), and pause a queue. Nothing is
// reserved from a paused queue.
//
// apply.go lists the commands. DESIGN.md draws the parts, each of which lists the data that it owns.
package queue
