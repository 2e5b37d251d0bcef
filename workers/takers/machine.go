package takers

import (
	"errors"
	"fmt"
	"hash/fnv"
	"os"
	"strconv"
	"time"

	"github.com/prometheus/procfs"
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

// Process names one process for good, although its id is used again. It is stored as JSON.
type Process struct {
	PID   int           `json:"pid"`   // 0 if the node cannot see it
	Space uint64        `json:"space"` // see Machine.Space
	At    time.Duration `json:"at"`    // a time since the boot at which it had that id
}

// Process returns the one that has an id now.
func (m Machine) Process(pid int) Process { return Process{pid, m.Space, sinceBoot()} }

// HasEnded is false if that is not known. A process of another space has ended with its machine or its container.
func (m Machine) HasEnded(p Process) bool {
	if p.PID == 0 || p.Space == 0 || m.Space == 0 {
		return false
	}
	state, _ := m.process(p.PID, p.At)
	return p.Space != m.Space || state == kv.HolderEnded
}

const tick = 10 * time.Millisecond

// process says whether the process that had an id at a time still runs. Ids are used again, but only by processes
// that start later.
func (Machine) process(pid int, at time.Duration) (state kv.HolderState, threads int) {
	var stat procfs.ProcStat
	p, err := procfs.NewProc(pid)
	if err == nil {
		stat, err = p.Stat()
	}
	if err != nil {
		if errors.Is(unix.Kill(pid, 0), unix.ESRCH) { // /proc may only hide the processes of other users
			return kv.HolderEnded, 0
		}
		return kv.HolderUnknown, 0
	}

	exited := stat.State == "Z" && stat.NumThreads <= 1
	return stateOf(!exited && time.Duration(stat.Starttime)*tick <= at), stat.NumThreads
}
