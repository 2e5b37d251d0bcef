package wal

import (
	"fmt"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
)

// The limits of Recent, which keeps the entries that followers get next. A single entry may exceed recentBytes.
const (
	recentEntries = 64
	recentBytes   = 32 << 20
)

// Recent is raft's log with its last entries cached in memory. raft's own cache bounds only their
// number, and 64 entries of large jobs take a gigabyte on each node. An entry that was damaged in
// memory is read from the disk. Otherwise it would be sent again and again, and every follower
// would refuse it.
type Recent struct {
	*Log // also provides IsMonotonic

	mu    sync.RWMutex // guards the rest
	last  []*raft.Log  // consecutive
	bytes int          // of their data
}

// NewRecent returns log with an empty cache.
func NewRecent(log *Log) *Recent { return &Recent{Log: log} }

// GetLog implements raft.LogStore.
func (r *Recent) GetLog(index uint64, l *raft.Log) error {
	r.mu.RLock()
	var found *raft.Log
	if n := len(r.last); n > 0 && index >= r.last[0].Index && index <= r.last[n-1].Index {
		found = r.last[index-r.last[0].Index]
	}
	r.mu.RUnlock()
	if found == nil || found.Type == raft.LogCommand && command.CheckEntry(found.Data) != nil {
		return r.Log.GetLog(index, l)
	}
	*l = *found
	return nil
}

// StoreLog implements raft.LogStore.
func (r *Recent) StoreLog(l *raft.Log) error { return r.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore. Its error wraps nothing, because raft returns it for these
// entries, and nobody knows whether the disk has them.
func (r *Recent) StoreLogs(logs []*raft.Log) error {
	if err := r.Log.StoreLogs(logs); err != nil {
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
func (r *Recent) DeleteRange(first, last uint64) error {
	r.mu.Lock()
	r.last, r.bytes = nil, 0
	r.mu.Unlock()
	return r.Log.DeleteRange(first, last)
}
