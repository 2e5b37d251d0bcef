// Package raftfsm is the node's member of the Raft group. It has the state machine over the data
// file (FSM), the log, snapshots that only refer to that file, and the Proposer. The Proposer sends
// the node's commands to the leader in numbered batches, so that a command is applied only once,
// however often it is sent.
//
// A command takes this path. Proposer.Propose adds it to a batch, and one batch travels at a time.
// A Submitter takes the batch to the leader (raftfsm/leader, on this node or another), which stamps
// the time and gives the entry to raft. The log is fsynced. FSM.ApplyBatch applies the entry to the
// open transaction of the data file, and the results return along the same path. The data file is
// committed periodically, with fsync. After a crash, raft replays from the log what the file lacks.
//
// DESIGN.md gives the reasons, and the rules that a restart follows.
package raftfsm
