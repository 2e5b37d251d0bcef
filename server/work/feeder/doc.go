// Package feeder fills the tray of a process under "pogod work". It accepts and acks jobs in batches, and fetches the
// next batch while the process runs one. Package workers/tray has the notes and the reasons, and
// php/src/Remote/Tray.php is the other side.
//
// The process inherits three descriptors, which Env names:
//
//	answers   a socket with one packet for each of these:
//	            jobs AT DEADLINE JSON  a batch: the place of its first note, a Unix millisecond, and the deliveries
//	            dry                    no more jobs will come, so close
//	            closed                 the acks are committed, and the jobs that have not begun are back
//	notes     the file of its tray
//	requests  a pipe, with a line for each of these:
//	            open JSON              asks for the first batch; the JSON says of which jobs, and goes to Source
//	            more                   asks for the next
//	            close                  it begins no further job, and notes nothing more
//
// A process opens only while it holds no job, and makes no other call to a node from then until it has read "closed".
package feeder
