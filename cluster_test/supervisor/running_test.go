package supervisor_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

func TestProcessesFollowTheLoad(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n), "--max-processes", "6", "--idle-timeout", "1s", "--").start()

	const jobs = 12
	for range jobs {
		n.Post(t, queue, "sleep 2s")
	}
	harness.Eventually(t, "six jobs run", func() bool { return n.Figures(queue).Reserved == 6 })
	harness.Eventually(t, "all are done, and one process is left", func() bool {
		return n.Figures(queue).Acked == jobs && len(listed(n)) == 1
	})

	workers := s.printed("begin")
	slices.Sort(workers)
	if len(workers) != jobs || len(slices.Compact(workers)) != 6 {
		t.Errorf("%q", s.printed("begin"))
	}
}

func TestAnIdleCommandHasNoProcess(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	way := lineTo(n)
	s := newSupervisor(t, way.url, "--processes", "0", "--max-processes", "2", "--queues", queue, "--idle-timeout", "1s", "--")
	s.Env = append(s.Env, workerURLEnv+"="+urlsOf(n))
	s.start().awaitLog("the supervisor has started")

	for nth := 1; nth <= 2; nth++ {
		push(n, "sleep 0s")
		awaitGone(t, s.pidAfter("end", nth))
	}
	if starts := strings.Count(s.read("log"), "processes are added"); starts != 2 {
		t.Errorf("%d processes have started for two jobs", starts)
	}

	way.isCut.Store(true) // only a worker can then tell whether a job waits
	push(n, "sleep 0s")
	s.pidAfter("end", 3)
}

// check runs in the supervisor's namespace of processes, so that it sees those of no other test.
func check(s *supervisor) (string, error) {
	out, err := exec.Command("nsenter", "--pid", "--target", fmt.Sprint(s.Process.Pid), s.Path, "work", "--check").CombinedOutput()
	return string(out), err
}

func asProcess1(s *supervisor) *supervisor {
	if os.Geteuid() != 0 {
		s.t.Skip("needs root, for a namespace of processes")
	}
	s.SysProcAttr.Cloneflags = syscall.CLONE_NEWPID | syscall.CLONE_NEWNS
	s.Args = append([]string{"sh", "-c", `mount --make-rprivate / && mount -t proc proc /proc && exec "$@"`, "sh"}, s.Args...)
	program := s.Path
	s.Path = "/bin/sh"
	s.start()
	s.Path = program
	return s
}

func TestAsProcess1ItReapsOrphansAndDrains(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := asProcess1(newSupervisor(t, urlsOf(n), "--", "sh", "-c", `(true &); echo started $$; exec sleep 3600`))
	s.pidAfter("started", 1)

	if said, err := check(s); err != nil || !strings.Contains(said, "processes: 1") || strings.Count(said, "\n") != 1 {
		t.Error(said, err)
	}
	harness.Eventually(t, "no zombie is left", func() bool {
		states, _ := exec.Command("ps", "-o", "state=", "--ppid", fmt.Sprint(s.Process.Pid)).Output()
		return len(states) > 0 && !strings.Contains(string(states), "Z")
	})

	n.Kill()
	s.awaitLog("no node answers")
	if said, err := check(s); err != nil || !strings.Contains(said, "no node answers it") {
		t.Error(said, err)
	}
	s.stop(syscall.SIGTERM)
}

func TestACommandThatKeepsCrashingPausesAndRaisesANotice(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n))
	harness.WriteFile(t, filepath.Join(s.Dir, "pogod-work.toml"), []byte(`
[[worker]]
name = "broken"
command = "echo crashes $$; exit 3"

[[worker]]
name = "sound"
command = "echo $GREETING $$; sleep 3600"
env = { GREETING = "hello" }
`))
	asProcess1(s)

	harness.Eventually(t, "the notice is open", func() bool {
		return strings.Contains(string(must(n.Get(t.Context(), "/api/v1/notices"))), "Worker “broken” keeps crashing")
	})
	doctor, _ := n.Try("doctor")
	for _, said := range []string{n.Run("status"), doctor} {
		if !strings.Contains(said, "worker “broken” keeps crashing under") {
			t.Error(said)
		}
	}
	s.awaitLog(`by="exit code 3"`)
	s.awaitLog("pause=800ms")
	if said, err := check(s); err == nil || !strings.Contains(said, "worker broken keeps crashing (exit code 3)") {
		t.Error(said, err)
	}
	s.stop(syscall.SIGTERM)
	if len(s.printed("hello")) != 1 {
		t.Errorf("%q", s.read("out"))
	}
}

// systemd starts it in the release itself, and the application has the node's address in its .env.
func TestTheNextProcessStartsInTheNextRelease(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	top := must(filepath.EvalSymlinks(t.TempDir()))
	deploy := func(release string) string {
		dir := filepath.Join(top, "releases", release)
		if err := os.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		harness.WriteFile(t, filepath.Join(dir, ".env"), fmt.Appendf(nil, "POGOD_URL=%q\r\nPOGOD_TOKEN=%s\r\n", urlsOf(n), token))
		os.Remove(filepath.Join(top, "live"))
		if err := os.Symlink(dir, filepath.Join(top, "live")); err != nil {
			t.Fatal(err)
		}
		return dir
	}

	s := newSupervisor(t, "", "--", "sh", "-c", `echo in $$ "$(pwd -P)"; until [ -e ../../restart ]; do sleep 0.1; done`)
	s.Env, s.Dir = s.Env[:1], deploy("1")
	s.start().pidAfter("in", 1)
	harness.Eventually(t, "the node lists it", func() bool { return len(listed(n)) == 1 })

	next := deploy("2")
	harness.WriteFile(t, filepath.Join(top, "restart"), nil)
	s.pidAfter("in", 2)
	if dirs := s.printed("in"); !strings.HasSuffix(dirs[0], s.Dir) || !strings.HasSuffix(dirs[1], next) {
		t.Errorf("%q", dirs)
	}

	late := newSupervisor(t, urlsOf(n), "--", "true")
	late.Dir = s.Dir
	if err := late.start().awaitExit(); err == nil || !strings.Contains(late.read("log"), "one release of several") {
		t.Error("in the former release:", err, late.read("log"))
	}
}

func TestARefusedTokenStartsNoProcess(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n), "--", "echo", "started")
	s.Env = append(s.Env, "POGOD_TOKEN=another")

	if err := s.start().awaitExit(); err == nil || s.read("out") != "" || !strings.Contains(s.read("log"), "answers 401") {
		t.Error(err, s.read("out"))
	}
}
