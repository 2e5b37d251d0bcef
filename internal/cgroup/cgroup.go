// Package cgroup finds the control groups that limit this process, in either version of cgroups.
package cgroup

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

const mount = "sys/fs/cgroup"

// Group is one control group.
type Group struct {
	Dir     string // of its files, below the root of the file system; it may not exist
	Version int    // 1 or 2
}

// Limiting returns the groups that may limit this process by a controller, such as "cpu" or "memory": its own, and all
// above it. root is the root of the file system. If it does not say which group the process is in, there are none.
//
// In a container, the process's group may be mounted as the top one although it has a longer name. So callers skip
// the groups whose files they cannot read.
func Limiting(root fs.FS, controller string) []Group {
	text, _ := fs.ReadFile(root, "proc/self/cgroup")

	var groups []Group
	for line := range strings.Lines(string(text)) {
		parts := strings.SplitN(strings.TrimSpace(line), ":", 3) // a number, the controllers, and the group's name
		if len(parts) < 3 {
			continue
		}

		switch controllers, name := parts[1], parts[2]; {
		case controllers == "":
			groups = append(groups, upwards(mount, name, 2)...)
		case slices.Contains(strings.Split(controllers, ","), controller):
			groups = append(groups, upwards(path.Join(mount, controller), name, 1)...)
		}
	}
	return groups
}

// upwards returns the group of that name, and those above it up to top.
func upwards(top, name string, version int) []Group {
	var groups []Group
	for dir := path.Clean("/" + name); dir != "/"; dir = path.Dir(dir) {
		groups = append(groups, Group{path.Join(top, dir), version})
	}
	return append(groups, Group{top, version})
}
