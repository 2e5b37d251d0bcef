package harness

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
)

// FaultyDisk is a file system that passes everything on to a directory, but for the faults
// that a test gives it. It is served by the test's own process.
type FaultyDisk struct {
	t      *testing.T
	behind string // the directory
	path   string // where it is mounted
	server *fuse.Server
	fault  atomic.Pointer[DiskFault]
	Struck atomic.Int64 // calls that had the fault

	passthrough bool // reads and writes stay in the kernel, where it can do that, and so have no faults
}

// DiskFault is what is wrong with a disk. Its zero value is nothing.
type DiskFault struct {
	Files  string        // those whose path has this; "" is all
	Sync   syscall.Errno // of fsync
	Write  syscall.Errno // of write, of room in advance, and of files that are made
	Lose   bool          // writes succeed, and are in the page cache alone
	Delay  time.Duration // of fsync
	PerMiB time.Duration // the time that writes take
	Until  time.Time     // no fsync returns before
	Fresh  bool          // sync fails only for files that were opened during the fault

	// These calls return only when the fault is over, or when their process is killed, as on NFS.
	WriteHangs, SyncHangs bool
}

// NewFaultyDisk mounts one without a fault. The test is skipped when that needs more rights
// or devices than there are.
func NewFaultyDisk(t *testing.T) *FaultyDisk {
	t.Helper()
	return newFaultyDisk(t, t.TempDir())
}

func newFaultyDisk(t *testing.T, behind string) *FaultyDisk {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("needs root, to mount a FUSE file system")
	}
	if _, err := os.Stat("/dev/fuse"); err != nil {
		t.Skipf("needs FUSE: %v", err)
	}
	d := &FaultyDisk{t: t, behind: behind, path: t.TempDir()}
	d.fault.Store(&DiskFault{})
	d.Mount()
	t.Cleanup(d.Unmount)
	return d
}

// MountSlowDisk serves the directory behind at path, with a delay before each sync. It is for benchmarks, so
// all else costs as little as FUSE allows. The caller unmounts it.
func MountSlowDisk(behind, path string, delay time.Duration) error {
	d := &FaultyDisk{behind: behind, path: path, passthrough: true}
	d.Strike(DiskFault{Delay: delay})
	return d.mount(time.Hour)
}

// Mount serves the file system.
func (d *FaultyDisk) Mount() {
	d.t.Helper()
	if err := d.mount(0); err != nil {
		d.t.Skipf("needs the right to mount FUSE: %v", err)
	}
}

// mount lets the kernel keep names and attributes for cacheFor.
func (d *FaultyDisk) mount(cacheFor time.Duration) error {
	root, err := fs.NewLoopbackRoot(d.behind)
	if err != nil {
		return err
	}
	d.server, err = fs.Mount(d.path, &faultyNode{root.(*fs.LoopbackNode), d}, &fs.Options{
		EntryTimeout: &cacheFor, AttrTimeout: &cacheFor,
		MountOptions: fuse.MountOptions{
			DirectMountStrict: true, FsName: "pogod-test", Name: "pogod-test",
			// Else each stat of a file that was written drops all of it from the page cache, and a node
			// with a large data file never catches up while its status is asked for.
			ExplicitDataCacheControl: true,
			DisableXAttrs:            true, // they are asked for before each write
		},
	})
	return err
}

// Unmount takes the file system away, and what the page cache has of it. Nobody uses it.
func (d *FaultyDisk) Unmount() {
	d.t.Helper()
	d.Heal()
	done := make(chan error, 1)
	go func() { // ended with the last mount namespace that has the disk
		// On a busy machine, the disk can count as in use for longer than go-fuse tries. Each call waits a little.
		err := d.server.Unmount()
		for end := time.Now().Add(unmountWithin * 3 / 4); err != nil && time.Now().Before(end); {
			err = d.server.Unmount()
		}
		done <- err
	}()

	select {
	case err := <-done:
		if err != nil {
			d.t.Errorf("unmount: %v; it is held by %q", err, d.holders())
			_ = syscall.Unmount(d.path, syscall.MNT_DETACH) // the rest of the run is to have a chance
		}
	case <-time.After(unmountWithin):
		d.t.Logf("%s is unmounted here; another program has begun a mount namespace meanwhile, and has it still",
			d.path)
	}
}

// holders returns the descriptors and working directories on the disk, of all processes.
func (d *FaultyDisk) holders() (all []string) {
	fds, _ := filepath.Glob("/proc/[0-9]*/fd/*") // the patterns are well-formed
	dirs, _ := filepath.Glob("/proc/[0-9]*/cwd")
	for _, link := range append(fds, dirs...) {
		if file, err := os.Readlink(link); err == nil && strings.HasPrefix(file, d.path) {
			all = append(all, link+" "+file)
		}
	}
	return all
}

// unmountWithin is how long the end of a file system may take.
const unmountWithin = 10 * time.Second

// Data is a directory on the disk.
func (d *FaultyDisk) Data() string { return filepath.Join(d.path, "data") }

// Strike begins a fault, and Heal ends it.
func (d *FaultyDisk) Strike(f DiskFault) {
	d.Struck.Store(0)
	d.fault.Store(&f)
}

// Heal ends the fault.
func (d *FaultyDisk) Heal() { d.fault.Store(&DiskFault{}) }

// of returns the fault of a file, a zero one if it has none.
func (d *FaultyDisk) of(path string) DiskFault {
	f := d.fault.Load()
	if *f == (DiskFault{}) || !strings.Contains(path, f.Files) {
		return DiskFault{}
	}
	return *f
}

