// Package deadline ends a process whose stop hangs where nothing else watches: in a write of a small file or of the
// process's own log, or in a start. For the data, that exit is the same as a kill.
package deadline

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/wake"
)

// loggedWithin is how long the exit waits for its line in the log, which may be the file that hangs.
const loggedWithin = time.Second

// Exit ends the process with code 1 after a time, unless ctx ends first. It counts the seconds in which the process
// runs, so that a paused machine does not look like a hang.
func Exit(ctx context.Context, after time.Duration, log *slog.Logger) {
	ticks := time.Tick(time.Second)
	for left := after; left > 0; left -= time.Second {
		if !wake.Wait(ctx, ticks) {
			return
		}
	}

	time.AfterFunc(loggedWithin, func() { os.Exit(1) })
	if files := beingWritten(); len(files) > 0 {
		log.Error("the node did not stop cleanly: a write has not returned; check the disk, and read the kernel's log",
			"files", files)
	} else {
		log.Error("the node did not stop cleanly: its stop has not ended in time")
	}
	os.Exit(1)
}

// writingCalls are the system calls that write or sync the file in their first argument.
var writingCalls = []int{
	unix.SYS_WRITE, unix.SYS_PWRITE64, unix.SYS_FSYNC, unix.SYS_FDATASYNC, unix.SYS_FALLOCATE, unix.SYS_FTRUNCATE,
}

// beingWritten returns the files for which threads of this process wait in such a call, as far as the kernel tells.
func beingWritten() (files []string) {
	threads, _ := filepath.Glob("/proc/self/task/*/syscall") // the pattern is well-formed
	for _, thread := range threads {
		text, _ := os.ReadFile(thread) // a thread that has ended writes nothing
		var call, fd int
		if _, err := fmt.Sscanf(string(text), "%d %v", &call, &fd); err != nil || !slices.Contains(writingCalls, call) {
			continue
		}
		if file, err := os.Readlink(fmt.Sprint("/proc/self/fd/", fd)); err == nil {
			files = append(files, file)
		}
	}
	return files
}
