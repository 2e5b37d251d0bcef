package proctree

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// process is what /proc/PID/stat says. Every user may read that.
type process struct {
	pid      int
	runs     bool // it may hold files
	parent   int
	group    int
	session  string
	rssLimit uint64 // in bytes
}

// The places of fields in /proc/PID/stat, counted from the first after the name.
const (
	stateField    = 0
	parentField   = 1
	groupField    = 2
	sessionField  = 3
	threadsField  = 17
	rssLimitField = 22
)

func readProcess(pid int) process {
	p := process{pid: pid}
	stat := read(pid, "stat")
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) <= rssLimitField {
		return p
	}

	// A process is shown as a zombie once its first thread has ended. The others still hold its files.
	state := fields[stateField]
	p.runs = state != "X" && (state != "Z" || fields[threadsField] != "1")

	p.parent, _ = strconv.Atoi(fields[parentField]) // the kernel writes numbers
	p.group, _ = strconv.Atoi(fields[groupField])
	p.session = fields[sessionField]
	p.rssLimit, _ = strconv.ParseUint(fields[rssLimitField], 10, 64)
	return p
}

func (p process) isChild() bool { return p.parent == os.Getpid() }

// isOurs reports whether this user may signal the process. Anybody can read a mark, so that of another user's process
// proves nothing, and must not keep a daemon from starting.
func (p process) isOurs() bool { return !errors.Is(unix.Kill(p.pid, 0), unix.EPERM) }

// mostListings bounds find on a machine where processes come and go all the time.
const mostListings = 20

// find returns the wanted processes that run. One that has exited since it was listed may have left a child, as in a
// double fork. So find then lists the processes again.
func find(wanted func(process) bool) (pids []int) {
	seen := map[int]bool{}
	for range mostListings {
		exited := false
		for _, pid := range processes() {
			if seen[pid] {
				continue
			}
			seen[pid] = true

			if p := readProcess(pid); !p.runs {
				exited = true
			} else if wanted(p) {
				pids = append(pids, pid)
			}
		}
		if !exited {
			break
		}
	}
	return pids
}

// Zombies returns the children of this process that have exited, and that nobody has waited for yet.
func Zombies() []int {
	return slices.DeleteFunc(processes(), func(pid int) bool {
		p := readProcess(pid)
		return p.runs || !p.isChild()
	})
}

func processes() (pids []int) {
	entries, _ := os.ReadDir("/proc") // without it none is found
	for _, entry := range entries {
		if pid, err := strconv.Atoi(entry.Name()); err == nil {
			pids = append(pids, pid)
		}
	}
	return pids
}

func read(pid int, file string) []byte {
	content, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/" + file) // empty if it has exited
	return content
}
