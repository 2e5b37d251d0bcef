package node

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"pogod/internal/clock"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/leader"
	"pogod/workers/progress"
)

// openProgress reads the record of which jobs had begun, and ties it to the group's log. It returns nil if the node
// has none. A single node goes on with it. A member has one only at its first start after "pogod cluster init".
func (n *node) openProgress(group *raftfsm.Config) (*progress.Record, error) {
	path := n.dir.File(progress.File)
	if _, err := os.Stat(path); n.cluster != nil && errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}

	record, err := progress.Open(progress.Config{
		Path: path, Cache: progress.CacheOf(n.dir.Path), Clock: clock.System(), Log: n.log,
	})
	if err == nil && n.cluster != nil {
		err = record.Remove()
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", raftfsm.ErrDisk, err)
	}

	group.Appending = record.Appending
	if n.cluster == nil {
		n.progress = record
		group.OtherWrites = map[string]*disk.Pending{progress.File: &record.Writes}
	}
	return record, nil
}

// leftovers returns what settles the jobs of the node's last process, or nil. Beside another voter, the node could
// open a session and run jobs before it first leads.
func (n *node) leftovers(record *progress.Record) leader.Leftovers {
	onlyVoter := n.cluster == nil || slices.Equal(n.group.Voters(), []string{n.dir.NodeID()})
	if record == nil || !onlyVoter {
		return nil
	}
	record.ScriptsGoOn = n.scripts.AnyRuns()
	return record.Leftovers
}
