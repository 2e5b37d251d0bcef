package wal

import (
	"slices"
	"sync"
	"weak"

	"github.com/hashicorp/raft"
)

const (
	// The limits of the last entries, which are sent and applied next. A single entry may exceed recentBytes.
	recentEntries = 256
	recentBytes   = 16 << 20

	// sharedFrom is the size from which a second copy of an entry costs more than a weak pointer.
	sharedFrom = 256 << 10
)

// cache keeps the last entries. It also finds a large entry that is in memory anyway, because it is being sent or
// waits for its commit. So all who need it at that time share one copy.
type cache struct {
	mu     sync.RWMutex                          // guards the rest
	last   []*raft.Log                           // consecutive
	bytes  int                                   // of their data
	shared [recentEntries]weak.Pointer[raft.Log] // by the remainder of the index
}

// find returns an entry, or nil.
func (c *cache) find(index uint64) *raft.Log {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if n := len(c.last); n > 0 && index >= c.last[0].Index && index <= c.last[n-1].Index {
		return c.last[index-c.last[0].Index]
	}
	if l := c.shared[index%recentEntries].Value(); l != nil && l.Index == index {
		return l
	}
	return nil
}

// add keeps the entry that was appended last.
func (c *cache) add(l *raft.Log) {
	c.share(l)

	c.mu.Lock()
	defer c.mu.Unlock()
	if n := len(c.last); n > 0 && l.Index != c.last[n-1].Index+1 {
		c.last, c.bytes = nil, 0
	}
	c.last = append(c.last, l)
	c.bytes += len(l.Data)
	for len(c.last) > recentEntries || len(c.last) > 1 && c.bytes > recentBytes {
		c.bytes -= len(c.last[0].Data)
		c.last[0] = nil
		c.last = c.last[1:]
	}
}

// share lets find return a large entry for as long as somebody else keeps it.
func (c *cache) share(l *raft.Log) {
	if len(l.Data) < sharedFrom {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.shared[l.Index%recentEntries] = weak.Make(l)
}

// remove forgets the entries from first to last, which begin or end the log.
func (c *cache) remove(first, last uint64) {
	isRemoved := func(l *raft.Log) bool { return l != nil && l.Index >= first && l.Index <= last }
	c.mu.Lock()
	defer c.mu.Unlock()

	c.last = slices.DeleteFunc(c.last, isRemoved)
	c.bytes = 0
	for _, l := range c.last {
		c.bytes += len(l.Data)
	}

	for i, p := range c.shared {
		if isRemoved(p.Value()) {
			c.shared[i] = weak.Pointer[raft.Log]{}
		}
	}
}
