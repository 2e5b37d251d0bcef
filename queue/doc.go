// Package queue is the job queue: a pure, deterministic state machine over a
// transaction (State), and the typed client of the node (Client).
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
// A job that waits fails when it expires. The newest completed jobs are kept.
//
// An operator may delete delayed and ready jobs (Clear, Delete), and pause a queue. Nothing is
// reserved from a paused queue.
//
// State has no clock, no randomness, no goroutine and no logging. The time, the counter and the
// transaction come with each command (Env), so every replica that applies the same log has the same
// state. DESIGN.md gives the reasons, and buckets.go the layout.
package queue
