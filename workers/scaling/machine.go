package scaling

import (
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"pogod/internal/memory"
)

// Machine says whether there are resources for more processes.
type Machine interface {
	// Room returns how many more processes like those with these ids fit into memory. Calls may be concurrent.
	Room(like []int) int
	// Takes returns how many bytes the process with this id takes, or is expected to. Calls may be concurrent.
	Takes(pid int) int64
	// Crowded reports whether the processes with these ids wait for a processor. It compares readings, so the first
	// call after a pause says no. now is by Clock.Mono. Calls are not concurrent.
	Crowded(pids []int, now time.Duration) bool
}

// ThisMachine returns the Machine that Linux describes. reserved returns how many bytes further processes must leave
// alone; nil: none.
func ThisMachine(reserved func() int64) Machine {
	return &kernel{root: os.DirFS("/"), reserved: reserved}
}

// kernel is the Machine that Linux describes in /proc and /sys. What cannot be read limits nothing.
type kernel struct {
	root     fs.FS
	reserved func() int64

	threads      map[string]threadTimes // the last reading, by the file of the thread
	readAt       time.Duration
	crowdedUntil time.Duration
}

// LeastProcess is how many bytes a process is expected to take at least.
const LeastProcess = 16 << 20

const (
	keptFree = 10 // percent of the machine's memory, and of each limit, that new processes leave alone

	// Pages that have waited for a processor count as waiting for so long: their requests come and go.
	crowdedFor = time.Second
)

// Room implements Machine.
func (k *kernel) Room(like []int) int {
	each := int64(LeastProcess)
	for _, pid := range like {
		each = max(each, k.Takes(pid))
	}
	spare := memory.Machine{Root: k.root}.Spare(keptFree)
	if k.reserved != nil {
		spare -= k.reserved()
	}
	return int(max(spare, 0) / each)
}

// Takes implements Machine.
func (k *kernel) Takes(pid int) int64 {
	pages := k.numbers(path.Join("proc", strconv.Itoa(pid), "statm"))
	if len(pages) < 3 {
		return LeastProcess
	}
	return max((pages[1]-pages[2])*int64(os.Getpagesize()), LeastProcess) // resident, less files and the opcache
}

// threadTimes is how long a thread has run, and how long it could have run but had no processor.
type threadTimes struct{ ran, waited time.Duration }

// Crowded implements Machine. The load of the machine would not do: workers alone may use all of it.
func (k *kernel) Crowded(pids []int, now time.Duration) bool {
	span := now - k.readAt
	if now < k.crowdedUntil-2*LookEvery || span < LookEvery/2 { // the next verdict is ready before this one ends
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
