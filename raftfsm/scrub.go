package raftfsm

import (
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/storage"
)

// The scrubber slowly reads all of the node's data on disk, once a day. Otherwise a flipped bit in
// rarely read data would be found only when that data is needed. While the scrubber reads the data
// file, its pages are not reused.
const (
	scrubFirst = time.Minute // after the start
	scrubEvery = 24 * time.Hour
	scrubRate  = 64 << 20 // bytes per second, at most
)

// ScrubStats say what the scrubber has done since the start.
type ScrubStats struct {
	Runs    uint64 // completed runs
	Bytes   uint64 // read in total
	Running bool
	LastEnd time.Time // of the last completed run; zero if there is none
}

type scrub struct {
	mu    sync.Mutex // guards stats
	stats ScrubStats
}

// ScrubStats returns the scrubber's current statistics.
func (g *Group) ScrubStats() ScrubStats {
	g.scrub.mu.Lock()
	defer g.scrub.mu.Unlock()
	return g.scrub.stats
}

func (g *Group) scrubLoop() {
	for wait := scrubFirst; clock.Sleep(g.cfg.Clock, wait, g.quit); wait = scrubEvery {
		if err := g.Scrub(scrubRate); err != nil && !errors.Is(err, errClosing) {
			g.cfg.Log.Error("the data on this node's disk is damaged", "error", err)
		}
	}
}

// Scrub reads and checks the whole data file and log, at rate bytes per second; 0 means no limit.
// Any damage stops the node: Failed is closed, and Err says why. It fails with storage.ErrCorrupt
// or ErrLogDamaged.
func (g *Group) Scrub(rate int) error {
	s := &g.scrub
	s.mu.Lock()
	s.stats.Running = true
	s.mu.Unlock()

	slowly := throttle{clock: g.cfg.Clock, rate: rate, stop: g.quit}
	read := func(n int) error {
		s.mu.Lock()
		s.stats.Bytes += uint64(n)
		s.mu.Unlock()
		return slowly.read(n)
	}

	err := g.FSM.Verify(read)
	if err == nil {
		err = g.scrubLog(read)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.stats.Running = false
	if err == nil {
		s.stats.Runs++
		s.stats.LastEnd = g.cfg.Clock.Now()
	}
	return err
}

func (g *Group) scrubLog(read storage.Progress) error {
	first, last, err := g.log.Indexes()
	var l raft.Log
	for i := first; err == nil && i <= last && last > 0; i++ {
		if err = g.log.GetLog(i, &l); err == nil || errors.Is(err, raft.ErrLogNotFound) { // it may be deleted by now
			err = read(len(l.Data))
		}
	}
	return err
}

// Verify checks the whole data file at its last commit; see storage.Store.Verify.
func (f *FSM) Verify(p storage.Progress) error {
	return f.withStore(func(s *storage.Store) error { return s.Verify(p) })
}
