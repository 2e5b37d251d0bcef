//go:build php

package node_test

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// document is what /status says.
func (s *site) document(t *testing.T) *document {
	t.Helper()
	body, err := s.Get(t.Context(), "/status")
	if err != nil {
		t.Fatal(err)
	}
	return parseDocument(t, body)
}

// releases counts the log's lines about released jobs of a queue with this reason.
func (s *site) releases(t *testing.T, queue, reason string) int {
	t.Helper()
	line := regexp.MustCompile(`msg="a job (?:was released|crashed PHP and is tried again)" queue=` +
		queue + ` .*reason="` + regexp.QuoteMeta(reason) + `"`)
	return len(line.FindAllString(s.log(t), -1))
}

// visitor pushes from page after page until it is stopped.
type visitor struct {
	stop context.CancelFunc
	done sync.WaitGroup

	mu     sync.Mutex // guards the rest
	pushes int
	wrong  []string
}

func (s *site) visit(t *testing.T, queue string) *visitor {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	v := &visitor{stop: cancel}
	v.done.Go(func() { // ended by stop
		for ctx.Err() == nil {
			replies, err := s.tryCalls([]any{"pogo_queue_push", queue, "p"}, []any{"getmypid"})
			v.mu.Lock()
			v.pushes++
			if err != nil {
				v.wrong = append(v.wrong, err.Error())
			} else if !strings.Contains(string(replies[0].Result), `\"code\":1}`) {
				v.wrong = append(v.wrong, string(replies[0].Result))
			}
			v.mu.Unlock()
		}
	})
	t.Cleanup(func() { cancel(); v.done.Wait() })
	return v
}

func (v *visitor) count() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.pushes
}

// end stops the visitor and requires that all its pages were answered.
func (v *visitor) end(t *testing.T) int {
	t.Helper()
	v.stop()
	v.done.Wait()
	if len(v.wrong) > 0 {
		t.Errorf("%d of %d pushes went wrong, the first: %s", len(v.wrong), v.pushes, v.wrong[0])
	}
	return v.pushes
}

// TestE2EHostDies kills PHP processes of a node, from within and from outside. The queue's
// jobs have one attempt, which nothing here may spend.
func TestE2EHostDies(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nmax_attempts = 1\n[queue.side]\n"+worker(t, "crash", "plan.php", 3))
	pages := s.visit(t, "side")

	t.Run("SIGSEGV in a job", func(t *testing.T) {
		testJobsHostDies(t, s, pages, "SIGSEGV", 1, func() string {
			return s.push(t, "crash", plans{"1": {step{"segv"}, step{"sleep"}}, "2": {step{"ack"}}})
		})
	})
	t.Run("SIGKILL from outside", func(t *testing.T) {
		testJobsHostDies(t, s, pages, "SIGKILL", 2, func() string {
			job := s.push(t, "crash", plans{"1": {step{"sleep"}}, "2": {step{"ack"}}})
			if err := syscall.Kill(s.await(t, "crash", job, "start", 1).PID, syscall.SIGKILL); err != nil {
				t.Fatal(err)
			}
			return job
		})
	})
	pushes := pages.end(t)
	if got := s.queue(t, "side"); got.Enqueued != pushes || got.Pending != pushes {
		t.Errorf("%d pushes from pages made %+v", pushes, got)
	}
	if got := s.queue(t, "crash"); got.Acked != 4 || got.Failed != 0 || got.Waiting() != 0 || got.ReservedTotal != 6 {
		t.Errorf("%+v", got)
	}
	t.Run("of pages", func(t *testing.T) { testPagesDie(t, s) })
}

// testJobsHostDies has a process die of a job, while another runs beside it and does not
// notice.
func testJobsHostDies(t *testing.T, s *site, pages *visitor, signal string, restarts int, die func() string) {
	before := s.document(t)
	gate := "neighbour of " + signal
	neighbour := s.push(t, "crash", always(step{"gate", gate}, step{"ack"}))
	beside := s.await(t, "crash", neighbour, "start", 1).PID
	seen := pages.count()
	began := time.Now()
	job := die()
	if n := s.await(t, "crash", job, "ack", 1); n.Attempts != 2 || n.code() != "1" {
		t.Errorf("%+v", n)
	}
	t.Logf("redelivered and acked %s after the push; %d pages were answered meanwhile",
		time.Since(began).Round(time.Millisecond), pages.count()-seen)
	s.open(t, gate)
	if n := s.await(t, "crash", neighbour, "ack", 1); n.Attempts != 1 || n.PID != beside || n.code() != "1" {
		t.Errorf("%+v", n)
	}
	harness.Eventually(t, "a page is answered", func() bool { return pages.count() > seen })
	s.Serving()

	now := s.document(t)
	if jobs := now.host(t, "worker/crash"); jobs.Restarts != restarts ||
		jobs.LastExit != signal || jobs.Ready != 3 || !slices.Contains(jobs.pids(), beside) {
		t.Errorf("%+v", jobs)
	}
	if !slices.Equal(now.host(t, "pages").pids(), before.host(t, "pages").pids()) || now.Node.PID != s.Cmd.Process.Pid {
		t.Errorf("the others did not live on: %+v, before %+v", now, before)
	}
	if got := s.releases(t, "crash", "PHP ended by "+signal); got != 1 {
		t.Errorf("%d releases in the log say how PHP ended, want that of the job", got)
	}
}

// testPagesDie has processes of pages die, and then the process that speaks HTTP: others take
// their places, and answer.
func testPagesDie(t *testing.T, s *site) {
	before := s.document(t)
	for _, c := range []struct {
		name   string
		signal syscall.Signal
		exit   string
	}{
		{"pages", syscall.SIGSEGV, "SIGSEGV"},
		{"pages", syscall.SIGKILL, "SIGKILL"},
		{"web", syscall.SIGKILL, "SIGKILL"},
	} {
		old := s.document(t).host(t, c.name).pids()
		if err := syscall.Kill(old[0], c.signal); err != nil {
			t.Fatal(err)
		}
		harness.Eventually(t, "another is there", func() bool {
			h := s.document(t).host(t, c.name)
			return h.Ready == h.Processes && !slices.Contains(h.pids(), old[0]) && h.LastExit == c.exit
		})
		s.client.CloseIdleConnections()
		if code, _ := s.page(t, "/pid"); code != 200 {
			t.Errorf("%s: %d", c.name, code)
		}
	}
	if now := s.document(t).host(t, "worker/crash"); !slices.Equal(now.pids(), before.host(t, "worker/crash").pids()) {
		t.Errorf("the workers did not live on: %+v", now)
	}
}
