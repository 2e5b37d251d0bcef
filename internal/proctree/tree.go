package proctree

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/timerslack"
	"pogod/internal/wake"
)

// A tree's processes carry a mark too, in RLIMIT_RSS, which Linux ignores as well. RLIMIT_LOCKS would not do: a
// daemon that takes jobs overwrites that. The shell sets this limit in KiB, and a mark has 53 bits:
//
//	1 | the Owner, 30 bits | the process id of the tree's guard, 22 bits
//
// So a program that reads the limit sees more memory than any machine has. And the guard of a killed node never kills
// a tree of the next node, because no two guards have one id at a time.
const (
	ownerBits = 30
	guardBits = 22 // Linux has no larger process ids
	kibibyte  = 1024
)

const shell = "/bin/sh"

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

// RandomOwner returns an Owner that no later start has.
func RandomOwner() Owner { return 1<<ownerBits | rand.N[Owner](1<<ownerBits) }

// Kill kills all trees of the owner, also those of its earlier starts. See Tree.Kill.
func (o Owner) Kill(ctx context.Context) (left []int) {
	return killAll(ctx, func(p process) bool { return Owner(p.rssLimit/kibibyte>>guardBits) == o && p.isOurs() })
}

// Tree is a command and its descendants, also those that leave its process group or lose their parent. They are
// killed when this process exits.
type Tree struct {
	Exited chan struct{} // closed when the command itself has exited, and has its ProcessState

	guard   *guard
	output  *Output
	mark    uint64 // in KiB
	session string // a process that leaves it leaves the tree; "": none can leave
}

// StartDaemon starts a command whose descendants all stay in its tree. printed is as for NewOutput. The caller must
// call Release.
func StartDaemon(cmd *exec.Cmd, owner Owner, printed func(text string)) (*Tree, error) {
	var limit unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_RSS, &limit) == nil && limit.Max != unix.RLIM_INFINITY {
		return nil, errors.New(`the hard limit of "ulimit -m" must be unlimited`)
	}
	return startTree(cmd, owner, "", printed)
}

// StartRun is like StartDaemon, but a process leaves the tree by setsid. The owner is random, so that neither a later
// run nor the node's next start finds what this run leaves behind.
func StartRun(cmd *exec.Cmd, printed func(text string)) (*Tree, error) {
	return startTree(cmd, RandomOwner(), readProcess(os.Getpid()).session, printed)
}

func startTree(cmd *exec.Cmd, owner Owner, session string, printed func(string)) (_ *Tree, err error) {
	if _, err := os.Stat(cmp.Or(cmd.Dir, ".")); err != nil { // the error of the start would blame the program
		return nil, err
	}

	f := &Tree{Exited: make(chan struct{}), session: session}
	if f.guard, err = startGuard(); err != nil {
		return nil, err
	}
	if f.output, err = NewOutput(printed); err != nil {
		f.guard.release()
		return nil, err
	}
	f.mark = uint64(owner)<<guardBits | uint64(f.guard.id())
	if err := f.start(cmd); err != nil {
		f.Release(0)
		return nil, err
	}

	go func() { // ended with the command
		_ = cmd.Wait() // its ProcessState says how it ended
		close(f.Exited)
	}()
	return f, nil
}

// start starts the command with the mark. Under a hard limit it gets none, and only its group is known.
func (f *Tree) start(cmd *exec.Cmd) error {
	if _, err := fmt.Fprintln(f.guard.input, f.mark*kibibyte, f.session); err != nil {
		return err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: f.guard.id()}
	cmd.Stdout, cmd.Stderr = f.output.Pipe, f.output.Pipe

	// Go cannot set a limit between fork and exec, and a shell forks at once. So another shell sets it first.
	if cmd.Path == shell {
		marking := fmt.Sprintf(`ulimit -S -m %d 2>/dev/null; exec "$@"`, f.mark)
		cmd.Args = append([]string{shell, "-c", marking, "sh"}, cmd.Args...)
		return timerslack.Usual(cmd.Start)
	}

	// PHP gets it while it boots. A shell before it would drop variables with names such as "db.host".
	if err := timerslack.Usual(cmd.Start); err != nil {
		return err
	}
	_ = unix.Prlimit(cmd.Process.Pid, unix.RLIMIT_RSS, &unix.Rlimit{Cur: f.mark * kibibyte, Max: unix.RLIM_INFINITY}, nil)
	return nil
}

// Stop sends a signal to each process of the tree, once, and waits until none is left. It returns false if that takes
// longer than within, or ctx ends first.
func (f *Tree) Stop(ctx context.Context, signal syscall.Signal, within time.Duration) bool {
	outside := find(func(p process) bool { return f.has(p) && p.group != f.guard.id() })
	for _, pid := range append([]int{-f.guard.id()}, outside...) {
		_ = unix.Kill(pid, signal) // it may have exited, or be another user's
	}

	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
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

// Kill kills the tree, and waits until its processes have closed their files and ports. If ctx ends first, it returns
// those that are left.
func (f *Tree) Kill(ctx context.Context) (left []int) { return killAll(ctx, f.has) }

// Release ends the guard, and the output as Output.End does. Processes that are left keep running.
func (f *Tree) Release(readWithin time.Duration) {
	f.guard.release()
	f.output.End(readWithin)
}

// has also knows a process that has changed its limit, as long as that stays in the group.
func (f *Tree) has(p process) bool {
	if p.group == f.guard.id() {
		return p.pid != f.guard.id()
	}
	return p.rssLimit == f.mark*kibibyte && (f.session == "" || p.session == f.session) && p.isOurs()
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
