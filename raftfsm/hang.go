package raftfsm

import (
	"cmp"
	"fmt"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
)

// A disk that hangs fails no write, and raft's heartbeats do not wait for the disk, so a leader would go on leading and
// commit nothing. Therefore a write or sync that is still open after hangsAfter checks, diskLook apart, is ErrDisk.
// Checks are counted instead of time, so that a paused process or machine does not look like a hanging disk.
const (
	diskLook   = time.Second
	hangsAfter = 10
)

// onDisk counts the disk operations that have begun and ended, of callers that take turns.
type onDisk struct {
	given, back atomic.Uint64

	seen  uint64 // back at the last look
	looks int    // since then, with something given
}

// do calls f, which writes to the disk.
func (d *onDisk) do(f func() error) error {
	d.given.Add(1)
	defer d.back.Add(1)
	return f()
}

// idle reports whether all has come back.
func (d *onDisk) idle() bool { return d.back.Load() == d.given.Load() }

// hangs looks, and reports whether nothing comes back. It is called by one goroutine.
func (d *onDisk) hangs() bool {
	back := d.back.Load()
	if back != d.seen || back == d.given.Load() {
		d.seen, d.looks = back, 0
		return false
	}
	d.looks++
	return d.looks > hangsAfter
}

// watchDisk ends the node when its disk hangs.
func (g *Group) watchDisk() {
	every := cmp.Or(g.cfg.diskLook, diskLook)
	for clock.Sleep(g.cfg.Clock, every, g.quit) {
		what := ""
		switch {
		case g.log.disk.hangs():
			what = logDir
		case g.FSM.disk.hangs():
			what = stateFile
		}
		if what != "" {
			g.log.fail(fmt.Errorf("%w: a write to %s has not returned for %s: "+
				"check that the disk, or the storage behind it, still responds, and read the kernel's log",
				ErrDisk, g.cfg.Dir.File(what), hangsAfter*every))
			return
		}
	}
}
