// Package compare finds members of a cluster whose states differ, though they have applied the same entries.
//
// # One comparison
//
//  1. The leader writes Compare to the log. Each member commits after that entry, and slowly hashes a view of that
//     commit while it applies later entries (raftfsm/compare.go).
//  2. The leader asks each member for its digest (gather.go). Digests do not travel in batches, because a member that
//     differs may not agree on whose session is live.
//  3. The state of more than half of the voters is right (right.go). The leader writes the Result to the log, so it
//     outlasts a leader, and every node can tell of it.
//  4. Each member reads its own part of that result (finding.go). One that differs stops, fetches another data file,
//     and keeps its own aside. raftfsm/DESIGN.md describes that repair.
//
// A difference that no majority decides stays undecided until the operator does, or all voters agree.
//
// A leader that is replaced drops its comparison, and the next one finds it due (due.go).
//
// # No false alarm
//
// A member that is down, lags or restarts gives no digest, and nothing is concluded about it. A difference stands until
// its member is seen to agree, or is removed.
package compare
