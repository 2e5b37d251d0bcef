// Package migrate turns data of the first format (release 0.1) into the second, so that the state machines know
// only one. docs/release-notes.md has the operator's view.
//
// The old files are only read. Entries that the data file lacks are applied by the rules of their own release
// (state.go, rules.go, operate.go), in a transaction that is never committed: today's rules would number leases
// differently, and a later ack would miss its job. The result is written to a new file (convert.go), which today's
// state machine verifies. It becomes a snapshot at the old log's last entry, with an empty log after it.
//
// # A kill at any point
//
// The new files are made in migrating/. Moving the old log away decides: before that, the next start begins
// again, and after it, the next start moves the remaining files. No earlier pogod starts without its log, so none can
// accept a job in between.
//
// # A cluster
//
// Only one member migrates, and the others receive its data file as any member that lags (choose.go). That must be
// the one with the newest log, so the members wait until all voters have said where their logs end. The choice is
// kept in migrated.json, for members that come later.
package migrate
