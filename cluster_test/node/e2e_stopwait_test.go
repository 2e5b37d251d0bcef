//go:build php

package node_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

const longStop = `shutdown_timeout = "10m"`

func (s *site) terminate(t *testing.T) {
	t.Helper()
	if err := s.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
}

func (s *site) isReady(t *testing.T) {
	t.Helper()
	res, err := http.Get("http://" + s.Admin + "/readyz")
	if err != nil || res.Body.Close() != nil || res.StatusCode != http.StatusOK {
		t.Error("it is not ready:", res, err)
	}
}

func TestE2EAStopServesPagesUntilItsJobsHaveEnded(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.sink]\n"+worker(t, "long", "plan.php", 1)+pool(t, "default", 1, ""), longStop)
	job := s.push(t, "long", always(step{"gate", "long"}, step{"ack"}))
	s.await(t, "long", job, "start", 1)

	s.terminate(t)
	s.Logged(t, "job "+job+" of long")
	var pushed bool
	err := s.tryEval(&pushed, `pogo_await(pogo_dispatch('Echo'));
		return json_decode(pogo_queue_push('sink', 'x'))->code === 1;`)
	if err != nil || !pushed {
		t.Errorf("a page with a task and a push: %t, %v", pushed, err)
	}

	s.open(t, "long")
	if err := s.Ended(); err != nil {
		t.Error(err)
	}
	if n := s.await(t, "long", job, "ack", 1); n.code() != "1" {
		t.Errorf("%+v", n)
	}
}

func TestE2EASingleNodeStaysInServiceWhileItsJobsEnd(t *testing.T) {
	t.Parallel()
	ticks := harness.Schedule("tick", "every = '1s'\ncommand = 'true'")
	s := startSite(t, worker(t, "long", "plan.php", 2)+ticks, longStop)
	job := s.push(t, "long", always(step{"gate", "long"}, step{"ack"}))
	s.await(t, "long", job, "start", 1)

	s.terminate(t)
	s.Logged(t, "job "+job+" of long")
	s.push(t, "long", always(step{"ack"}))
	before := len(s.History(t, "tick"))
	harness.Eventually(t, "the schedule goes on", func() bool {
		runs := s.History(t, "tick")
		return len(runs) > before+2 && runs[1].Outcome == "ok"
	})

	s.isReady(t)
	if q := s.figures(t, "long"); q.Pending != 1 {
		t.Errorf("a new job has begun: %+v", q)
	}

	s.open(t, "long")
	if err := s.Ended(); err != nil {
		t.Error(err)
	}
}

func TestE2EASingleNodeGivesRunsProcessesAndStaysReadyForThem(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	hangs := harness.Schedule("hangs", fmt.Sprintf("every = '1s'\noverlap = 'allow'\n"+
		`command = "cd %s; touch run.$$; trap '' TERM; until [ -e end ]; do sleep 0.1; done"`, dir))
	s := startSite(t, worker(t, "long", "plan.php", 1)+hangs, longStop)
	job := s.push(t, "long", always(step{"gate", "long"}, step{"ack"}))
	s.await(t, "long", job, "start", 1)

	s.terminate(t)
	s.Logged(t, "job "+job+" of long")
	begun := func() int {
		runs, _ := filepath.Glob(filepath.Join(dir, "run.*"))
		return len(runs)
	}
	before := begun()
	harness.Eventually(t, "runs begin beside those that hang", func() bool { return begun() > before+4 })

	s.open(t, "long")
	harness.Eventually(t, "the stop waits only for runs", func() bool {
		return strings.Count(s.log(t), "a second signal ends the wait") > 1
	})
	s.isReady(t)

	harness.WriteFile(t, filepath.Join(dir, "end"), nil)
	if err := s.Ended(); err != nil {
		t.Error(err)
	}
}

func TestE2EAStopReplacesTheParentOfPages(t *testing.T) {
	t.Parallel()
	s := startSite(t, worker(t, "long", "plan.php", 1), longStop)
	harness.Eventually(t, "all have started", func() bool { return s.document(t).settled() })
	job := s.push(t, "long", always(step{"gate", "long"}, step{"ack"}))
	s.await(t, "long", job, "start", 1)
	old := s.document(t).allPIDs()

	s.terminate(t)
	s.Logged(t, "job "+job+" of long")
	for _, pid := range s.parents(t) {
		if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}
	harness.Eventually(t, "a new process serves pages", func() bool {
		var pid int
		return s.tryEval(&pid, "return getmypid();") == nil && !slices.Contains(old, pid)
	})

	s.open(t, "long")
	if err := s.Ended(); err != nil {
		t.Error(err)
	}
	if n := s.await(t, "long", job, "ack", 1); n.Attempts != 1 || n.code() != "1" {
		t.Errorf("%+v", n)
	}
}

func TestE2EAStopWaitsForATaskUntilASecondSignal(t *testing.T) {
	t.Parallel()
	s := startSite(t, pool(t, "default", 1, ""), longStop)
	go func() { // ended with the node
		_ = s.tryEval(new(any), `pogo_await(pogo_dispatch('Sleep', ['long']), 60);`)
	}()
	s.recorded(t, "long")

	s.terminate(t)
	s.Logged(t, "a task of pool default")
	s.Stop()
}

// A host that is told to leave exits after seven seconds without an attempt. Both scripts here need longer.
func TestE2EAStopKeepsTheHostsThatAreNeeded(t *testing.T) {
	t.Parallel()
	t.Run("a script with a reserved job", func(t *testing.T) {
		t.Parallel()
		script := filepath.Join(t.TempDir(), "reserves.php")
		harness.WriteFile(t, script, []byte(`<?php
			pogo_worker_wait(0);
			while (!$job = json_decode(pogo_queue_reserve(['own'], 60)));
			touch(getenv('E2E_RECORD') . '/reserved');
			for ($end = time() + 9; time() < $end;) usleep(50000);
			pogo_queue_ack('own', $job->id) === 1 && touch(getenv('E2E_RECORD') . '/acked');`))
		s := startSite(t, fmt.Sprintf("[[worker]]\nscript = %q\nqueues = ['own']\nprocesses = 1\n", script), longStop)
		s.push(t, "own", always())
		s.recorded(t, "reserved")

		s.Stop()
		s.recorded(t, "acked")
	})

	t.Run("the pool of a slow page", func(t *testing.T) {
		t.Parallel()
		s := startSite(t, pool(t, "default", 1, ""), longStop)
		result := make(chan error, 1)
		go func() { // ended by the page
			result <- s.tryEval(new(any), `touch(getenv('E2E_RECORD') . '/begun');
				for ($end = time() + 9; time() < $end;) usleep(50000);
				return pogo_await(pogo_dispatch('Echo'), 10);`)
		}()
		s.recorded(t, "begun")

		s.Stop()
		if err := <-result; err != nil {
			t.Error(err)
		}
	})
}
