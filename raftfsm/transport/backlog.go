package transport

import "github.com/hashicorp/raft"

// A member that lags syncs once for each append. With raft's 64 entries, one that needs 500 ms for a sync would fall
// behind at 128 entries a second. If the other follower then died, nothing would be committed until it had caught up.
// raft's own limit stays low, because it allocates that many pointers for every append and every commit.

const (
	// RaftEntries is how many entries raft is to put into an append.
	RaftEntries = 64
	// backlogEntries is how many a full append is extended to. Config.Load still bounds its bytes.
	backlogEntries = 4096
)

// withBacklog returns the entries of an append, and if that is full, also those that follow in the log.
func (s *sender) withBacklog(entries []*raft.Log) []*raft.Log {
	if len(entries) < RaftEntries || s.stub == nil {
		return entries
	}
	for len(entries) < backlogEntries {
		next := s.stub(entries[len(entries)-1].Index + 1)
		if next == nil {
			break
		}
		entries = append(entries, next)
	}
	return entries
}
