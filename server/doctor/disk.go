package doctor

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/datadir"
	"pogod/internal/private"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
)

// Thresholds of warnings.
const (
	littleSpace = 1 << 30 // bytes
	slowSync    = 20 * time.Millisecond
	syncs       = 15 // how many are measured
)

func (p *checker) dataDirectory() {
	const check = "data directory"
	dir := p.cfg.Node.DataDir
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		p.ok(check, "%s does not exist yet: the first start creates it", dir)
	case err != nil || !info.IsDir():
		return // the configuration check has reported it
	case private.IsExposed(dir, info):
		p.warn(check, "chmod 700 "+dir,
			"%s can be entered by other users of this machine (mode %04o): jobs are in it", dir, info.Mode().Perm())
	case p.node != 0:
		p.ok(check, "%s belongs to the node that runs as process %d", dir, p.node)
	default:
		p.ok(check, "%s exists, and no node runs on it", dir)
	}

	if err := raftfsm.CheckRestore(dir); err != nil {
		p.problem(check, "do what the line says", "%v", err)
	}

	// A member's directory must be the one that the node wrote, not an older copy.
	if !p.inCluster() {
		return
	}
	if err := datadir.Refused(dir); errors.Is(err, datadir.ErrOlder) || errors.Is(err, datadir.ErrOvertaken) {
		p.problem(check, "do what the line says", "%v", err)
	}
	if !datadir.TellsCopies(dir) {
		p.warn(check,
			"put [node] data_dir on a file system with birth times: XFS, btrfs, or ext4 with inodes of 256 bytes",
			"the file system of %s keeps no birth times of files: if an older copy of the directory is put back, "+
				"the node starts with it and may lose jobs", dir)
	}
}

// existingParent returns dir, or its closest parent that exists.
func existingParent(dir string) string {
	if info, err := os.Stat(dir); err == nil && info.IsDir() || dir == filepath.Dir(dir) {
		return dir
	}
	return existingParent(filepath.Dir(dir))
}

// fileSystems lists the file systems that are unfit for data, by their number in statfs(2).
var fileSystems = map[int64]struct{ name, why string }{
	0x6969:     {"NFS", "locks and syncs may be unreliable there"},
	0xff534d42: {"SMB", "locks and syncs may be unreliable there"},
	0xfe534d42: {"SMB", "locks and syncs may be unreliable there"},
	0x01021997: {"9P", "locks and syncs may be unreliable there"},
	0x01021994: {"tmpfs", "it is in memory, and a reboot erases it"},
	0x858458f6: {"ramfs", "it is in memory, and a reboot erases it"},
}

func (p *checker) disk() {
	if dir, ok := p.space(); ok {
		took, err := syncTime(dir)
		p.synced("disk", dir, took, err)
	}
}

// fileSystem checks that of the data directory. It returns the directory that it has looked at, and its free bytes.
func (p *checker) fileSystem() (dir string, free int64, ok bool) {
	dir = existingParent(p.cfg.Node.DataDir)
	var st unix.Statfs_t
	if err := unix.Statfs(dir, &st); err != nil {
		p.warn("disk", "check the directory's permissions", "cannot read the free space of %s: %v", dir, err)
		return "", 0, false
	}
	if kind, ok := fileSystems[int64(st.Type)&0xffffffff]; ok {
		p.warn("disk", "put [node] data_dir on a disk of this machine", "%s is on %s: %s", dir, kind.name, kind.why)
	}
	return dir, int64(st.Bavail) * st.Bsize, true
}

// space also checks how much is free there.
func (p *checker) space() (_ string, ok bool) {
	const check = "disk"
	dir, free, ok := p.fileSystem()
	if !ok {
		return "", false
	}

	switch {
	case free < p.cfg.Node.MinFreeBytes && p.hasProblems:
	case free < p.cfg.Node.MinFreeBytes:
		p.problem(check,
			"free some space, or put [node] data_dir elsewhere: while this node leads, pushes are refused",
			"%s has %s free, and [node] min_free_bytes is %s", dir, disk.Size(free), disk.Size(p.cfg.Node.MinFreeBytes))
	case free < littleSpace:
		p.warn(check, "free some space, or put [node] data_dir elsewhere", "%s has %s free", dir, disk.Size(free))
	default:
		p.ok(check, "%s has %s free", dir, disk.Size(free))
	}
	return dir, true
}

