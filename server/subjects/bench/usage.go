package bench

import (
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/cgroup"
	"pogod/raftfsm/disk"
	"pogod/server/api"
)

// ticksPerSecond is the unit of /proc/stat, USER_HZ.
const ticksPerSecond = 100

// readUsage returns the usage of the node that calls it.
func readUsage(up time.Duration, syncs disk.SyncStats) *api.Usage {
	u := &api.Usage{Seconds: up.Seconds(), Syncs: syncs.Count, SyncSeconds: syncs.Sum.Seconds()}

	var own unix.Rusage
	if unix.Getrusage(unix.RUSAGE_SELF, &own) == nil {
		u.NodeSeconds = time.Duration(own.Utime.Nano() + own.Stime.Nano()).Seconds()
	}

	root := os.DirFS("/")
	var allowed unix.CPUSet
	if unix.SchedGetaffinity(0, &allowed) == nil {
		u.Cores, u.BusySeconds = readCores(root, allowed.IsSet)
	}
	u.Periods, u.Throttled = readQuota(root)
	return u
}

// readCores counts the allowed cores and their busy time. That includes what a hypervisor has given to others.
func readCores(root fs.FS, allowed func(core int) bool) (cores int, busySeconds float64) {
	const user, nice, system, irq, softIRQ, steal = 1, 2, 3, 6, 7, 8
	for _, words := range readLines(root, "proc/stat") {
		if len(words) <= steal {
			continue
		}
		if core, err := strconv.Atoi(strings.TrimPrefix(words[0], "cpu")); err != nil || !allowed(core) {
			continue
		}

		cores++
		for _, column := range []int{user, nice, system, irq, softIRQ, steal} {
			busySeconds += float64(number(words[column])) / ticksPerSecond
		}
	}
	return cores, busySeconds
}

// readQuota counts the periods of the process's cgroup and those above it.
func readQuota(root fs.FS) (periods, throttled uint64) {
	for _, group := range cgroup.Limiting(root, "cpu") {
		for _, words := range readLines(root, path.Join(group.Dir, "cpu.stat")) {
			switch words[0] {
			case "nr_periods":
				periods = max(periods, number(words[1]))
			case "nr_throttled":
				throttled += number(words[1])
			}
		}
	}
	return periods, throttled
}

// readLines returns the words of each line that has at least two. A file that cannot be read has no lines.
func readLines(root fs.FS, name string) (lines [][]string) {
	text, _ := fs.ReadFile(root, name)
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 1 {
			lines = append(lines, words)
		}
	}
	return lines
}

func number(word string) uint64 {
	n, _ := strconv.ParseUint(word, 10, 64) // what is no number counts as 0
	return n
}
