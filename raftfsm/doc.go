// Package raftfsm is the node's member of the Raft group. It has the state machine over the data
// file (FSM), snapshots that only refer to that file, backups and recovery. The FSM drives the state
// machines that machines.go lists. Package wal is the log, and package transport wraps the
// connections to the other members. Packages proposer and leader build on this one.
//
// A command takes this path. Package proposer adds it to a batch, and one batch travels at a time.
// A Submitter takes the batch to the leader (raftfsm/leader, on this node or another), which stamps
// the time and gives the entry to raft. The log is fsynced. FSM.ApplyBatch applies the entry to the
// open transaction of the data file, and the results return along the same path. The data file is
// committed periodically, with fsync. After a crash, raft replays from the log what the file lacks.
//
// DESIGN.md gives the reasons, and the rules that a restart follows.
package raftfsm
