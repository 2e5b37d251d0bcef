// Package tray lets a process take short jobs without a call for each. Its feeder, a node or "pogod work", hands it a
// batch of deliveries. The process runs them in their order, and notes in a file how far it has come. DESIGN.md has the
// reasons. phpext/ext/tray.c and php/src/Remote/Tray.php are the other side.
//
// Both only append to that file. Its first line names the process, and each batch adds two lines:
//
//	L ID ID ID    the feeder lays these deliveries
//	BDBDBT        a byte for each note
//
// The notes are:
//
//	B   the process begins the next job
//	D   that job is done, and the feeder is to ack it
//	T   the feeder takes the other jobs back
//
// The process is told where its first note must land. It reads each note back from its place, and one that is not there
// does not count. So the order in the file decides who has a job. After such a note, and after any request to its
// feeder or a node, the process forgets the batch. It also begins no job after the batch's deadline.
package tray
