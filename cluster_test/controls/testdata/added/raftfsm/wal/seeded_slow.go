package wal

import (
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/testseed"
)

// slowFile is the variable that names a file with "SHARE MOST": SHARE percent of the log's reads
// take up to MOST, a duration. A test can change the file while the node runs. Reads from the cache
// of recent entries are slow too, as if they came from the disk.
const slowFile = "POGOD_SEEDED_SLOW_READS"

type slowness struct {
	share int
	most  time.Duration
}

// POGOD_SEEDED_SECOND_READ is how long the second read of a leader's first entry takes, so that
// one of two followers gets it late.
var secondRead, _ = time.ParseDuration(os.Getenv("POGOD_SEEDED_SECOND_READ")) // 0 if unset

// SlowReads returns raft's log, with reads that take as long as the file says.
func SlowReads(c *Recent) raft.LogStore {
	path := os.Getenv(slowFile)
	if path == "" {
		return c
	}

	s := &slowLog{Recent: c}
	s.now.Store(&slowness{})
	go func() { // ended with the process
		for ; ; time.Sleep(20 * time.Millisecond) {
			var now slowness
			var most string
			if b, err := os.ReadFile(path); err == nil {
				_, _ = fmt.Sscan(string(b), &now.share, &most) // an empty file means no delay
				now.most, _ = time.ParseDuration(most)
			}
			s.now.Store(&now)
		}
	}()
	return s
}

type slowLog struct {
	*Recent // also provides IsMonotonic
	now     atomic.Pointer[slowness]
	first   atomic.Uint64 // the last leader's first entry that was read
}

// GetLog implements raft.LogStore.
func (s *slowLog) GetLog(index uint64, l *raft.Log) error {
	if now := s.now.Load(); now.most > 0 && testseed.N(100) < now.share {
		time.Sleep(testseed.N(now.most))
	}
	err := s.Recent.GetLog(index, l)
	if err == nil && l.Type == raft.LogNoop && secondRead > 0 && s.first.Swap(index) == index {
		s.first.Store(0) // the third one is quick
		time.Sleep(secondRead)
	}
	return err
}

// StoreLogs implements raft.LogStore. With secondRead, raft waits for the sync of a leader's first entry, so that an
// empty append opens its pipelines before that. Otherwise only a busy machine does that.
func (s *slowLog) StoreLogs(logs []*raft.Log) error {
	if err := s.Recent.StoreLogs(logs); err != nil || secondRead == 0 || logs[0].Type != raft.LogNoop {
		return err
	}
	return s.Drain()
}
