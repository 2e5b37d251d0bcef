// Package children kills the processes that one attempt has started, and no others.
//
// A process group cannot tell them apart: it also holds what earlier jobs left running, and programs
// such as timeout and setsid leave it. An environment variable is lost when a script passes its own.
// So at each attempt a PHP host writes a mark into its RLIMIT_LOCKS (phpext/ext/interrupt.c). Linux
// has ignored that limit since 2.4, and every descendant inherits it.
package children

import (
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

// Kill kills what the PHP host with that process id has started under a lease. Interrupt the
// attempt first: a script that waits for a child would continue, and might ack its job.
func Kill(host int, lease uint64) {
	mark := uint64(host)<<32 | uint64(uint32(lease))
	seen := map[int]bool{host: true}

	for again := true; again; { // one may have forked meanwhile
		again = false
		entries, _ := os.ReadDir("/proc") // without it none is found
		for _, entry := range entries {
			if pid, err := strconv.Atoi(entry.Name()); err == nil && !seen[pid] && marked(pid, mark) {
				_ = unix.Kill(pid, unix.SIGKILL) // it may have exited
				seen[pid], again = true, true
			}
		}
	}
}

func marked(pid int, mark uint64) bool {
	var limit unix.Rlimit
	return unix.Prlimit(pid, unix.RLIMIT_LOCKS, nil, &limit) == nil && limit.Cur == mark
}
