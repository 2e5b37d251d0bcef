//go:build php && dashboard

package node_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// supervisedWorker prints a job's payload. It then kills itself, or hangs.
const supervisedWorker = `<?php
require %q;
Pogod\Worker::run(function (Pogod\Job $job): void {
    echo $job->payload, "\n";
    if (str_contains($job->payload, 'last_words')) {
        exec('kill -KILL ' . getmypid());
    }
    sleep(300);
}, queues: [getenv('QUEUE')]);
`

// A real supervisor has a busy process, an idle one, one that has died, and a command that keeps crashing.
func TestBrowserShowsASupervisor(t *testing.T) {
	queue, command, name, lastWords := markup("queue"), markup("command"), markup("name"), script("output")
	s := newDashboardSite(t, "[queue]\nbackoff = []\nvisibility_timeout = '1h'\n[queue."+asJSON(t, queue)+"]\n",
		developmentMode)
	s.serve(t)
	s.supervise(t, fmt.Sprintf(`
[[worker]]
name = %q
command = "php -n worker.php"
env = { QUEUE = %q }
processes = 2
max_processes = 3

[[worker]]
name = "broken"
command = "sh -c 'exit 3'"
`, command, queue))

	died := s.pushPlan(t, queue, plan{}, plan{"last_words": lastWords})
	s.awaitJobs(t, queue, "failed", 1)
	hangs := s.pushPlan(t, queue, plan{"name": name}, plan{})
	s.awaitJobs(t, queue, "reserved", 1)

	args := slices.Concat(
		view("#/workers", "Supervisors", command, queue, name, "of 2 to 3", "Idle", "by SIGKILL.",
			"It keeps crashing", "the last by exit code 3"),
		view("#/job?"+query("queue", queue, "id", died), "crashed its process", "ended by SIGKILL, with a peak of",
			"Output"+`{"last_words":`, "</x-markup><img"),
		view("#/", "keeps crashing under supervisor"),
	)
	inBrowser(t, "supervised", s.dashboardURL(), withScreenshots(append(args, "--job", hangs))...)

	harness.Eventually(t, "the job is stopped", func() bool { return len(s.firstIDs(t, queue, "reserved")) == 0 })
	if out := s.Run("queue", "workers", queue); !strings.Contains(out, "command "+command) {
		t.Error(out)
	}
}

// 200 supervisors fit every screen, and the one on the last page that has fallen silent is found.
func TestBrowserShowsManySupervisors(t *testing.T) {
	s := newDashboardSite(t, "[queue.mail]\n", developmentMode)
	s.serve(t)

	long := strings.Repeat("Unbroken", 7)
	beat := func(supervisor string, number uint64) {
		began := time.Now().Add(-time.Hour)
		status, body := s.Ask(http.MethodPost, api.SendBeat.Path, asJSON(t, api.Beat{
			Supervisor: supervisor, Number: number, Commands: []api.BeatCommand{{
				CommandStatus: api.CommandStatus{
					Name: long, Queues: []string{"mail", long}, Processes: 1, MaxProcesses: 9,
					Crashes: 2, LastExit: script("exit") + long,
				},
				Running: []api.BeatProcess{
					{Number: 1, PID: 4194303, StartedAt: began}, {Number: 2, PID: 8, StartedAt: began, Stopping: true},
				},
			}},
		}))
		if status != http.StatusOK {
			t.Errorf("a beat was answered %d %s", status, body)
		}
	}

	silent := api.SupervisorName("z"+markup("host")+long[:32], 1, time.Hour)
	beat(silent, 1)
	s.pushPlan(t, "mail", plan{"name": long}, plan{})
	s.TakeAs(api.ProcessName(silent, 1), "mail")

	done, ended := make(chan struct{}), make(chan struct{})
	go func() { // ended with the test
		defer close(ended)
		for number := uint64(1); ; number++ {
			for i := range 199 {
				beat(api.SupervisorName(fmt.Sprintf("pod-%03d", i), 1, 0), number)
			}
			select {
			case <-done:
				return
			case <-time.After(3 * time.Second):
			}
		}
	}()
	defer func() { close(done); <-ended }()

	args := slices.Concat(
		view("#/workers", "1 to 20 of 200", "1 supervisor needs attention", silent),
		view("#/workers?"+query("match", silent), "Its jobs are freed in", "Unknown", script("exit")),
	)
	inBrowser(t, "fleet", s.dashboardURL(), withScreenshots(append(args, "--worker", silent))...)
}

// supervise runs "pogod work" with this file, beside supervisedWorker, until the test ends.
func (s *site) supervise(t *testing.T, file string) {
	t.Helper()
	autoload, err := filepath.Abs("../../php/src/autoload.php")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	harness.WriteFile(t, filepath.Join(dir, "worker.php"), fmt.Appendf(nil, supervisedWorker, autoload))
	harness.WriteFile(t, filepath.Join(dir, "pogod-work.toml"), []byte("[supervisor]\nstop_timeout = '0s'\n"+file))

	cmd := exec.Command(pogod(t), "work")
	cmd.Dir, cmd.Env = dir, []string{"POGOD_URL=http://" + s.Admin, "PATH=" + os.Getenv("PATH"), "TMPDIR=" + dir}
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM) // it may have ended
		_ = cmd.Wait()                          // its log says how
	})
}

func withScreenshots(args []string) []string {
	if *screenshots == "" {
		return args
	}
	return append(args, "--all", "--screenshots", *screenshots)
}
