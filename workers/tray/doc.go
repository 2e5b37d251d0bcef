// Package tray gives a process its jobs without a call for each. A feeder accepts jobs in batches, and lays them into a
// socket. The process takes one, and notes in a file that it has begun, and then that it is done. The feeder acks those
// in batches too. DESIGN.md has the reasons, and php/src/Remote/Tray.php is the other side.
//
// The process inherits three descriptors, which Env names:
//
//	jobs      a socket with one message for each of these:
//	            job ID DEADLINE JSON  a delivery, which must not begin after that Unix millisecond
//	            dry                   no more jobs will come, so close
//	            closed                the acks are committed, and the jobs that have not begun are back
//	notes     a file, to which it appends lines:
//	            B ID               before the delivery's handler begins
//	            D ID               in place of its ack
//	requests  a pipe, with a line for each of these:
//	            open JSON          begin to lay jobs; the JSON says which, and goes to Source
//	            more               the socket is empty
//	            close              it begins no further job, and notes nothing more
//
// A process opens only while it holds no job, and makes no other call to a node from then until it has read "closed".
package tray
