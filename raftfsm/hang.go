package raftfsm

import (
	"cmp"
	"fmt"
	"time"

	"pogod/internal/clock"
	"pogod/raftfsm/disk"
)

// A hanging disk fails no write, and raft's heartbeats do not wait for the disk. So a leader would keep leading and
// commit nothing. Therefore a write or sync that has not returned after disk.HangsAfter checks, diskLook apart,
// causes ErrDisk. Checks are counted instead of time, so that a paused process or machine does not look like a hanging
// disk.
const diskLook = time.Second

// watchDisk stops the node when its disk hangs, also during Close.
func (g *Group) watchDisk() {
	every := cmp.Or(g.cfg.diskLook, diskLook)
	for clock.Sleep(g.cfg.Clock, every, g.closed) {
		what := ""
		switch {
		case g.log.Pending.Hangs():
			what = logDir
		case g.FSM.disk.Hangs():
			what = stateFile
		case g.snaps.writes.Hangs():
			what = snapshotFile
		}
		for name, writes := range g.cfg.OtherWrites {
			if writes.Hangs() {
				what = name
			}
		}
		if what != "" {
			g.log.Fail(fmt.Errorf("%w: a write to %s has not returned for %s: "+
				"check that the disk, or the storage behind it, still responds, and read the kernel's log",
				ErrDisk, g.cfg.Dir.File(what), disk.HangsAfter*every))
			return
		}
	}
}
