package raftfsm

import (
	"fmt"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
)

// What recent keeps: entries that followers are sent next. One alone may be larger.
const (
	recentEntries = 64
	recentBytes   = 32 << 20
)

// recent is raft's log with its last entries in memory. raft's own cache bounds their number
// alone, and 64 entries of large jobs are a gigabyte on each node. An entry that has changed in
// memory is read from the disk: it would be sent again and again, and refused by each follower.
type recent struct {
	*logStore // IsMonotonic, too

	mu    sync.RWMutex // guards the rest
	last  []*raft.Log  // consecutive
	bytes int          // of their data
}

func newRecent(log *logStore) *recent { return &recent{logStore: log} }

// GetLog implements raft.LogStore.
func (r *recent) GetLog(index uint64, l *raft.Log) error {
	r.mu.RLock()
	var found *raft.Log
	if n := len(r.last); n > 0 && index >= r.last[0].Index && index <= r.last[n-1].Index {
		found = r.last[index-r.last[0].Index]
	}
	r.mu.RUnlock()
	if found == nil || found.Type == raft.LogCommand && command.CheckEntry(found.Data) != nil {
		return r.logStore.GetLog(index, l)
	}
	*l = *found
	return nil
}

// StoreLog implements raft.LogStore.
func (r *recent) StoreLog(l *raft.Log) error { return r.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore. What it fails with is opaque: raft answers it to the
// entries, of which nobody knows whether the disk has them.
func (r *recent) StoreLogs(logs []*raft.Log) error {
	if err := r.logStore.StoreLogs(logs); err != nil {
		return fmt.Errorf("store entries in the log: %v", err) //nolint:errorlint // see above
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	for _, l := range logs {
		if n := len(r.last); n > 0 && l.Index != r.last[n-1].Index+1 {
			r.last, r.bytes = nil, 0
		}
		r.last = append(r.last, l)
		r.bytes += len(l.Data)
	}

	for len(r.last) > recentEntries || len(r.last) > 1 && r.bytes > recentBytes {
		r.bytes -= len(r.last[0].Data)
		r.last[0] = nil
		r.last = r.last[1:]
	}
	return nil
}

// DeleteRange implements raft.LogStore.
func (r *recent) DeleteRange(first, last uint64) error {
	r.mu.Lock()
	r.last, r.bytes = nil, 0
	r.mu.Unlock()
	return r.logStore.DeleteRange(first, last)
}
