package faults_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
)

// A timer cannot aim a kill between two renames. So the kernel holds the process before each call
// that changes a file, and asks the test whether it may go on (seccomp_unotify(2)).

// diskChange is a system call that changes a data directory.
type diskChange struct {
	call string
	file string // below the directory, with # for long numbers: temporary names are random
	nth  int    // of the same call on the same file, in this process
}

func (c diskChange) String() string { return fmt.Sprintf("%s %d of %s", c.call, c.nth, c.file) }

const pageWrite = "write"

// changingCalls have a descriptor as their first argument. Those that end in "at" also have a path.
var changingCalls = map[int32]string{
	unix.SYS_PWRITE64: pageWrite, unix.SYS_FTRUNCATE: "truncate", unix.SYS_MKDIRAT: "mkdirat",
	unix.SYS_RENAMEAT: "renameat", unix.SYS_RENAMEAT2: "renameat", unix.SYS_LINKAT: "linkat",
	unix.SYS_UNLINKAT: "unlinkat",
}

// heldCall is struct seccomp_notif, and heldAnswer struct seccomp_notif_resp.
type (
	heldCall struct {
		id            uint64
		thread, flags uint32
		number        int32
		arch          uint32
		address       uint64
		args          [6]uint64
	}
	heldAnswer struct {
		id, value    uint64
		errno, flags uint32
	}
)

// noChange never comes. A command that is run until it must succeed.
var noChange diskChange

// runUntil runs a command of pogod, and kills it just before the given change of the data directory. It
// returns the changes that were made, and what the command said.
func runUntil(n *harness.Node, last diskChange, args ...string) (made []diskChange, said string) {
	n.T.Helper()
	var out strings.Builder
	cmd := n.Command(args...)
	cmd.Stdout, cmd.Stderr = &out, &out

	listener, ended := startHeld(n.T, cmd)
	defer unix.Close(listener)
	made, reached := allowUntil(listener, n.Dir, last, ended)
	_ = cmd.Process.Kill() // it may have ended by itself
	<-ended

	if !reached && (last != noChange || !cmd.ProcessState.Success()) {
		n.T.Fatalf("pogod %v ended after %d changes, not at %s: %v\n%s", args, len(made), last, cmd.ProcessState, &out)
	}
	return made, out.String()
}

// allowUntil lets the held calls go on, until one would make the last change or the process has ended.
func allowUntil(listener int, dir string, last diskChange, ended <-chan struct{}) (made []diskChange, reached bool) {
	counts := map[diskChange]int{}
	for deadline := time.Now().Add(harness.EndWithin); time.Now().Before(deadline); {
		call, ok := nextHeld(listener)
		if !ok {
			select {
			case <-ended:
				return made, false
			default:
				continue
			}
		}

		if change, ok := call.change(dir); ok {
			counts[change]++
			if change.nth = counts[change]; change == last {
				return made, true
			}
			made = append(made, change)
		}

		answer := heldAnswer{id: call.id, flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE}
		_, _, _ = unix.Syscall(unix.SYS_IOCTL, uintptr(listener), unix.SECCOMP_IOCTL_NOTIF_SEND,
			uintptr(unsafe.Pointer(&answer))) // a call that a signal has interrupted comes again
	}
	return made, false
}

// startHeld starts a command whose changing calls wait for an answer at the listener.
func startHeld(t *testing.T, cmd *exec.Cmd) (listener int, ended <-chan struct{}) {
	t.Helper()
	started, done := make(chan error), make(chan struct{})
	go func() { // ended with the process
		runtime.LockOSThread() // the filter stays on this thread, which ends with the goroutine
		defer close(done)

		var err error
		if listener, err = holdChangingCalls(); err == nil {
			err = cmd.Start()
		}
		if started <- err; err == nil {
			_ = cmd.Wait() // the caller reads ProcessState
		}
	}()

	if err := <-started; errors.Is(err, errNoSeccomp) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	return listener, done
}

var errNoSeccomp = errors.New("needs seccomp with notifications")

// holdChangingCalls sets a filter on this thread, which its children inherit.
func holdChangingCalls() (listener int, err error) {
	const ret = unix.BPF_RET | unix.BPF_K
	filter := []unix.SockFilter{{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}} // the call's number
	for number := range changingCalls {
		filter = append(filter,
			unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: uint32(number), Jf: 1},
			unix.SockFilter{Code: ret, K: unix.SECCOMP_RET_USER_NOTIF})
	}
	filter = append(filter, unix.SockFilter{Code: ret, K: unix.SECCOMP_RET_ALLOW})

	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return 0, fmt.Errorf("%w: %w", errNoSeccomp, err)
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	fd, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_NEW_LISTENER,
		uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return 0, fmt.Errorf("%w: %w", errNoSeccomp, errno)
	}
	return int(fd), nil
}

// nextHeld waits a moment for a call.
func nextHeld(listener int) (call heldCall, ok bool) {
	waiting := []unix.PollFd{{Fd: int32(listener), Events: unix.POLLIN}}
	if _, err := unix.Poll(waiting, int(harness.LookPause.Milliseconds())); err != nil ||
		waiting[0].Revents&unix.POLLIN == 0 {
		return call, false
	}
	_, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(listener), unix.SECCOMP_IOCTL_NOTIF_RECV,
		uintptr(unsafe.Pointer(&call)))
	return call, errno == 0
}

var longNumber = regexp.MustCompile(`\d{5,}`)

// change says what a call is about to do, if that changes the data in dir.
func (c *heldCall) change(dir string) (diskChange, bool) {
	name := changingCalls[c.number]
	path, _ := os.Readlink(fmt.Sprintf("/proc/%d/fd/%d", c.thread, int32(c.args[0]))) // none for AT_FDCWD
	if strings.HasSuffix(name, "at") {
		if named := c.text(c.args[1]); strings.HasPrefix(named, "/") {
			path = named
		} else {
			path += "/" + named
		}
	}

	file, inside := strings.CutPrefix(path, dir+"/")
	_, err := os.Lstat(path)
	changes := (err == nil) != (name == "mkdirat") // otherwise the call fails
	return diskChange{call: name, file: longNumber.ReplaceAllString(file, "#")}, inside && changes && file != "lock"
}

// text reads a C string in the caller's memory.
func (c *heldCall) text(address uint64) string {
	memory, err := os.Open(fmt.Sprintf("/proc/%d/mem", c.thread))
	if err != nil {
		return ""
	}
	defer memory.Close()

	buf := make([]byte, unix.PathMax)
	n, _ := memory.ReadAt(buf, int64(address)) // the mapping may end before the buffer does
	text, _, _ := bytes.Cut(buf[:n], []byte{0})
	return string(text)
}
