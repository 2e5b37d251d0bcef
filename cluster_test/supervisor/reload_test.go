package supervisor_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

func (s *supervisor) writeFile(text string) {
	s.t.Helper()
	harness.WriteFile(s.t, filepath.Join(s.Dir, "pogod-work.toml"), []byte(text))
}

// ask runs "pogod work" with a flag, in a directory.
func (s *supervisor) ask(dir string, flags ...string) (string, error) {
	cmd := exec.Command(s.Path, append([]string{"work"}, flags...)...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// announced is a [[worker]] that prints a word and its process id before it runs a line.
func announced(name, word, line string) string {
	return fmt.Sprintf("[[worker]]\nname = %q\ncommand = %q\n", name, "echo "+word+" $$; exec "+line)
}

func TestAReloadLetsEachJobFinish(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n))
	worker := must(os.Executable()) + " " + asWorker
	s.writeFile(announced("jobs", "first", worker) + announced("spare", "spare", "sleep 3600"))
	spare := s.start().pidAfter("spare", 1)
	long := push(n, "sleep 1h")
	busy := s.pidAfter("begin", 1)

	for text, why := range map[string]string{
		"[[worker]\n": "pogod-work.toml:1", "[supervisor]\nfree_jobs_after = '1m'\n" + announced("a", "a", "true"): "a restart",
	} {
		s.writeFile(text)
		if said, err := s.ask(s.Dir, "--reload"); err == nil || !strings.Contains(said, why) {
			t.Errorf("%q: %v, %s", text, err, said)
		}
	}
	if said, err := s.ask(s.Dir, "--check"); err != nil || !strings.Contains(said, "processes: 2; its file is refused") {
		t.Error(said, err)
	}

	s.writeFile(announced("jobs", "second", worker) + "processes = 2\n")
	if said, err := s.ask(s.Dir, "--reload"); err != nil {
		t.Fatal(said, err)
	}
	awaitGone(t, spare)
	push(n, "sleep 0s")
	if pid := s.pidAfter("end", 1); pid != s.pidAfter("second", 1) {
		t.Errorf("process %d has run the next job", pid)
	}

	harness.Eventually(t, "the old process is told to stop", func() bool {
		all := listed(n)
		return len(all) == 2 && all[0].Stopping
	})
	if job := jobOf(n, long); !runs(busy) || job.State != "reserved" || len(job.History) > 0 {
		t.Errorf("the long job is %+v", job)
	}
	n.Run("queue", "delete", queue, long)
	s.pidAfter("second", 2)
	s.stop(syscall.SIGTERM)
}

func TestAChangedFileIsReadWhenAProcessIsRestarted(t *testing.T) {
	t.Parallel()
	s := newSupervisor(t, urlsOf(oneNode(t, harness.Build(t, ""))))
	first := announced("first", "first", "sleep 3600")
	s.writeFile(first)
	pid := s.start().pidAfter("first", 1)

	s.writeFile(first + announced("added", "added", "sleep 3600"))
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	s.pidAfter("added", 1)
	s.pidAfter("first", 2)
}

func TestACheckAnswersOnlyForItsOwnApplication(t *testing.T) {
	t.Parallel()
	s := newSupervisor(t, urlsOf(oneNode(t, harness.Build(t, ""))))
	other := newSupervisor(t, "")
	for _, each := range []*supervisor{s, other} {
		each.writeFile(announced("idle", "idle", "sleep 3600"))
	}
	s.start().pidAfter("idle", 1)

	for dir, isRunning := range map[string]bool{s.Dir: true, other.Dir: false} {
		for from, flags := range map[string][]string{dir: nil, "/": {"--config", dir + "/pogod-work.toml"}} {
			if said, err := s.ask(from, append(flags, "--check")...); (err == nil) != isRunning {
				t.Errorf("for %s, from %s: %v, %s", dir, from, err, said)
			}
		}
	}
}
