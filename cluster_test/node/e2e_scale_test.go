//go:build php

package node_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// startScaling starts a site whose unneeded processes are retired after idle. web are keys of [web].
func startScaling(t *testing.T, idle, web, settings string) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), settings)
	s.rewrite(t, "[web]\n", fmt.Sprintf("idle_timeout = %q\n[web]\n%s\n", idle, web))
	s.serve(t)
	return s
}

// awaitSize waits until a set has n processes, all of them ready, and returns their ids.
func (s *site) awaitSize(t *testing.T, name string, n int) []int {
	t.Helper()
	var h hostStatus
	harness.Eventually(t, fmt.Sprintf("%s has %d processes", name, n), func() bool {
		h = s.document(t).host(t, name)
		return h.Ready == n && len(h.Running) == n
	})
	if h.Restarts != 0 {
		t.Errorf("%+v", h)
	}
	return h.pids()
}

// pushAlike pushes n jobs with one plan.
func (s *site) pushAlike(t *testing.T, queue string, n int, plan string) {
	t.Helper()
	s.evals(t, fmt.Sprintf(`for ($i = 0; $i < %d; $i++) { pogo_queue_push(%q, '{"*": [%s]}'); } return 1;`,
		n, queue, plan), "1")
}

// allAckedOnce waits for the acks of n jobs, and checks that none was begun twice.
func (s *site) allAckedOnce(t *testing.T, queue string, n int) {
	t.Helper()
	harness.Eventually(t, "all are acked", func() bool { return int(s.queue(t, queue).Acked) == n })
	starts := s.notes(t, queue, "", "start")
	if len(starts) != n || slices.ContainsFunc(starts, func(n noted) bool { return n.Attempts != 1 }) {
		t.Errorf("%d jobs were begun %d times, or an attempt was spent", n, len(starts))
	}
}

func TestE2EWorkerFollowsItsLoad(t *testing.T) {
	t.Parallel()
	s := startScaling(t, "100ms", "processes = 1", worker(t, "jobs", "plan.php", 1)+"max_processes = 3\n")
	s.pushAlike(t, "jobs", 2, `["gate", "first"], ["ack"]`)
	long := s.push(t, "jobs", always(step{"gate", "long"}, step{"ack"}))
	s.pushAlike(t, "jobs", 5, `["ack"]`)
	busy := s.await(t, "jobs", long, "start", 1).PID
	s.awaitSize(t, "worker/jobs", 3)

	s.open(t, "first")
	if left := s.awaitSize(t, "worker/jobs", 1); left[0] != busy {
		t.Errorf("%v is left, and %d has the long job", left, busy)
	}
	s.open(t, "long")
	s.allAckedOnce(t, "jobs", 8)
	if w := s.document(t).worker(t, "jobs"); w.Restarts != 0 {
		t.Errorf("retired processes count as restarts: %+v", w)
	}
}

func TestE2EPoolAndPagesFollowTheirLoad(t *testing.T) {
	t.Parallel()
	s := startScaling(t, "100ms", "processes = 1\nmax_processes = 3", pool(t, "default", 1, "max_processes = 3"))
	s.evals(t, `return pogo_pool_size();`, "3")

	// Each page waits for a task of its own, so all begin only if both have grown.
	gates, answers := []string{"a", "b", "c"}, make(chan error, 3)
	for _, gate := range gates {
		go func() { // ended by its gate, or by the client's time-out
			answers <- s.tryEval(new(int), fmt.Sprintf(`return pogo_await(pogo_dispatch('Gate', [%q]), 60);`, gate))
		}()
		harness.Eventually(t, "task "+gate+" has begun", func() bool {
			_, err := os.Stat(filepath.Join(s.record, gate))
			return err == nil
		})
	}

	// The newest processes would be the first to go, but they work.
	s.open(t, "a")
	s.open(t, "b")
	s.awaitSize(t, "pages", 1)
	s.awaitSize(t, "pool/default", 1)
	s.open(t, "c")
	for range gates {
		if err := <-answers; err != nil {
			t.Error(err)
		}
	}
	if p := s.pool(t, "default"); p.Restarts != 0 {
		t.Errorf("retired processes count as restarts: %+v", p)
	}
}

// TestScalingInTime measures how a worker follows a burst and a steady load. POGOD_SCALING=1 turns it on.
func TestScalingInTime(t *testing.T) {
	if os.Getenv("POGOD_SCALING") == "" {
		t.Skip("it takes a minute and needs a quiet machine: set POGOD_SCALING=1")
	}
	const job = `["call", "usleep", 200000], ["ack"]`
	s := startScaling(t, "3s", "", worker(t, "jobs", "plan.php", 1)+"max_processes = 16\n")

	begin := time.Now()
	s.evals(t, fmt.Sprintf(`pogo_queue_push_many('jobs', array_fill(0, 1000, '{"*": [%s]}')); return 1;`, job), "1")
	s.awaitSize(t, "worker/jobs", 16)
	if took := time.Since(begin); took > time.Second {
		t.Errorf("from 1 to 16 processes in %s", took)
	} else {
		t.Logf("from 1 to 16 processes in %s", took)
	}
	time.Sleep(10 * time.Second) // of the 12.5 s that the jobs take
	s.allAckedOnce(t, "jobs", 1000)
	begin = time.Now()
	s.awaitSize(t, "worker/jobs", 1)
	t.Logf("back at 1 process %s after the last job, with idle_timeout = 3s", time.Since(begin))

	// 30 jobs a second keep six or seven processes busy. The first ten seconds are for settling.
	var sizes []string
	ticks := time.Tick(time.Second / 30)
	for i := range 40 * 30 {
		<-ticks
		if s.pushAlike(t, "jobs", 1, job); i >= 10*30 && i%3 == 0 {
			sizes = append(sizes, fmt.Sprint(s.document(t).host(t, "worker/jobs").Ready))
		}
	}
	s.allAckedOnce(t, "jobs", 1000+40*30)
	sizes = slices.Compact(sizes)
	t.Logf("processes in 30 s of steady load: %s", strings.Join(sizes, ", "))
	if len(sizes) > 2 {
		t.Error("the number of processes oscillates")
	}
}
