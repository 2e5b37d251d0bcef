package harness

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"pogod/internal/cgroup"
)

// Cgroup is a control group with a limit of memory, inside that of the test.
type Cgroup struct{ dir string }

// NewCgroup returns one with a limit of so many bytes. The test is skipped if it may make none. Make it before its
// nodes, so that it outlives them.
func NewCgroup(t *testing.T, limit int) *Cgroup {
	t.Helper()
	own := cgroup.Limiting(os.DirFS("/"), "memory")
	if len(own) == 0 {
		t.Skip("needs cgroups")
	}
	dir, err := os.MkdirTemp("/"+own[0].Dir, "pogod")
	if err != nil {
		t.Skipf("needs the right to make a cgroup: %v", err)
	}
	t.Cleanup(func() { removeWhenEmpty(t, dir) })

	file := map[int]string{1: "memory.limit_in_bytes", 2: "memory.max"}[own[0].Version]
	if err := os.WriteFile(filepath.Join(dir, file), []byte(strconv.Itoa(limit)), 0); err != nil {
		t.Skipf("needs a cgroup that may limit memory: %v", err)
	}
	return &Cgroup{dir}
}

// removeWhenEmpty waits for the children of a killed node to end. The test's own context is over before a clean-up.
func removeWhenEmpty(t *testing.T, dir string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.Context()), ReadyWithin)
	defer cancel()
	for err := os.Remove(dir); err != nil; err = os.Remove(dir) {
		if !Pause(ctx, LookPause) {
			Errorf(t, "the cgroup is not empty after %s: %v", ReadyWithin, err)
			return
		}
	}
}

// Enclose makes a command run in the group. A nil Cgroup leaves it where the test is.
func (g *Cgroup) Enclose(cmd *exec.Cmd) {
	if g != nil {
		cmd.Args = append([]string{"sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, g.dir}, cmd.Args...)
		cmd.Path = "/bin/sh"
	}
}

// Kills counts the processes that Linux has killed for the group's memory.
func (g *Cgroup) Kills() int {
	return g.figure("memory.oom_control", "oom_kill") + g.figure("memory.events", "oom_kill")
}

// Used returns the bytes that its processes have, without the cache of files.
func (g *Cgroup) Used() int { return g.figure("memory.stat", "rss") + g.figure("memory.stat", "anon") }

// figure is 0 for what this version of cgroups does not have.
func (g *Cgroup) figure(file, name string) (n int) {
	text, _ := os.ReadFile(filepath.Join(g.dir, file))
	for line := range strings.Lines(string(text)) {
		if digits, found := strings.CutPrefix(strings.TrimSpace(line), name+" "); found {
			n, _ = strconv.Atoi(digits)
		}
	}
	return n
}
