//go:build php

package node_test

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

var programFiles = []string{"pogod", "pogod-host", "pogo.so", "pogod-php"}

// install renames copies of the programs in from over those in dir, as package managers do.
func install(t *testing.T, from, dir string) {
	t.Helper()
	for _, name := range programFiles {
		installFile(t, filepath.Join(dir, name), harness.ReadFile(t, filepath.Join(from, name)))
	}
}

func installFile(t *testing.T, path string, content []byte) {
	t.Helper()
	syscall.ForkLock.RLock() // a child of another test that held the file open would keep it from being started
	defer syscall.ForkLock.RUnlock()
	err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path+".new", content, 0o700),
		os.Rename(path+".new", path))
	if err != nil {
		t.Fatal(err)
	}
}

func installBroken(t *testing.T, dir string) {
	t.Helper()
	for _, name := range programFiles {
		installFile(t, filepath.Join(dir, name), []byte("#!/bin/sh\nexit 9\n"))
	}
}

// installation is a site whose programs are copies in dir. It is started through current, a link to dir.
type installation struct {
	*site
	dir, current string
}

// newInstallation makes one with a worker, a pool, and a schedule of each kind that runs PHP.
func newInstallation(t *testing.T, from string) *installation {
	t.Helper()
	script, runs := inApp(t, "cli/nested.php"), inApp(t, "workers/nested.php")
	s := newSite(t, inApp(t, ""), worker(t, "jobs", "plan.php", 1)+pool(t, "default", 1, "")+
		harness.Schedule("script", harness.ByHand+fmt.Sprintf("script = %q", script))+
		harness.Schedule("command", harness.ByHand+fmt.Sprintf(`command = 'php "%s"'`, script))+
		harness.Schedule("worker", harness.ByHand+fmt.Sprintf("worker = %q", runs)))
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	s.rewrite(t, "[php]\n", "[php]\nwatch = false\n")

	in := &installation{site: s, dir: filepath.Join(s.Home, "it's 1"), current: filepath.Join(s.Home, "current")}
	install(t, from, in.dir)
	if err := os.Symlink(in.dir, in.current); err != nil {
		t.Fatal(err)
	}
	s.Bin = filepath.Join(in.current, "pogod")
	return in
}

// serve starts the node. Commands are then given with a pogod that stays.
func (in *installation) serve(t *testing.T) {
	t.Helper()
	in.site.serve(t)
	in.Bin = pogod(t)
}

// works requires a page, a task, a job, and a run of each schedule.
func (in *installation) works(t *testing.T) {
	t.Helper()
	in.evals(t, `return pogo_await(pogo_dispatch('Echo', [7]), 60);`, "[7]")
	in.await(t, "jobs", in.push(t, "jobs", always(step{"ack"})), "ack", 1)

	// A worker's child runs the installed programs, which other users can start too. Only the child prints.
	ofWorker := ""
	if exec.CommandContext(t.Context(), filepath.Join(in.current, "pogod-php"), "-r", "").Run() == nil {
		ofWorker = "11"
	}
	for name, want := range map[string]string{"script": "111", "command": "111", "worker": ofWorker} {
		if r := runNow(t, in.site.Node, name); r.Outcome != "ok" || r.Output != want {
			t.Errorf("schedule %s: %s, want the output %s", name, r, want)
		}
	}
}

// awaitOthers waits until the hosts with these process ids have been replaced.
func (in *installation) awaitOthers(t *testing.T, old []int) {
	t.Helper()
	harness.Eventually(t, "the hosts are replaced", func() bool {
		d := in.document(t)
		return d.settled() && !slices.ContainsFunc(d.allPIDs(), func(pid int) bool { return slices.Contains(old, pid) })
	})
	in.client.CloseIdleConnections()
}

