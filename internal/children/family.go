package children

import (
	"context"
	"fmt"
	"hash/fnv"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/wake"
)

// A daemon's processes carry a mark too, in RLIMIT_RSS, which Linux ignores as well. RLIMIT_LOCKS would not do: a
// daemon that takes jobs overwrites that. The shell sets this limit in KiB, and a mark has 53 bits:
//
//	1 | the Owner, 30 bits | the process id of the family's guard, 22 bits
//
// So a program that reads the limit sees more memory than any machine has. And the guard of a killed node never kills
// a family of the next node, because no two guards have one id at a time.
const (
	ownerBits = 30
	guardBits = 22 // Linux has no larger process ids
	kibibyte  = 1024
)

// pollEvery is how often the processes that should end are looked at. Only a parent can wait for a process.
const pollEvery = 10 * time.Millisecond

// Owner identifies a node on its machine, through all its starts.
type Owner uint64

// OwnerOf returns the Owner of the node that has locked a directory. It does not follow from the path, which nodes in
// containers share.
func OwnerOf(dir string) (Owner, error) {
	var stat unix.Stat_t
	if err := unix.Stat(dir, &stat); err != nil {
		return 0, &os.PathError{Op: "stat", Path: dir, Err: err}
	}

	hash := fnv.New32a()
	fmt.Fprintln(hash, stat.Dev, stat.Ino)
	return Owner(1<<ownerBits | hash.Sum32()%(1<<ownerBits)), nil
}

// Kill kills all families of the owner, also those of its earlier starts. See Family.Kill.
func (o Owner) Kill(ctx context.Context) (left []int) {
	return killAll(ctx, func(p process) bool { return Owner(p.rssLimit/kibibyte>>guardBits) == o && p.isOurs() })
}

// Family is a program and all its descendants, also those that leave its process group or lose their parent. They are
// killed when this process exits.
type Family struct {
	group *Group
	mark  uint64 // in KiB
}

// NewFamily returns a family without processes. The caller must call Release.
func (o Owner) NewFamily() (*Family, error) {
	group, err := NewGroup()
	if err != nil {
		return nil, err
	}

	f := &Family{group: group, mark: uint64(o)<<guardBits | uint64(group.id())}
	if _, err := fmt.Fprintln(group.input, f.mark*kibibyte); err != nil {
		group.Release()
		return nil, err
	}
	return f, nil
}

// Start starts a command in the family. It changes the command's Path and Args.
func (f *Family) Start(cmd *exec.Cmd) error {
	// Go cannot set a limit between fork and exec, and afterwards the program may have forked already.
	marking := []string{"/bin/sh", "-c", `ulimit -S -m "$1" && shift && exec "$@"`, "sh", strconv.FormatUint(f.mark, 10)}
	cmd.Path, cmd.Args = marking[0], slices.Concat(marking, cmd.Args)
	return f.group.Start(cmd)
}

// Signal sends a signal to each process of the family, once.
func (f *Family) Signal(signal syscall.Signal) {
	outside := find(func(p process) bool { return f.has(p) && p.group != f.group.id() })

	// These fail for processes that have exited, or are another user's. Wait reports the latter.
	_ = f.group.Signal(signal)
	for _, pid := range outside {
		_ = unix.Kill(pid, signal)
	}
}

// Wait waits until the family has no process. It returns false if ctx ends first.
func (f *Family) Wait(ctx context.Context) bool {
	ticks := time.Tick(pollEvery)
	for pids := find(f.has); len(pids) > 0; pids = find(f.has) {
		for p := readProcess(pids[0]); p.runs && f.has(p); p = readProcess(p.pid) {
			if !wake.Wait(ctx, ticks) {
				return false
			}
		}
	}
	return true
}

// Kill kills the family, and waits until its processes have closed their files and ports. If ctx ends first, it returns
// those that are left.
func (f *Family) Kill(ctx context.Context) (left []int) { return killAll(ctx, f.has) }

// Release ends the guard. Call it when the family has no process.
func (f *Family) Release() { f.group.Release() }

// has also knows a process that has changed its limit, as long as that stays in the group.
func (f *Family) has(p process) bool {
	return p.pid != f.group.id() && (p.group == f.group.id() || p.rssLimit == f.mark*kibibyte && p.isOurs())
}

func killAll(ctx context.Context, wanted func(process) bool) (left []int) {
	for pause := time.Millisecond; ; pause = min(2*pause, time.Second) {
		left = find(wanted)
		for _, pid := range left {
			_ = unix.Kill(pid, unix.SIGKILL) // one that survives is found again
		}
		if len(left) == 0 || !wake.Wait(ctx, time.After(pause)) {
			return left
		}
	}
}
