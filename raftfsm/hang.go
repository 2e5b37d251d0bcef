package raftfsm

import (
	"cmp"
	"fmt"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
)

// A hanging disk fails no write, and raft's heartbeats do not wait for the disk. So a leader would keep leading and
// commit nothing. Therefore a write or sync that has not returned after hangsAfter checks, diskLook apart, causes
// ErrDisk. Checks are counted instead of time, so that a paused process or machine does not look like a hanging disk.
const (
	diskLook   = time.Second
	hangsAfter = 10
)

// onDisk counts the disk operations that have started (given) and returned (back). Its callers take turns.
type onDisk struct {
	given, back atomic.Uint64

	seen  uint64 // the value of back at the last check
	looks int    // checks since then that found an operation pending
}

// do calls f, which writes to the disk.
func (d *onDisk) do(f func() error) error {
	d.given.Add(1)
	defer d.back.Add(1)
	return f()
}

// idle reports whether all operations have returned.
func (d *onDisk) idle() bool { return d.back.Load() == d.given.Load() }

// hangs makes one check, and reports whether the disk hangs. Only one goroutine calls it.
func (d *onDisk) hangs() bool {
	back := d.back.Load()
	if back != d.seen || back == d.given.Load() {
		d.seen, d.looks = back, 0
		return false
	}
	d.looks++
	return d.looks > hangsAfter
}

// watchDisk stops the node when its disk hangs.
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
