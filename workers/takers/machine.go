package takers

import (
	"bytes"
	"errors"
	"fmt"
	"hash/fnv"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/kv"
)

// Machine tells whether processes still run.
type Machine struct {
	// Space stands for one boot of one machine, and the node's namespaces in it. It is 0 if /proc does not show them.
	Space uint64
}

// ThisMachine returns the machine as this process sees it.
func ThisMachine() Machine {
	boot, noBoot := clock.BootID()
	processes, noProcesses := os.Readlink("/proc/self/ns/pid")
	self, _ := os.Readlink("/proc/self") // another number: this /proc is that of another namespace
	if noBoot != nil || noProcesses != nil || self != strconv.Itoa(os.Getpid()) {
		return Machine{}
	}
	clocks, _ := os.Readlink("/proc/self/ns/time") // available since Linux 5.6

	h := fnv.New64a()
	fmt.Fprint(h, boot, processes, clocks)
	return Machine{Space: h.Sum64() | 1}
}

func sinceBoot() time.Duration {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_BOOTTIME, &now) // every Linux has this clock
	return time.Duration(now.Nano())
}

// The fields of /proc/PID/stat, counted from the one after the program's name.
const (
	statState   = 0
	statThreads = 17
	statStart   = 19 // in ticks since the boot
)

const tick = 10 * time.Millisecond

// process says whether the process that had an id at a time still runs. Ids are used again, but only by processes
// that start later.
func (Machine) process(pid int, at time.Duration) (state kv.HolderState, threads int) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		if errors.Is(unix.Kill(pid, 0), unix.ESRCH) { // /proc may only hide the processes of other users
			return kv.HolderEnded, 0
		}
		return kv.HolderUnknown, 0
	}

	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) <= statStart {
		return kv.HolderUnknown, 0
	}
	threads, noThreads := strconv.Atoi(fields[statThreads])
	start, noStart := strconv.ParseInt(fields[statStart], 10, 64)
	if noThreads != nil || noStart != nil {
		return kv.HolderUnknown, 0
	}

	exited := fields[statState] == "Z" && threads <= 1
	return stateOf(!exited && time.Duration(start)*tick <= at), threads
}
