// Package proctree finds and ends the processes that one piece of work has started, and no others, and reads their
// Output. That work is an Attempt in a PHP host, or the command of a daemon or a schedule, which has a Tree.
//
// A process group cannot tell them apart: it also holds what earlier jobs left running, and programs
// such as timeout and setsid leave it. An environment variable is lost when a script passes its own.
// So at each attempt a PHP host writes a mark into its RLIMIT_LOCKS (phpext/ext/interrupt.c). Linux
// has ignored that limit since 2.4, and every descendant inherits it.
//
// A process with POGO_CLEANUP=1 in its environment is a cleaner: it waits for the other processes
// of its attempt, and then undoes what they have left. So it is not killed with them.
package proctree

import (
	"bytes"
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
	isLeft := func(p process) bool { return !seen[p.pid] && markOf(p.pid) == mark && !cleans(p.pid) }

	for pids := find(isLeft); len(pids) > 0; pids = find(isLeft) { // one may have forked meanwhile
		for _, pid := range pids {
			_ = unix.Kill(pid, unix.SIGKILL) // it may have exited
			seen[pid] = true
		}
	}
}

// Cleaned returns the attempts that have a cleaner among the children of this process. A subreaper
// inherits each cleaner when its host has exited, at the latest.
func Cleaned() map[Attempt]bool {
	all := map[Attempt]bool{}
	for _, pid := range find(process.isChild) {
		if mark := markOf(pid); mark != unix.RLIM_INFINITY && cleans(pid) {
			all[Attempt{int(mark >> 32), uint64(uint32(mark))}] = true
		}
	}
	return all
}

// markOf returns RLIM_INFINITY for a process that has no mark, has exited, or is another user's.
func markOf(pid int) uint64 {
	var limit unix.Rlimit
	if unix.Prlimit(pid, unix.RLIMIT_LOCKS, nil, &limit) != nil {
		return unix.RLIM_INFINITY
	}
	return limit.Cur
}

// cleans reports whether a process is a cleaner. The environment reads as empty during an exec, so it
// looks again for a moment.
func cleans(pid int) bool {
	env := read(pid, "environ")
	for try := 0; len(env) == 0 && try < execTries && readProcess(pid).runs; try++ {
		time.Sleep(time.Millisecond)
		env = read(pid, "environ")
	}
	return bytes.Contains(append([]byte{0}, env...), []byte("\x00POGO_CLEANUP=1\x00"))
}

const execTries = 100