// survives has every process but the node started anew, in each way, and requires that all works afterwards.
func (in *installation) survives(t *testing.T) {
	t.Helper()
	kill := func(pids []int) {
		for _, pid := range pids {
			if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
				t.Fatal(err)
			}
		}
	}
	phpHosts := func() []int {
		d := in.document(t)
		web := d.host(t, "web").pids()
		return slices.DeleteFunc(d.allPIDs(), func(pid int) bool { return slices.Contains(web, pid) })
	}

	in.works(t)
	old := in.document(t).allPIDs()
	kill(old)
	in.awaitOthers(t, old)
	in.works(t)

	if parents := in.parents(t); len(parents) > 0 {
		old = phpHosts()
		kill(parents)
		in.awaitOthers(t, old)
		in.works(t)
	}

	old = phpHosts()
	in.Run("php", "reload")
	in.awaitOthers(t, old)
	in.works(t)

	in.rewrite(t, `"64M"`, `"65M"`)
	old = phpHosts()
	in.Run("config", "reload")
	in.awaitOthers(t, old)
	in.works(t)
	in.evals(t, `return ini_get('memory_limit');`, `"65M"`)
}

// programsRun names the programs of the node and its processes, by their files.
func (in *installation) programsRun(t *testing.T) map[uint64]string {
	t.Helper()
	all := map[uint64]string{}
	for _, pid := range slices.Concat(in.document(t).allPIDs(), in.parents(t), []int{in.Cmd.Process.Pid}) {
		file, err := os.Stat(fmt.Sprintf("/proc/%d/exe", pid))
		if err != nil {
			t.Fatal(err)
		}
		name := strings.TrimSpace(string(harness.ReadFile(t, fmt.Sprintf("/proc/%d/comm", pid))))
		first, _, _ := strings.Cut(string(harness.ReadFile(t, fmt.Sprintf("/proc/%d/cmdline", pid))), "\x00")
		if name != filepath.Base(first) || !slices.Contains(programFiles, name) {
			t.Errorf("ps shows process %d as %q and %q", pid, name, first)
		}
		all[file.Sys().(*syscall.Stat_t).Ino] = name

		open, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid)) // the pattern is valid
		for _, fd := range open {
			if to, _ := os.Readlink(fd); pid != in.Cmd.Process.Pid && strings.HasPrefix(to, in.dir) {
				t.Errorf("%s has inherited a descriptor of %s", name, to)
			}
		}
	}
	return all
}

const restartAdvice = "restart it to use the new version"

// TestE2ERestartKeepsThePrograms has a node whose programs are gone restart itself after its disk has failed.
func TestE2ERestartKeepsThePrograms(t *testing.T) {
	t.Parallel()
	d := harness.NewFaultyDisk(t)
	in := newInstallation(t, filepath.Dir(pogod(t)))
	in.rewrite(t, in.Node.Dir, d.Data())
	for range 2 { // of the pages and of the admin endpoint
		in.rewrite(t, "127.0.0.1:0", harness.FreeAddress(t))
	}
	in.serve(t)
	before, hosts := in.programsRun(t), in.document(t).allPIDs()
	if err := os.RemoveAll(in.dir); err != nil {
		t.Fatal(err)
	}

	d.Strike(harness.DiskFault{Files: "data/log/", Sync: syscall.EIO})
	harness.Eventually(t, "a push is refused", func() bool { return in.call(t, "pogo_queue", "x").code(t) == 5 })
	d.Heal()
	in.Serving()
	in.awaitOthers(t, hosts)

	in.works(t)
	if after := in.programsRun(t); !maps.Equal(after, before) {
		t.Errorf("the programs are %v, and were %v", after, before)
	}
}

// TestE2ELauncherOutlivesItsNode starts PHP as a process does that a run has left behind.
func TestE2ELauncherOutlivesItsNode(t *testing.T) {
	t.Parallel()
	s := startSite(t, "")
	s.Stop()

	s.Bin = filepath.Join(s.Dir, "pogod-bin", "php")
	cmd := s.Command("-r", `echo pogo_queue('x');`, "--")
	if code, out, errs := ran(t, cmd); code != 0 || out != "2" {
		t.Errorf("%d %q %s", code, out, errs)
	}
}
