// Package kv is the state machine of locks and small values, and a node's client of it. DESIGN.md gives the reasons.
//
// Locks and values are two spaces with the same layout in the data file. Integers in keys are big-endian.
//
//	kv               "state"            the clock, the last serials and the totals
//	kv/locks         second | serial    a record; second is the first whole one at which it has expired
//	kv/locks-tied    session | name     nothing
//	kv/values        second | serial    a record
//
// State is pure: it has no clock, no randomness and no goroutine. Client has those.
package kv
