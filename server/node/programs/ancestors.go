package programs

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"syscall"

	"pogod/internal/private"
)

// maxAncestors bounds the search. Process ids that are reused meanwhile could make it go round.
const maxAncestors = 64

// AncestorsVariable recovers a variable that was cleared from this process's environment. It returns the value that the
// nearest ancestor was started with, or else the leader of the process group: a program in the background has lost its
// ancestors. It stops at a process of another user, and returns "" if it finds nothing.
func AncestorsVariable(name string) string {
	pid := os.Getppid()
	for range maxAncestors {
		value, own := variableOf(pid, name)
		if value != "" {
			return value
		}
		if !own {
			break
		}
		pid = parentOf(pid)
	}

	value, _ := variableOf(syscall.Getpgrp(), name)
	return value
}

// variableOf reads a variable of a process. own is false if the process is gone, or belongs to another user.
func variableOf(pid int, name string) (value string, own bool) {
	dir := fmt.Sprintf("/proc/%d", pid)
	if info, err := os.Stat(dir); err != nil || private.Owner(info) != os.Geteuid() {
		return "", false
	}

	// A program with the set-user-ID bit has this user's id, and an environment that another user chose.
	status, _ := os.ReadFile(dir + "/status")
	if !bytes.Contains(status, fmt.Appendf(nil, "\nUid:\t%d\t", os.Geteuid())) {
		return "", false
	}

	environ, _ := os.ReadFile(dir + "/environ") // Linux hides that of some processes
	for variable := range strings.SplitSeq(string(environ), "\x00") {
		if value, ok := strings.CutPrefix(variable, name+"="); ok {
			return value, true
		}
	}
	return "", true
}

// parentOf returns the parent of a process, or 0 if it has none or is gone.
func parentOf(pid int) (parent int) {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	var state string
	_, _ = fmt.Sscan(string(stat[bytes.LastIndexByte(stat, ')')+1:]), &state, &parent) // the fields after its name
	return parent
}