// synced reports what syncTime has found.
func (p *checker) synced(check, dir string, took time.Duration, err error) {
	switch {
	case errors.Is(err, unix.ENOSPC):
		p.problem(check, "free some space: a running node then continues by itself", "%s is full", dir)
	case err != nil && unix.Access(dir, unix.W_OK) != nil: // the configuration check has reported it
	case err != nil:
		p.problem(check, "look at the kernel's log: the disk may be failing", "a sync in %s failed: %v", dir, err)
	case took > slowSync && p.status.Storage.Syncs.Slow: // the node has that problem
	case took > slowSync:
		p.warn(check,
			"use a separate or faster disk: each push waits for a sync, though concurrent pushes share one",
			"a sync in %s takes %s (median of %d)", dir, took.Round(100*time.Microsecond), syncs)
	default:
		p.ok(check, "a sync takes %s (median of %d)", took.Round(10*time.Microsecond), syncs)
	}
}

// syncTime measures what the log does: it appends a page to a file, and syncs it.
func syncTime(dir string) (time.Duration, error) {
	f, err := os.OpenFile(dir, unix.O_TMPFILE|os.O_WRONLY, 0o600)
	if err != nil { // not every file system has files without a name
		if f, err = os.CreateTemp(dir, ".pogod-doctor-*"); err != nil {
			return 0, err
		}
		_ = os.Remove(f.Name()) // it stays usable while it is open
	}
	defer func() { _ = f.Close() }() // its contents are not needed

	page := make([]byte, 4096)
	took := make([]time.Duration, 0, syncs)
	for range syncs {
		begin := time.Now()
		_, err := f.Write(page)
		if err := cmp.Or(err, unix.Fdatasync(int(f.Fd()))); err != nil {
			return 0, err
		}
		took = append(took, time.Since(begin))
	}

	slices.Sort(took)
	return took[len(took)/2], nil
}

// holder returns the process that holds the lock of a data directory, or 0. It reads the kernel's
// list of locks, because trying the lock could make a node fail that is just starting.
func holder(dir string) int {
	locks, _ := os.ReadFile("/proc/locks") // without it none is found
	return holderIn(string(locks), filepath.Join(dir, "lock"))
}

// holderIn finds the file in that list. A file on another disk may have the same inode number, and on btrfs the list
// names a different device than stat does. So the open files of a process decide, if they can be seen.
func holderIn(locks, file string) (likely int) {
	var st unix.Stat_t
	if unix.Stat(file, &st) != nil {
		return 0
	}

	for line := range strings.Lines(locks) { // 1: FLOCK  ADVISORY  WRITE 4242 08:01:1234 0 EOF
		var nth, pid, major, minor int
		var inode uint64
		_, err := fmt.Sscanf(line, "%d: FLOCK ADVISORY WRITE %d %x:%x:%d", &nth, &pid, &major, &minor, &inode)
		if err != nil || inode != st.Ino || pid <= 0 {
			continue
		}

		if open, known := hasOpen(pid, &st); open {
			return pid
		} else if !known {
			likely = pid
		}
	}
	return likely
}

// hasOpen reports whether a process has that file open. known is false for another user's process.
func hasOpen(pid int, file *unix.Stat_t) (open, known bool) {
	paths, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid)) // the pattern is valid
	for _, path := range paths {
		var st unix.Stat_t
		if unix.Stat(path, &st) != nil {
			continue
		}
		if st.Dev == file.Dev && st.Ino == file.Ino {
			return true, true
		}
		known = true
	}
	return false, known
}
