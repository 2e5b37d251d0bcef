//go:build seeded

package raftfsm

import (
	"fmt"
	"math/rand/v2"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// slowFile names a file that says how slow the log is to be read, so that a test can make it
// so while the node runs: "SHARE MOST". So many reads in a hundred take up to MOST, a duration.
// They are slow above raft's cache of the last entries, as if each came from the disk.
const slowFile = "POGOD_SEEDED_SLOW_READS"

type slowness struct {
	share int
	most  time.Duration
}

// POGOD_SEEDED_SECOND_READ is how long the second read of a leader's first entry takes, so that
// one of two followers gets it late.
var secondRead, _ = time.ParseDuration(os.Getenv("POGOD_SEEDED_SECOND_READ")) // 0 without

// slowReads returns raft's log, with reads that take as long as the file says.
func slowReads(c *recent) raft.LogStore {
	path := os.Getenv(slowFile)
	if path == "" {
		return c
	}

	s := &slowLog{recent: c}
	s.now.Store(&slowness{})
	go func() { // ended with the process
		for ; ; time.Sleep(20 * time.Millisecond) {
			var now slowness
			var most string
			if b, err := os.ReadFile(path); err == nil {
				_, _ = fmt.Sscan(string(b), &now.share, &most) // an empty one is none
				now.most, _ = time.ParseDuration(most)
			}
			s.now.Store(&now)
		}
	}()
	return s
}

type slowLog struct {
	*recent // IsMonotonic, too
	now     atomic.Pointer[slowness]
	first   atomic.Uint64 // the last leader's first entry that was read
}

// GetLog implements raft.LogStore.
func (s *slowLog) GetLog(index uint64, l *raft.Log) error {
	if now := s.now.Load(); now.most > 0 && rand.IntN(100) < now.share {
		time.Sleep(rand.N(now.most))
	}
	err := s.recent.GetLog(index, l)
	if err == nil && l.Type == raft.LogNoop && secondRead > 0 && s.first.Swap(index) == index {
		s.first.Store(0) // the third one is quick
		time.Sleep(secondRead)
	}
	return err
}
