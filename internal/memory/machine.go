package memory

import (
	"io/fs"
	"math"
	"path"
	"strconv"
	"strings"

	"pogod/internal/cgroup"
)

// Machine reads what Linux says about memory in /proc and /sys. What cannot be read limits nothing.
type Machine struct{ Root fs.FS }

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

// bound is one limit, in bytes. The cache of files does not count as used, because it grows until it meets the limit.
type bound struct{ limit, used int64 }

func (m Machine) bounds() (all []bound) {
	info := m.text("proc/meminfo")
	if total := valueOf(info, "MemTotal:") << 10; total > 0 {
		all = append(all, bound{total, total - valueOf(info, "MemAvailable:")<<10})
	}

	for _, group := range cgroup.Limiting(m.Root, "memory") {
		if b, isLimited := m.boundOf(group); isLimited {
			all = append(all, b)
		}
	}
	return all
}

// groupFiles names what each version of cgroups says about memory.
var groupFiles = map[int]struct {
	usage  string
	limits []string
	total  string // the prefix of the lines in memory.stat that include the groups below
}{
	1: {"memory.usage_in_bytes", []string{"memory.limit_in_bytes"}, "total_"},
	2: {"memory.current", []string{"memory.max", "memory.high"}, ""},
}

func (m Machine) boundOf(group cgroup.Group) (b bound, isLimited bool) {
	files := groupFiles[group.Version]
	b.limit = math.MaxInt64
	for _, name := range files.limits {
		if n, isNumber := m.number(path.Join(group.Dir, name)); isNumber { // otherwise "max"
			b.limit = min(b.limit, n)
		}
	}

	// In a container of version 1, only this line shows the limits of the groups above.
	stat := m.text(path.Join(group.Dir, "memory.stat"))
	if above := valueOf(stat, "hierarchical_memory_limit"); above > 0 {
		b.limit = min(b.limit, above)
	}
	usage, isKnown := m.number(path.Join(group.Dir, files.usage))
	if b.limit == math.MaxInt64 || !isKnown {
		return b, false
	}

	cache := valueOf(stat, files.total+"active_file") + valueOf(stat, files.total+"inactive_file")
	b.used = max(usage-cache, 0)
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
