package bench

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/server/admin"
)

// ticksPerSecond is the unit of /proc/stat, USER_HZ.
const ticksPerSecond = 100

// ReadUsage returns the usage of the node that calls it.
func ReadUsage(up time.Duration, syncs *admin.Syncs) *admin.Usage {
	u := &admin.Usage{Seconds: up.Seconds(), Syncs: syncs.Count, SyncSeconds: syncs.TotalSeconds}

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
	for _, words := range readLines(root, "proc/stat", strings.Fields) {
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

// readQuota counts the periods of the process's cgroup and those above it, in either version of cgroups.
func readQuota(root fs.FS) (periods, throttled uint64) {
	byColon := func(line string) []string { return strings.SplitN(line, ":", 3) }
	for _, entry := range readLines(root, "proc/self/cgroup", byColon) {
		mount := "sys/fs/cgroup"
		if slices.Contains(strings.Split(entry[1], ","), "cpu") {
			mount += "/cpu"
		} else if entry[1] != "" {
			continue
		}

		for dir, last := path.Clean("/"+entry[len(entry)-1]), ""; dir != last; dir, last = path.Dir(dir), dir {
			for _, words := range readLines(root, path.Join(mount, dir, "cpu.stat"), strings.Fields) {
				switch words[0] {
				case "nr_periods":
					periods = max(periods, number(words[1]))
				case "nr_throttled":
					throttled += number(words[1])
				}
			}
		}
	}
	return periods, throttled
}

// readLines returns the lines that have at least two parts. A file that cannot be read has none.
func readLines(root fs.FS, name string, split func(string) []string) (lines [][]string) {
	text, _ := fs.ReadFile(root, name)
	for line := range strings.SplitSeq(string(text), "\n") {
		if parts := split(line); len(parts) > 1 {
			lines = append(lines, parts)
		}
	}
	return lines
}

func number(word string) uint64 {
	n, _ := strconv.ParseUint(word, 10, 64) // what is no number counts as 0
	return n
}
