package raftfsm

import (
	"fmt"

	"github.com/hashicorp/raft"
)

// After installing a data file raft empties the log, even entries after the file's end, and still believes that the
// log ends where it did. So a file is installed only over a log that ends before it. Otherwise:
//
//   - The log has the file's last entry. The logs agree up to there, and later entries may count for a commit. The
//     file is refused, but the sender hears that it was installed and continues with entries. This also helps a sender
//     whose file cannot grow because it needs this node to commit.
//   - The log has another history, which no majority has. A new process replaces it with the file, see fits.

// end returns the entry at which the snapshot ends, 0 for none.
func (s *snapshotStore) end() uint64 {
	if m := s.marker(); m != nil {
		return m.Meta.Index
	}
	return 0
}

// awaitSync is wal.Log.AwaitSync, if there is a log.
func (s *snapshotStore) awaitSync(index uint64) error {
	if s.log == nil {
		return nil
	}
	return s.log.AwaitSync(index)
}

// has reports whether this node already has everything that a snapshot holds.
func (s *snapshotStore) has(meta *raft.SnapshotMeta) bool {
	if meta.Index <= s.end() {
		return true
	}
	return s.log != nil && s.log.TermOf(meta.Index) == meta.Term
}

// giveUp is wal.Log.GiveUp for the entries that a snapshot would replace.
func (s *snapshotStore) giveUp(meta *raft.SnapshotMeta) error {
	if s.log == nil || s.log.GiveUp == nil {
		return nil
	}
	_, last, err := s.log.Indexes()
	if err == nil && last >= meta.Index { // the log has a different entry there
		if err = s.log.GiveUp(meta.Index); err != nil {
			s.log.Fail(err)
		}
	}
	return err
}

// beginAnew stops the node if its log does not end before the snapshot that it just received. A new
// process then empties the log, and continues from the snapshot.
func (s *snapshotStore) beginAnew(meta *raft.SnapshotMeta) error {
	if s.log == nil {
		return nil
	}
	_, last, err := s.log.Indexes()
	if err != nil || last < meta.Index {
		return err
	}
	err = fmt.Errorf("%w: its log has entries up to %d that no majority stored, and the data file of another node, "+
		"up to entry %d, replaces them", ErrRestart, last, meta.Index)
	s.log.Fail(err)
	return err
}
