package wal

import (
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/internal/wake"
)

// background writes entries while raft goes on. ../DESIGN.md says why that is safe.
type background struct {
	writer sync.WaitGroup // runs while there are appends

	mu      sync.Mutex // guards appends
	appends []*pendingAppend
}

// pendingAppend is not synced yet. The first is being written, and all that comes meanwhile collects in the second.
type pendingAppend struct {
	logs   []*raft.Log // sealed
	size   int
	synced chan struct{} // never closed if the write fails
}

// alreadySynced is what Synced returns for an entry that no append has.
var alreadySynced = func() chan struct{} {
	c := make(chan struct{})
	close(c)
	return c
}()

// Synced returns a channel that is closed when the entries up to index are on the disk. It stays open for ever if they
// are not written.
func (s *Log) Synced(index uint64) <-chan struct{} {
	s.background.mu.Lock()
	defer s.background.mu.Unlock()
	for _, a := range slices.Backward(s.background.appends) {
		if index >= a.logs[0].Index {
			return a.synced
		}
	}
	return alreadySynced
}

// AwaitSync waits until the entries up to index are on the disk. It fails if they never will be.
func (s *Log) AwaitSync(index uint64) error {
	synced := s.Synced(index)
	if wake.Wait(s.writable, synced) || wake.Closed(synced) {
		return nil
	}
	return s.refuses()
}

// Drain is AwaitSync for all entries that were appended before the call.
func (s *Log) Drain() error { return s.AwaitSync(math.MaxUint64) }

// storeInBackground is store without the wait. It does wait if the cache could not hold all unsynced entries, because
// nothing else can return them. That also bounds what a node accepts while its disk hangs.
func (s *Log) storeInBackground(logs []*raft.Log, size int) error {
	b := &s.background
	if s.refuses() != nil || !b.hasRoom(len(logs), size) {
		return s.storeNow(logs, size)
	}

	if first := b.add(logs, size); first != nil {
		b.writer.Go(func() { s.writeFrom(first) }) // ended when all is written, or by a failure
	}
	return nil
}

// writeFrom writes an append, and those that follow it.
func (s *Log) writeFrom(a *pendingAppend) {
	for ; a != nil; a = s.background.next() {
		if err := s.store(a.logs, a.size); err != nil {
			if s.refuses() == nil {
				s.fail(fmt.Errorf("%w: its log has refused entries that raft counts as stored: %w", ErrRestart, err))
			}
			return
		}
	}
}

// writing returns the last entry that is being written, or 0.
func (b *background) writing() uint64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.appends) == 0 {
		return 0
	}
	logs := b.appends[0].logs
	return logs[len(logs)-1].Index
}

func (b *background) hasRoom(entries, size int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, a := range b.appends {
		entries += len(a.logs)
		size += a.size
	}
	return entries <= recentEntries && size <= recentBytes
}

// add queues entries. It returns their append if no writer runs, and otherwise nil.
func (b *background) add(logs []*raft.Log, size int) (first *pendingAppend) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.appends) < 2 {
		b.appends = append(b.appends, &pendingAppend{synced: make(chan struct{})})
	}

	last := b.appends[len(b.appends)-1]
	last.logs = append(last.logs, logs...)
	last.size += size
	if len(b.appends) > 1 {
		return nil
	}
	return last
}

// next reports the first append as synced. It returns the second, or nil.
func (b *background) next() *pendingAppend {
	b.mu.Lock()
	defer b.mu.Unlock()
	close(b.appends[0].synced)
	b.appends = slices.Delete(b.appends, 0, 1)
	if len(b.appends) == 0 {
		return nil
	}
	return b.appends[0]
}
