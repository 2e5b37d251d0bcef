// Package cron has the schedules: a pure, deterministic state machine over a transaction (State),
// the commands that a leader must propose for it (Planner), and the typed client of the node
// (Client). The subpackage slots says when a schedule is due, and scheduled has the tasks that a
// framework runs inside a schedule.
//
// Each schedule has one next slot:
//
//	defined ──► (from now on) ──skip──► slot ──fire──► slot ──fire──► ... ──► none
//	                 ▲                   │ ▲             │
//	                 │                   │ └─ refused: it stays due
//	               resume ◄── pause ─────┘
//
// Fire and Skip name their slot and the one after it. They change nothing if their slot is no
// longer the next one. A Fire pushes the job in the same entry. DESIGN.md says why.
package cron
