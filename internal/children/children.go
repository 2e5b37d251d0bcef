// Package children kills the processes that one attempt has started, and no others. A Group does that for the command
// of a schedule, and a Family for that of a daemon.
//
// A process group cannot tell them apart: it also holds what earlier jobs left running, and programs
// such as timeout and setsid leave it. An environment variable is lost when a script passes its own.
// So at each attempt a PHP host writes a mark into its RLIMIT_LOCKS (phpext/ext/interrupt.c). Linux
// has ignored that limit since 2.4, and every descendant inherits it.
//
// A process with POGO_CLEANUP=1 in its environment is a cleaner: it waits for the other processes
// of its attempt, and then undoes what they have left. So it is not killed with them.
package children

import (
	"bytes"
	"os"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// Attempt names the processes that a PHP host has started under a lease.
type Attempt struct {
	Host  int    // its process id
	Lease uint64 // only the lower 32 bits count
}

// Kill kills what the PHP host with that process id has started under a lease. Interrupt the
// attempt first: a script that waits for a child would continue, and might ack its job.
func Kill(host int, lease uint64) {
	mark := uint64(host)<<32 | uint64(uint32(lease))
	seen := map[int]bool{host: true}

	for again := true; again; { // one may have forked meanwhile
		again = false
		for _, pid := range processes() {
			if !seen[pid] && markOf(pid) == mark && !cleans(pid) {
				_ = unix.Kill(pid, unix.SIGKILL) // it may have exited
				seen[pid], again = true, true
			}
		}
	}
}

// Cleaned returns the attempts that have a cleaner among the children of this process. A subreaper
// inherits each cleaner when its host has exited, at the latest.
func Cleaned() map[Attempt]bool {
	all := map[Attempt]bool{}
	for _, pid := range processes() {
		if mark := markOf(pid); mark != unix.RLIM_INFINITY && parentOf(pid) == os.Getpid() && cleans(pid) {
			all[Attempt{int(mark >> 32), uint64(uint32(mark))}] = true
		}
	}
	return all
}

func processes() (pids []int) {
	entries, _ := os.ReadDir("/proc") // without it none is found
	for _, entry := range entries {
		if pid, err := strconv.Atoi(entry.Name()); err == nil {
			pids = append(pids, pid)
		}
	}
	return pids
}

// markOf returns RLIM_INFINITY for a process that has no mark, has exited, or is another user's.
func markOf(pid int) uint64 {
	var limit unix.Rlimit
	if unix.Prlimit(pid, unix.RLIMIT_LOCKS, nil, &limit) != nil {
		return unix.RLIM_INFINITY
	}
	return limit.Cur
}

// parentOf returns 0 for a process that has exited.
func parentOf(pid int) int { return readProcess(pid).parent }

// cleans reports whether a process is a cleaner. The environment reads as empty during an exec, so it
// looks again for a moment.
func cleans(pid int) bool {
	env := read(pid, "environ")
	for try := 0; len(env) == 0 && try < execTries && parentOf(pid) != 0; try++ {
		time.Sleep(time.Millisecond)
		env = read(pid, "environ")
	}
	return bytes.Contains(append([]byte{0}, env...), []byte("\x00POGO_CLEANUP=1\x00"))
}

const execTries = 100

func read(pid int, file string) []byte {
	content, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/" + file) // empty if it has exited
	return content
}
