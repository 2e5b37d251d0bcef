//go:build php

package node_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestE2EFourJobs has four jobs of one worker run at once: one crashes, one spins, one is stuck in
// C, and the fourth does not notice. The process of each is followed by another.
func TestE2EFourJobs(t *testing.T) {
	t.Parallel()
	const limited = "visibility_timeout = \"1s\"\nmax_attempts = 1\nmax_crashes = 1\n"
	s := withGrace(t, "2s", "[queue.four]\n"+limited+"[queue.calm]\n"+
		"[[worker]]\nname = \"four\"\nqueues = [\"four\", \"calm\"]\nscript = \"workers/plan.php\"\nprocesses = 4\n")
	calm := s.push(t, "calm", always(step{"gate", "calm"}, step{"ack"}))
	beside := s.await(t, "calm", calm, "start", 1).PID
	reasons := map[string]string{
		s.push(t, "four", always(step{"segv"}, step{"sleep"})): "PHP ended by SIGSEGV",
		s.push(t, "four", always(step{"spin"})):                "timed out after 1s",
		s.push(t, "four", always(step{"curl", silent(t)})):     "timed out after 1s",
	}
	harness.Eventually(t, "the three have failed", func() bool { return s.queue(t, "four").Failed == 3 })
	for _, f := range s.failedList(t, "four") {
		if f.Reason != reasons[f.ID] || f.Attempts != 1 {
			t.Errorf("%+v, want %q", f, reasons[f.ID])
		}
	}
	harness.Eventually(t, "there are four processes", func() bool { return s.document(t).settled() })
	s.open(t, "calm")
	if n := s.await(t, "calm", calm, "ack", 1); n.Attempts != 1 || n.PID != beside || n.code() != "1" {
		t.Errorf("%+v", n)
	}
	if h := s.document(t).host(t, "worker/four"); h.Restarts != 2 {
		t.Errorf("%+v: one that spins can be interrupted", h)
	}
}

// parents returns the processes that have started PHP for others.
func (s *site) parents(t *testing.T) (all []int) {
	t.Helper()
	hosts := s.document(t).allPIDs()
	dirs, err := filepath.Glob("/proc/[0-9]*")
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range dirs {
		pid, _ := strconv.Atoi(filepath.Base(dir))
		status, _ := os.ReadFile(filepath.Join(dir, "status")) // it may have ended
		environ, _ := os.ReadFile(filepath.Join(dir, "environ"))
		if bytes.Contains(status, fmt.Appendf(nil, "\nPPid:\t%d\n", s.Cmd.Process.Pid)) &&
			bytes.Contains(environ, []byte("POGOD_PHP=parent\x00")) && !slices.Contains(hosts, pid) {
			all = append(all, pid)
		}
	}
	return all
}

// TestE2EParentsDie kills the parents of all PHP hosts under four running jobs: these end well, and
// processes of new parents take over.
func TestE2EParentsDie(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nmax_attempts = 1\nmax_crashes = 1\n[queue.side]\n"+worker(t, "jobs", "plan.php", 4))
	harness.Eventually(t, "all have started", func() bool { return s.document(t).settled() })
	pages := s.visit(t, "side")
	old := s.document(t).allPIDs()
	var jobs []string
	for range 4 {
		jobs = append(jobs, s.push(t, "jobs", always(step{"gate", "end"}, step{"ack"})))
	}
	for _, job := range jobs {
		s.await(t, "jobs", job, "start", 1)
	}
	parents := s.parents(t)
	if len(parents) != 2 {
		t.Fatalf("the parents are %v", parents)
	}
	for _, pid := range parents {
		if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}

	next := s.push(t, "jobs", always(step{"ack"}))
	if n := s.await(t, "jobs", next, "ack", 1); slices.Contains(old, n.PID) || n.code() != "1" {
		t.Errorf("a job in a process of a new parent: %+v", n)
	}
	s.open(t, "end")
	for _, job := range jobs {
		if n := s.await(t, "jobs", job, "ack", 1); n.Attempts != 1 || !slices.Contains(old, n.PID) || n.code() != "1" {
			t.Errorf("%+v", n)
		}
	}
	harness.Eventually(t, "the old processes have ended", func() bool {
		now := s.document(t)
		return now.settled() && !slices.ContainsFunc(now.host(t, "worker/jobs").pids(),
			func(pid int) bool { return slices.Contains(old, pid) })
	})
	if n := pages.end(t); n == 0 {
		t.Error("no page was asked for")
	}
	if q := s.queue(t, "jobs"); q.Acked != 5 || q.Failed != 0 || q.Waiting() != 0 {
		t.Errorf("%+v", q)
	}
	if now := s.parents(t); len(now) != 2 || slices.Contains(parents, now[0]) {
		t.Errorf("the parents are %v, were %v", now, parents)
	}
}

// TestE2EReloadsLeaveNothing reloads again and again while a worker's script ignores that it is to
// end: there are as many processes as before.
func TestE2EReloadsLeaveNothing(t *testing.T) {
	t.Parallel()
	s := startSite(t, worker(t, "deaf", "deaf.php", 2))
	harness.Eventually(t, "all have started", func() bool { return s.document(t).settled() })
	before := len(s.parents(t)) + len(s.document(t).allPIDs())
	for range 10 {
		if err := s.reload(t); err != nil {
			t.Fatal(err)
		}
	}
	began := time.Now()
	harness.Eventually(t, "the old processes have ended", func() bool {
		return s.document(t).settled() && len(s.parents(t))+len(s.document(t).allPIDs()) == before
	})
	t.Logf("%d processes again %s after the last reload", before, time.Since(began).Round(time.Millisecond))
}

// TestE2ENextJob has a job wait for the only process of a worker, whose job ends badly, and tells how
// long after that end it runs. POGOD_CRASH_ROUNDS says how often.
func TestE2ENextJob(t *testing.T) {
	t.Parallel()
	rounds := harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 1)
	for name, c := range map[string]struct {
		way  step
		ends int64 // milliseconds after the gate, or its time-out and grace after its start
	}{
		"crash": {step{"segv"}, 0}, "kill": {step{"killself"}, 0},
		"spin": {step{"spin"}, 1000}, "stuck": {step{"curl", silent(t)}, 3000},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			limit := map[bool]string{true: "1s", false: "1m"}[c.ends > 0]
			queue := fmt.Sprintf("[queue.bad]\nvisibility_timeout = %q\nmax_attempts = 1\nmax_crashes = 1\n", limit)
			s := withGrace(t, "2s", queue+worker(t, "bad", "plan.php", 1))

			var took []int64
			for round := range rounds {
				gate := strconv.Itoa(round)
				bad := s.push(t, "bad", always(step{"gate", gate}, c.way, step{"sleep"}))
				end := s.await(t, "bad", bad, "start", 1).At + c.ends
				next := s.push(t, "bad", always(step{"ack"}))
				s.open(t, gate)
				if c.ends == 0 {
					end = s.await(t, "bad", bad, "gate", 1).At
				}
				took = append(took, s.await(t, "bad", next, "start", 1).At-end)
			}

			slices.Sort(took)
			t.Logf("the next job ran after %d ms at the median: %v", took[rounds/2], took)
		})
	}
}
