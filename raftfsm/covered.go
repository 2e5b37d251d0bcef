package raftfsm

import "github.com/hashicorp/raft"

// raft looks for the previous entry of an append only in the log, or at the very end of all that it has. If that entry
// is in the snapshot, raft refuses the append. The leader then goes back until it sends its data file, hears that the
// file is installed, and tries the same append again, for ever. One lost answer after a data file is enough for that.

// afterSnapshot returns an append without the part that only the snapshot holds. That part was committed, so every
// leader has the same entries there. An append that contradicts the snapshot is left for raft to refuse.
func (s *snapshotStore) afterSnapshot(a *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	m := s.marker()
	if m == nil || a.PrevLogEntry > m.Meta.Index || a.PrevLogEntry == 0 && len(a.Entries) == 0 {
		return a
	}
	if first, err := s.log.FirstIndex(); err != nil || first > 0 && first <= max(a.PrevLogEntry, 1) {
		return a // raft can compare it with the log
	}

	covered, rest := position{a.PrevLogEntry, a.PrevLogTerm}, a.Entries
	for len(rest) > 0 && rest[0].Index <= m.Meta.Index {
		covered, rest = position{rest[0].Index, rest[0].Term}, rest[1:]
	}
	if covered.term > m.Meta.Term || covered.index == m.Meta.Index && covered.term != m.Meta.Term {
		return a
	}

	after := *a
	after.PrevLogEntry, after.PrevLogTerm, after.Entries = 0, 0, rest // raft checks no previous entry 0

	// raft would commit up to the end of its own log, where entries of an earlier leader may be.
	after.LeaderCommitIndex = min(a.LeaderCommitIndex, a.PrevLogEntry+uint64(len(a.Entries)))
	return &after
}
