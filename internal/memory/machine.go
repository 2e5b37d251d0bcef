package memory

import (
	"io/fs"
	"math"
	"os"
	"path"
	"strconv"
	"strings"

	"pogod/internal/cgroup"
)

// Machine reads what Linux says about memory in /proc and /sys. What cannot be read limits nothing.
type Machine struct{ Root fs.FS }

// ThisMachine returns the Machine on which the process runs.
func ThisMachine() Machine { return Machine{Root: os.DirFS("/")} }

// Limit returns how many bytes this process and its children may use: the least of what the machine, its cgroup and
// those above it have.
func (m Machine) Limit() int64 {
	limit := int64(math.MaxInt64)
	for _, b := range m.bounds() {
		limit = min(limit, b.limit)
	}
	return limit
}

// Spare returns how many more bytes may be used, if so many percent of each limit are to stay free.
func (m Machine) Spare(keptFree int64) int64 {
	spare := int64(math.MaxInt64)
	for _, b := range m.bounds() {
		spare = min(spare, b.limit-b.limit/100*keptFree-b.used)
	}
	return spare
}

// UntilKilled returns how many more bytes may be used before Linux must kill a process. In doubt it says too many.
func (m Machine) UntilKilled() int64 {
	left := int64(math.MaxInt64)
	for _, b := range m.bounds() {
		left = min(left, b.untilKilled())
	}
	return left
}

// KernelBytesInDoubt returns by how much UntilKilled is too high, if the sockets hold up to most bytes in the kernel.
// Version 1 of cgroups does not tell their buffers from caches. That matters only near a group's limit, because the
// machine's own reading does.
func (m Machine) KernelBytesInDoubt(most int64) int64 {
	all := m.bounds()
	for _, b := range all {
		if b.kernelInDoubt > 0 {
			most = min(most, b.kernelInDoubt) // the groups above also count that of other programs
		}
	}

	seeming, certain := int64(math.MaxInt64), int64(math.MaxInt64)
	for _, b := range all {
		seeming = min(seeming, b.untilKilled())
		certain = min(certain, b.untilKilled()-min(most, b.kernelInDoubt))
	}
	return seeming - certain
}

// unlimited is more than any machine has, and can still be added to.
const unlimited = math.MaxInt64 / 2

// bound is one limit, in bytes. The cache of files does not count as used, because it grows until it meets the limit.
type bound struct {
	limit, used   int64
	hard          int64 // the limit at which Linux kills, and does not only slow down
	kernelCache   int64 // of used, what may be names of files and the like, which Linux can drop
	kernelInDoubt int64 // of kernelCache
	swap          int64 // how much more of it is free and may be used
}

func (b bound) untilKilled() int64 {
	return min(b.hard, unlimited) - max(b.used-b.kernelCache, 0) + b.swap
}

func (m Machine) bounds() (all []bound) {
	info := m.text("proc/meminfo")
	freeSwap := valueOf(info, "SwapFree:") << 10
	if total := valueOf(info, "MemTotal:") << 10; total > 0 {
		b := bound{limit: total, hard: total, swap: freeSwap}
		if strings.Contains(info, "MemAvailable:") {
			b.used = total - valueOf(info, "MemAvailable:")<<10
		}
		all = append(all, b)
	}

	for _, group := range cgroup.Limiting(m.Root, "memory") {
		if b, isLimited := m.boundOf(group); isLimited {
			b.swap = min(b.swap, freeSwap)
			all = append(all, b)
		}
	}
	return all
}

// groupFiles names what each version of cgroups says about memory.
var groupFiles = map[int]struct {
	usage, hard, soft string
	total             string // the prefix of the lines in memory.stat that include the groups below
}{
	1: {"memory.usage_in_bytes", "memory.limit_in_bytes", "", "total_"},
	2: {"memory.current", "memory.max", "memory.high", ""},
}

func (m Machine) boundOf(group cgroup.Group) (b bound, isLimited bool) {
	files := groupFiles[group.Version]
	limitIn := func(name string) int64 {
		if n, isNumber := m.number(path.Join(group.Dir, name)); isNumber { // otherwise "max"
			return n
		}
		return math.MaxInt64
	}
	b.hard = limitIn(files.hard)

	// In a container of version 1, only this line shows the limits of the groups above.
	stat := m.text(path.Join(group.Dir, "memory.stat"))
	if above := valueOf(stat, "hierarchical_memory_limit"); above > 0 {
		b.hard = min(b.hard, above)
	}
	b.limit = min(b.hard, limitIn(files.soft))
	usage, isKnown := m.number(path.Join(group.Dir, files.usage))
	if b.limit == math.MaxInt64 || !isKnown {
		return b, false
	}

	cache := valueOf(stat, files.total+"active_file") + valueOf(stat, files.total+"inactive_file")
	b.used = max(usage-cache, 0)

	kernel, _ := m.number(path.Join(group.Dir, "memory.kmem.usage_in_bytes")) // version 1 tells no parts of it
	b.kernelInDoubt = kernel
	b.kernelCache = kernel + valueOf(stat, "slab_reclaimable")

	swapped, _ := m.number(path.Join(group.Dir, "memory.swap.current"))
	b.swap = limitIn("memory.swap.max") - swapped
	if both := valueOf(stat, "hierarchical_memsw_limit"); both > 0 { // version 1 limits the sum
		b.swap = both - b.hard - valueOf(stat, "total_swap")
	}
	b.swap = max(b.swap, 0)
	return b, true
}

// text returns a file's text, "" if it cannot be read.
func (m Machine) text(name string) string {
	b, _ := fs.ReadFile(m.Root, name)
	return string(b)
}

func (m Machine) number(name string) (n int64, ok bool) {
	n, err := strconv.ParseInt(strings.TrimSpace(m.text(name)), 10, 64)
	return n, err == nil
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
