package raftfsm

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// The errors of the log that callers of this package meet. Package wal describes them.
var (
	ErrDisk       = wal.ErrDisk
	ErrRestart    = wal.ErrRestart
	ErrLogDamaged = wal.ErrDamaged
)

// handOverWithin bounds how long a leader with an intact log tries to transfer leadership.
const handOverWithin = time.Second

// errHangs is returned while a write to the disk has not returned.
var errHangs = errors.New("the disk hangs: a write has not returned yet")

// AskRestart asks for a new process: raft is stuck, but the data on the disk is good.
func (g *Group) AskRestart(why error) { g.log.Fail(fmt.Errorf("%w: %w", ErrRestart, why)) }

// Halt takes this node out of raft after a failure. It does not wait for raft, which may hang with the disk. Another
// node is elected, and the state can still be read.
func (g *Group) Halt() {
	g.FSM.halt()
	if g.log.Err() == nil && g.cfg.Transport != nil && g.Raft.State() == raft.Leader {
		over := make(chan struct{})
		go func() { // ended by raft, or with the process
			// Transfer would first wait for the log's writes, while raft takes further entries.
			_ = g.Raft.LeadershipTransfer().Error() // if it fails, the others hold an election
			close(over)
		}()
		clock.Sleep(g.cfg.Clock, handOverWithin, over)
	}

	g.log.Halt()
	over := g.Raft.Shutdown()
	// Shutdown closes the transport. Ended by raft, which may wait for the disk forever, or with the process.
	go func() { _ = over.Error() }()
}

// UnlessFailed runs something that waits for raft, in a process that exits or is replaced next. Once the group has
// failed, it returns that failure and waits no longer: raft's loop may have ended, and then answers no call.
func (g *Group) UnlessFailed(wait func() error) error {
	ended := make(chan error, 1)
	go func() { ended <- wait() }() // ended by raft, or with the process

	select {
	case err := <-ended:
		return err
	case <-g.log.Failed():
		return g.log.Err()
	case <-g.FSM.Failed():
		return g.FSM.Err()
	}
}

// Repair checks that the disk can be written again, and rewrites what may be only in the page cache: after a failed
// sync the kernel marks pages clean that never reached the disk. Call it on a halted group, before the process is
// replaced. It fails as long as the disk does.
func (g *Group) Repair() error {
	if !g.log.Pending.Idle() || !g.FSM.disk.Idle() || !g.snaps.writes.Idle() { // the hanging write could race with ours
		return errHangs
	}
	for _, writes := range g.cfg.OtherWrites {
		if !writes.Idle() {
			return errHangs
		}
	}
	return repair(g.cfg.Dir.Path, g.Err(), g.log.Limit(), g.log.Err() != nil)
}

// Repair is Group.Repair for a data directory whose disk made a start fail. why is the error of that start; see
// Refused.
func Repair(path string, why error) error { return repair(path, why, wal.DefaultBytes, true) }

func repair(path string, why error, segment int64, tail bool) error {
	dir := filepath.Join(path, logDir)
	space := int64(probed)
	if isErrno(why, unix.ENOSPC, unix.EDQUOT) {
		space += segment // perhaps a new segment did not fit
	}

	for _, d := range []string{path, dir} {
		if err := probe(d, space); err != nil {
			return err
		}
	}

	if tail {
		if err := wal.RewriteTail(dir); err != nil {
			return fmt.Errorf("rewrite the end of the log: %w", err)
		}
	}
	return errors.Join(wal.ResyncMeta(dir), storage.Resync(filepath.Join(path, stateFile)))
}

// Refused reports whether an error of a start comes from the disk: ErrDisk, or a disk error of the
// kernel.
func Refused(err error) bool {
	return err != nil && (errors.Is(err, ErrDisk) || isErrno(err, unix.EIO, unix.ENOSPC, unix.EDQUOT, unix.EROFS))
}

// isErrno reports whether err is one of these kernel errors. It compares text, because bbolt does not wrap them.
func isErrno(err error, all ...unix.Errno) bool {
	return slices.ContainsFunc(all, func(e unix.Errno) bool { return strings.Contains(err.Error(), e.Error()) })
}

// probed is how much probe writes: space for what the next start writes itself.
const probed = 1 << 20

// probe writes and syncs a file and its directory, and checks that space bytes are free.
func probe(dir string, space int64) (err error) {
	f, err := os.CreateTemp(dir, ".probe-*")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.Remove(f.Name())) }()

	// Not every file system can reserve space.
	if err = unix.Fallocate(int(f.Fd()), 0, 0, space); err == nil || errors.Is(err, unix.EOPNOTSUPP) {
		_, err = f.Write(make([]byte, probed))
	}
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	return datadir.SyncDir(dir)
}

// resync makes durable what the last process may have left only in the page cache, if it was killed between a failed
// sync and the end of Repair. After a clean stop it does nothing.
func (g *Group) resync() error {
	if g.log.WasClosed() {
		return nil
	}
	if err := wal.ResyncTail(g.cfg.Dir.File(logDir)); err != nil {
		return fmt.Errorf("rewrite the end of the log: %w", err)
	}
	return storage.Resync(g.cfg.Dir.File(stateFile))
}
