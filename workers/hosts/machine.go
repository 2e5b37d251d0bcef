package hosts

import (
	"io/fs"
	"math"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"pogod/internal/cgroup"
)

// Machine says whether there are resources for more hosts.
type Machine interface {
	// Room returns how many more processes like those with these ids fit into memory. Calls may be concurrent.
	Room(like []int) int
	// Crowded reports whether the processes with these ids wait for a processor. It compares readings, so the first
	// call after a pause says no. now is by Clock.Mono. Calls are not concurrent.
	Crowded(pids []int, now time.Duration) bool
}

// kernel is the Machine that Linux describes in /proc and /sys. What cannot be read limits nothing.
type kernel struct {
	root fs.FS

	threads      map[string]threadTimes // the last reading, by the file of the thread
	readAt       time.Duration
	crowdedUntil time.Duration
}

const (
	keptFree  = 10       // percent of the machine's memory, and of each limit, that new hosts leave alone
	leastHost = 16 << 20 // bytes that a host is expected to take at least

	// Pages that have waited for a processor count as waiting for so long: their requests come and go.
	crowdedFor = time.Second
)

// Room implements Machine.
func (k *kernel) Room(like []int) int {
	each := int64(leastHost)
	for _, pid := range like {
		if pages := k.numbers(path.Join("proc", strconv.Itoa(pid), "statm")); len(pages) > 2 {
			each = max(each, (pages[1]-pages[2])*int64(os.Getpagesize())) // resident, less files and the opcache
		}
	}
	return int(max(k.spareMemory(), 0) / each)
}

// spareMemory returns how many bytes new hosts may take: the least of what the machine, the node's cgroup and those
// above it allow.
func (k *kernel) spareMemory() int64 {
	spare := int64(math.MaxInt64)
	info := k.text("proc/meminfo")
	if total := valueOf(info, "MemTotal:") << 10; total > 0 {
		spare = valueOf(info, "MemAvailable:")<<10 - total/100*keptFree
	}

	for _, group := range cgroup.Limiting(k.root, "memory") {
		spare = min(spare, k.spareIn(group))
	}
	return spare
}

// memoryFiles names what each version of cgroups says about memory.
var memoryFiles = map[int]struct {
	usage  string
	limits []string
	total  string // the prefix of the lines in memory.stat that include the groups below
}{
	1: {"memory.usage_in_bytes", []string{"memory.limit_in_bytes"}, "total_"},
	2: {"memory.current", []string{"memory.max", "memory.high"}, ""},
}

// spareIn is spareMemory for one cgroup. Its cache of files counts as free, because it grows until it meets the limit.
func (k *kernel) spareIn(group cgroup.Group) int64 {
	files := memoryFiles[group.Version]
	limit := int64(math.MaxInt64)
	for _, name := range files.limits {
		if n := k.numbers(path.Join(group.Dir, name)); len(n) == 1 { // otherwise "max"
			limit = min(limit, n[0])
		}
	}
	usage := k.numbers(path.Join(group.Dir, files.usage))
	if limit == math.MaxInt64 || len(usage) != 1 {
		return math.MaxInt64
	}

	stat := k.text(path.Join(group.Dir, "memory.stat"))
	cache := valueOf(stat, files.total+"active_file") + valueOf(stat, files.total+"inactive_file")
	return limit - limit/100*keptFree - max(usage[0]-cache, 0)
}

// threadTimes is how long a thread has run, and how long it could have run but had no processor.
type threadTimes struct{ ran, waited time.Duration }

// Crowded implements Machine. The load of the machine would not do: workers alone may use all of it.
func (k *kernel) Crowded(pids []int, now time.Duration) bool {
	span := now - k.readAt
	if now < k.crowdedUntil-2*lookEvery || span < lookEvery/2 { // the next verdict is ready before this one ends
		return now < k.crowdedUntil
	}

	before, sum := k.threads, threadTimes{}
	k.threads, k.readAt = map[string]threadTimes{}, now
	for _, pid := range pids {
		files, _ := fs.Glob(k.root, path.Join("proc", strconv.Itoa(pid), "task/*/schedstat")) // the pattern is valid
		for _, file := range files {
			n := k.numbers(file)
			if len(n) < 2 {
				continue // it has exited
			}
			t := threadTimes{time.Duration(n[0]), time.Duration(n[1])}
			k.threads[file] = t
			if was, ok := before[file]; ok {
				sum.ran, sum.waited = sum.ran+t.ran-was.ran, sum.waited+t.waited-was.waited
			}
		}
	}

	// They must have worked, because idle processes wake now and then, and wait too. And the wait must matter, both
	// beside their work and beside the time that has passed.
	if span < crowdedFor && sum.ran >= span/20 && sum.waited >= max(span, sum.ran)/2 {
		k.crowdedUntil = now + crowdedFor
	}
	return now < k.crowdedUntil
}

// text returns a file's text, "" if it cannot be read.
func (k *kernel) text(name string) string {
	b, _ := fs.ReadFile(k.root, name)
	return string(b)
}

// numbers returns the numbers that a file consists of, nil if it has anything else.
func (k *kernel) numbers(name string) (all []int64) {
	for word := range strings.FieldsSeq(k.text(name)) {
		n, err := strconv.ParseInt(word, 10, 64)
		if err != nil {
			return nil
		}
		all = append(all, n)
	}
	return all
}

// valueOf returns the number after name in lines of names and numbers, 0 if there is none.
func valueOf(lines, name string) int64 {
	for line := range strings.Lines(lines) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == name {
			n, _ := strconv.ParseInt(words[1], 10, 64)
			return n
		}
	}
	return 0
}
