// Package progress keeps a single node's record of which reserved jobs have begun, and which are done.
//
// The replicated state cannot tell a job that waited in its node from one that ran, and an ack reaches the log later
// than its script has sent it. So the node writes "begun" before a delivery goes out, and "done" when its script acks.
// A script that takes its jobs from a tray writes both itself, into a file beside the record. The node copies them
// before it empties that. Nothing is ever synced, because the page cache outlives the process.
//
// After a kill, the next process settles the jobs of the old session by the record. After a power cut the file may
// hold an older version, in which a job that has run has not begun. So a record says nothing unless all this holds:
//
//   - It is whole.
//   - It is of this boot of the machine, and the disk was not attached anew.
//   - It is of that session.
//   - It knew of the log's last entry. This finds a file system that has failed and was mounted again, and the time of
//     an earlier release. It misses only a page that the kernel wrote back between that entry and the failure.
//
// A cluster ends the session of a dead node before the node is back, so its members keep no record.
package progress
