package raftfsm

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/metadb"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/storage"
)

// ErrDisk stops the node when a write or sync of the log or the data file fails. The page cache may then differ from
// the disk, and raft-wal cannot be opened again. Nothing that was accepted is lost: a new process continues once Repair
// has succeeded.
var ErrDisk = errors.New("the disk failed")

// handOverWithin bounds how long a leader with an intact log tries to transfer leadership.
const handOverWithin = time.Second

// errHalted refuses writes that raft still tries while it shuts down.
var errHalted = errors.New("raftfsm: the group was halted")

// errHangs is returned while a write to the disk has not returned.
var errHangs = errors.New("the disk hangs: a write has not returned yet")

// AskRestart asks for a new process: raft is stuck, but the data on the disk is good.
func (g *Group) AskRestart(why error) { g.log.fail(fmt.Errorf("%w: %w", ErrRestart, why)) }

// Halt takes this node out of raft after a failure. It does not wait for raft, which may hang with the disk. Another
// node is elected, and the state can still be read.
func (g *Group) Halt() {
	g.FSM.halt()
	if g.log.firstErr() == nil && g.cfg.Transport != nil && g.Raft.State() == raft.Leader {
		over := make(chan struct{})
		go func() { // ended by raft, or with the process
			_ = g.Raft.LeadershipTransfer().Error() // if it fails, the others hold an election
			close(over)
		}()
		clock.Sleep(g.cfg.Clock, handOverWithin, over)
	}

	g.log.halted.Store(true)
	over := g.Raft.Shutdown()
	// Shutdown closes the transport. Ended by raft, which may wait for the disk forever, or with the process.
	go func() { _ = over.Error() }()
}

// Repair checks that the disk can be written again, and rewrites what may be only in the page cache: after a failed
// sync the kernel marks pages clean that never reached the disk. Call it on a halted group, before the process is
// replaced. It fails as long as the disk does.
func (g *Group) Repair() error {
	if !g.log.disk.idle() || !g.FSM.disk.idle() { // the hanging write could race with ours
		return errHangs
	}
	return repair(g.cfg.Dir.Path, g.Err(), g.log.limit, g.log.firstErr() != nil)
}

// Repair is Group.Repair for a data directory whose disk made a start fail. why is the error of that start; see
// Refused.
func Repair(path string, why error) error { return repair(path, why, defaultLogBytes, true) }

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
		if err := rewriteTail(dir); err != nil {
			return fmt.Errorf("rewrite the end of the log: %w", err)
		}
	}
	return errors.Join(storage.Resync(filepath.Join(dir, metadb.FileName)),
		storage.Resync(filepath.Join(path, stateFile)))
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

// rewritten is the name under which the end of the log is rewritten.
const rewritten = "tail.rewritten"

// tailOf returns the path of the newest segment of the log in dir; "" when there is none.
func tailOf(dir string) (string, error) {
	all, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	tail, newest := "", ""
	for _, path := range all { // "<first index>-<segment's id>.wal", of fixed widths
		if _, id, _ := strings.Cut(filepath.Base(path), "-"); id > newest {
			tail, newest = path, id
		}
	}
	return tail, err
}

// rewriteTail replaces the newest segment of the log with a synced copy. The other segments were
// fully synced before that one was created.
func rewriteTail(dir string) error {
	tail, err := tailOf(dir)
	if tail == "" || err != nil {
		return err
	}

	from, err := os.Open(tail)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }() // it was only read
	to, err := os.OpenFile(filepath.Join(dir, rewritten), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	_, err = io.Copy(to, from)
	if err == nil {
		err = to.Sync()
	}
	if err = errors.Join(err, to.Close()); err != nil {
		return errors.Join(err, os.Remove(to.Name()))
	}
	return replace(to.Name(), tail)
}

// resync makes durable what the last process may have left only in the page cache, if it was killed between a failed
// sync and the end of Repair. After a clean stop it does nothing.
func (g *Group) resync() error {
	if g.log.closed {
		return nil
	}
	tail, err := tailOf(g.cfg.Dir.File(logDir))
	if tail != "" && err == nil {
		err = resyncFile(tail)
	}
	if err != nil {
		return fmt.Errorf("rewrite the end of the log: %w", err)
	}
	return storage.Resync(g.cfg.Dir.File(stateFile))
}

// resyncFile writes a file's content back in place, and syncs it. It skips chunks of zeros, which
// nobody has written yet.
func resyncFile(path string) (err error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	chunk, empty := make([]byte, 1<<16), make([]byte, 1<<16)
	for at := int64(0); ; at += int64(len(chunk)) {
		n, err := f.ReadAt(chunk, at)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if !bytes.Equal(chunk[:n], empty[:n]) {
			if _, err := f.WriteAt(chunk[:n], at); err != nil {
				return err
			}
		}
		if err != nil {
			return f.Sync()
		}
	}
}

// diskFailed wraps err in ErrDisk, unless it reports damaged data.
func diskFailed(err error) error {
	if err == nil || errors.Is(err, storage.ErrCorrupt) || errors.Is(err, ErrLogDamaged) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrDisk, err)
}
