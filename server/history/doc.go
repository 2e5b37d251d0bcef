// Package history records how many jobs were pushed, done, failed and released, and how long they waited and ran: in
// total, by queue and by name. It also samples the processes of this node, for up to 64 hosts (processes.go).
// And it keeps the figures of this node's pages (pages.go), which package traffic describes.
//
// The jobs that pogod itself pushes count only for their queues: dead letters, notices and webhooks. Otherwise each
// failure would add a completed job to the total.
//
// It is outside Raft. Every node applies every entry, so each records the whole cluster by itself:
//
//	state machine ──► recorder ──► Collect, each second ──► rings ──► answers
//	                  (tallies)                               └─────► Save
//
// The recorder runs while an entry is applied, so it only adds to numbers. It shares its lock with nobody but Collect,
// which takes the tallies away. Answers and Save read steps that never change, and hold no lock meanwhile.
//
// # Time
//
// An event is dated by its entry's cluster time, so a node that catches up fills in what it has missed. A step is a
// hole if the node applied no entry of it and was not in touch with its cluster. Each step knows its own time, and
// replaces only the one at its place in the ring. So time may leap or go back, and what was recorded before a wrong
// leap is still there after the reset.
//
// No entry is counted twice: the file has the last index that was counted, and the id of its log. A restore or a
// recovery begins a new log, whose indexes start again. A received data file changes the epoch, but not the log.
//
// # Limits
//
// 200 queues and 200 names have a place (places.go). The rest is counted as "other", so totals are exact. With every
// step, place and bucket full, memory and file each stay below 64 MiB, or below what Keep allows (fold.go). A step
// stores nothing for an idle queue or name.
//
// A quantile lies in the same bucket as the true value, and between the least and the greatest time of its step. A
// bucket ends at most at 1.5 times its beginning, so that is the worst error. Times that spread over several buckets
// give a few percent. All times above 3.5 hours share one bucket.
package history