// hang holds the call of ctx until the present fault is over, or the caller is killed.
func (d *FaultyDisk) hang(ctx context.Context, fault DiskFault) syscall.Errno {
	d.Struck.Add(1)
	caller, _ := fuse.FromContext(ctx) // each call has one
	for *d.fault.Load() == fault {
		if isBeingKilled(caller.Pid) {
			return syscall.EINTR
		}
		time.Sleep(4 * PollPause)
	}
	return 0
}

// isBeingKilled reports whether a thread has SIGKILL pending, as all have when their process exits. FUSE's own
// interrupts do not say which signal has come.
func isBeingKilled(thread uint32) bool {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", thread)) // it cannot end during its call
	_, rest, _ := strings.Cut(string(status), "SigPnd:")
	var pending uint64
	_, err := fmt.Sscanf(rest, "%x", &pending)
	return err == nil && pending&(1<<(syscall.SIGKILL-1)) != 0
}

// faultyNode is a file or directory.
type faultyNode struct {
	*fs.LoopbackNode
	disk *FaultyDisk
}

// WrapChild implements fs.NodeWrapChilder.
func (n *faultyNode) WrapChild(_ context.Context, ops fs.InodeEmbedder) fs.InodeEmbedder {
	return &faultyNode{ops.(*fs.LoopbackNode), n.disk}
}

// Open implements fs.NodeOpener. The page cache is kept, as that of a disk is.
func (n *faultyNode) Open(ctx context.Context, flags uint32) (fs.FileHandle, uint32, syscall.Errno) {
	f, fuseFlags, errno := n.LoopbackNode.Open(ctx, flags)
	if errno != 0 {
		return nil, 0, errno
	}
	return &faultyFile{
		f.(*fs.LoopbackFile), n.disk, n.Path(nil), n.disk.fault.Load().Fresh,
	}, fuseFlags | fuse.FOPEN_KEEP_CACHE, 0
}

// Setattr implements fs.NodeSetattrer. The kernel drops all of a file from the page cache if this answer has a new
// size. A node would then read its data file anew, page by page, whenever that grows. So the answer has the old size,
// and the kernel learns the new one when it next asks.
func (n *faultyNode) Setattr(
	ctx context.Context, f fs.FileHandle, in *fuse.SetAttrIn, out *fuse.AttrOut,
) syscall.Errno {
	var before fuse.AttrOut
	errno := cmp.Or(n.Getattr(ctx, f, &before), n.LoopbackNode.Setattr(ctx, f, in, out))
	if !n.disk.passthrough { // there it would not ask
		out.Size = min(out.Size, before.Size)
	}
	return errno
}

// Create implements fs.NodeCreater.
func (n *faultyNode) Create(
	ctx context.Context, name string, flags, mode uint32, out *fuse.EntryOut,
) (*fs.Inode, fs.FileHandle, uint32, syscall.Errno) {
	path := filepath.Join(n.Path(nil), name)
	if errno := n.disk.of(path).Write; errno != 0 {
		n.disk.Struck.Add(1)
		return nil, nil, 0, errno
	}
	inode, f, fuseFlags, errno := n.LoopbackNode.Create(ctx, name, flags, mode, out)
	if errno != 0 {
		return nil, nil, 0, errno
	}
	return inode, &faultyFile{f.(*fs.LoopbackFile), n.disk, path, n.disk.fault.Load().Fresh}, fuseFlags, 0
}

// faultyFile is an open file.
type faultyFile struct {
	*fs.LoopbackFile
	disk  *FaultyDisk
	path  string
	fresh bool // see DiskFault
}

// PassthroughFd implements fs.FilePassthroughFder.
func (f *faultyFile) PassthroughFd() (int, bool) {
	if !f.disk.passthrough {
		return 0, false
	}
	return f.LoopbackFile.PassthroughFd()
}

// Write implements fs.FileWriter.
func (f *faultyFile) Write(ctx context.Context, data []byte, off int64) (uint32, syscall.Errno) {
	switch fault := f.disk.of(f.path); {
	case fault.Write != 0:
		f.disk.Struck.Add(1)
		return 0, fault.Write
	case fault.WriteHangs:
		if errno := f.disk.hang(ctx, fault); errno != 0 {
			return 0, errno
		}
	case fault.Lose:
		return uint32(len(data)), 0
	case fault.PerMiB > 0:
		time.Sleep(fault.PerMiB * time.Duration(len(data)) >> 20)
	}
	return f.LoopbackFile.Write(ctx, data, off)
}

// Allocate implements fs.FileAllocater.
func (f *faultyFile) Allocate(ctx context.Context, off, size uint64, mode uint32) syscall.Errno {
	if errno := f.disk.of(f.path).Write; errno != 0 {
		f.disk.Struck.Add(1)
		return errno
	}
	return f.LoopbackFile.Allocate(ctx, off, size, mode)
}

// Fsync implements fs.FileFsyncer.
func (f *faultyFile) Fsync(ctx context.Context, flags uint32) syscall.Errno {
	fault := f.disk.of(f.path)
	sleepExactly(max(fault.Delay, time.Until(fault.Until)))
	if fault.SyncHangs {
		if errno := f.disk.hang(ctx, fault); errno != 0 {
			return errno
		}
	}
	if fault.Sync != 0 && (f.fresh || !fault.Fresh) {
		f.disk.Struck.Add(1)
		return fault.Sync
	}
	return f.LoopbackFile.Fsync(ctx, flags)
}

// sleepExactly is for benchmarks, because Go's timers are up to a millisecond late.
func sleepExactly(d time.Duration) {
	left := syscall.NsecToTimespec(int64(d))
	for goesOn := d > 0; goesOn; {
		goesOn = errors.Is(syscall.Nanosleep(&left, &left), syscall.EINTR)
	}
}
