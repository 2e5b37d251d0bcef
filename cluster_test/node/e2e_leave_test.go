//go:build php

package node_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestE2ELeaveUnderLoad ends the node by SIGTERM or SIGQUIT while pages are asked for and jobs are
// pushed and run, and starts it again: no request fails, no job is lost, and no attempt is
// spent. A client that comes too late is refused before it has said anything. What runs
// may push its follow-up. POGOD_LEAVES says how often.
func TestE2ELeaveUnderLoad(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.busy]\nmax_attempts = 1\n[queue.next]\n"+
		worker(t, "busy", "plan.php", 3)+worker(t, "next", "plan.php", 1))
	leaves := harness.EnvInt(t, "POGOD_LEAVES", 3)

	var asked int64
	var pushed, followed []string // jobs of busy; those that push another when the node leaves
	for round := range leaves {
		v := visitors{leaves: true}
		ctx, stop := context.WithCancel(t.Context())
		v.visitAllWays(ctx, s)
		v.done.Go(func() { pushed = append(pushed, v.pushUntilRefused(ctx, t, s)...) })

		followed = append(followed, s.leaveDuringAJob(t, round))
		v.finish(t)
		stop()
		asked += v.asked.Load()
		s.serve(t)
	}

	total := len(pushed) + leaves
	harness.Eventually(t, "all jobs are acked", func() bool {
		busy, next := s.queue(t, "busy"), s.queue(t, "next")
		return busy.Acked >= total && next.Acked >= leaves || busy.Failed > 0
	})
	for _, job := range followed {
		if n := s.notes(t, "busy", job, "call"); len(n) != 1 || !strings.Contains(string(n[0].Result), `\"code\":1}`) {
			t.Errorf("the push of a job that ran: %+v", n)
		}
	}

	acked := s.ackedOnce(t, "busy", "next")
	for _, job := range append(pushed, followed...) {
		if acked[job] != 1 {
			t.Errorf("job %s was acked %d times", job, acked[job])
		}
	}
	for name, want := range map[string]int{"busy": total, "next": leaves} {
		if q := s.queue(t, name); q.Acked != want || q.Failed != 0 || q.Released != 0 || q.Waiting() != 0 {
			t.Errorf("%s: %+v, want %d acked", name, q, want)
		}
	}
	t.Logf("%d stops, %d requests, %d jobs, each attempt the first", leaves, asked, len(acked))
}

// pushUntilRefused pushes jobs until ctx ends or the node is gone, and returns their ids.
func (v *visitors) pushUntilRefused(ctx context.Context, t *testing.T, s *site) (pushed []string) {
	for i := 0; ctx.Err() == nil; i++ {
		replies, err := s.pushBusy(i, 200*time.Millisecond)
		if errors.Is(err, syscall.ECONNREFUSED) {
			break
		}
		if err != nil {
			v.fail("push", err)
			continue
		}

		if a := replies[0].answer(t); a.OK {
			pushed = append(pushed, a.ID)
		} else {
			v.fail("push", fmt.Errorf("%+v", a))
		}
		harness.Pause(ctx, 5*time.Millisecond)
	}
	return pushed
}

// leaveDuringAJob sends one of those signals while a job runs, lets that job push a follow-up, and waits for
// the node's end. It returns the id of the job.
func (s *site) leaveDuringAJob(t *testing.T, round int) string {
	gate := fmt.Sprintf("leave-%d", round)
	running := s.push(t, "busy",
		always(step{"gate", gate}, step{"call", "pogo_queue_push", "next", "follow-up"}, step{"ack"}))
	s.await(t, "busy", running, "start", 1)
	harness.Pause(t.Context(), time.Duration(100+37*round%300)*time.Millisecond)

	began := time.Now()
	if err := s.Cmd.Process.Signal([]syscall.Signal{syscall.SIGTERM, syscall.SIGQUIT}[round%2]); err != nil {
		t.Fatal(err)
	}
	s.Logged(t, "job "+running+" of busy")
	s.open(t, gate)

	select {
	case <-s.Exited:
	case <-time.After(harness.EndWithin):
		t.Fatal("the node does not end")
	}
	t.Logf("round %d: the node ended after %s", round, time.Since(began).Round(time.Millisecond))
	s.Cmd = nil
	if s.Err != nil {
		t.Errorf("it ended with %v", s.Err)
	}
	return running
}
