package raftfsm

import (
	"errors"
	"time"

	"pogod/internal/clock"
)

// throttleStep is how many bytes are read between two pauses.
const throttleStep = 1 << 20

// errClosing ends a slow read that is no longer wanted.
var errClosing = errors.New("the node is shutting down")

// throttle slows down a read of the whole data file, so that it leaves disk and processor to the jobs.
type throttle struct {
	clock clock.Clock
	rate  int // bytes per second, at most; 0: no limit
	stop  <-chan struct{}
	bytes int // since the last pause
}

// read counts bytes, and pauses when that is due. It fails with errClosing once stop is closed.
func (t *throttle) read(n int) error {
	t.bytes += n
	if t.bytes < throttleStep || t.rate == 0 {
		return nil
	}

	pause := time.Duration(t.bytes) * time.Second / time.Duration(t.rate)
	t.bytes = 0
	if !clock.Sleep(t.clock, pause, t.stop) {
		return errClosing
	}
	return nil
}
