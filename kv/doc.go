// Package kv is the state machine of locks and small values, and a node's client of it. DESIGN.md gives the reasons.
//
// Locks and values are two spaces with the same layout in the data file. Integers in keys are big-endian.
//
//	kv                 "state"           the clock, the sizes and the counters
//	kv/locks           name              a record
//	kv/locks-expiry    second | name     nothing; second is the first whole one at which the record has expired
//	kv/locks-tied      session | name    nothing
//	kv/values          key               a record
//	kv/values-expiry   second | key      nothing
//
// State is pure: it has no clock, no randomness and no goroutine. Client has those.
package kv
