//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// awaitWaiters waits until so many calls wait for locks.
func (s *site) awaitWaiters(t *testing.T, n int) {
	t.Helper()
	harness.Eventually(t, fmt.Sprint(n, " calls wait"), func() bool {
		var stats struct{ Waiters int }
		status, body := s.Ask(http.MethodGet, "/api/v1/kv", "")
		return status == http.StatusOK && json.Unmarshal([]byte(body), &stats) == nil && stats.Waiters == n
	})
}

// waitFor is PHP that waits for a lock much longer than a test may take.
func waitFor(name string) string {
	return "pogo_lock_acquire('" + name + "', 'waiter', 0, ['wait' => 3600])"
}

// leftToOthers checks that nobody waits any more for a lock of "holder", so that it stays free.
func (s *site) leftToOthers(t *testing.T, name string) {
	t.Helper()
	s.awaitWaiters(t, 0)
	s.kv(t, 1, "lock_release", name, "holder")
	s.kv(t, 1, "lock_acquire", name, "next", 0, map[string]any{"wait": 3600})
}

// The cases run one after the other, because each counts the node's waiters.
func TestE2EWaitingForLocks(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.held]\n[queue.slow]\nmax_attempts = 1\nvisibility_timeout = \"1s\"\n"+
		worker(t, "slow", "plan.php", 1))
	for _, c := range []struct {
		name string
		run  func(t *testing.T, s *site, lock string)
	}{
		{"woken", testWaiterWoken},
		{"killed", testWaiterKilled},
		{"signals", testWaiterSignals},
		{"time-out", testWaiterTimesOut},
		{"node stops", testWaiterOfStoppingNode},
	} {
		t.Run(c.name, func(t *testing.T) {
			s.kv(t, 1, "lock_acquire", c.name, "holder")
			c.run(t, s, c.name)
		})
	}
}

func testWaiterWoken(t *testing.T, s *site, lock string) {
	_, lines := s.script(t, `echo `+waitFor(lock)+`, "\n";`)
	s.awaitWaiters(t, 1)
	released := s.kv(t, 1, "lock_release", lock, "holder")

	if a := parseKV(t, lines()); a.Code != 1 || a.Fence <= released.Fence {
		t.Errorf("after %d: %+v", released.Fence, a)
	}
	if l := s.kv(t, 1, "lock_get", lock).Lock; l.Owner != "waiter" || l.Origin.Kind != "command" {
		t.Errorf("%+v", l)
	}
}

func testWaiterKilled(t *testing.T, s *site, lock string) {
	cmd, _ := s.script(t, waitFor(lock)+";")
	s.awaitWaiters(t, 1)
	if err := cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	s.leftToOthers(t, lock)
}

// A handler that returns lets the wait go on. One that throws ends it, and the script still has its job.
func testWaiterSignals(t *testing.T, s *site, lock string) {
	s.push(t, "held", "x")
	cmd, lines := s.script(t, `
		pcntl_async_signals(true);
		pcntl_signal(SIGUSR1, function () { echo 'set ', json_decode(pogo_kv_set('heard', 'x'))->code, "\n"; });
		pcntl_signal(SIGUSR2, function () { throw new DomainException(); });
		$job = json_decode(pogo_queue_reserve(['held'], 60));
		try { `+waitFor(lock)+`; } catch (DomainException) { echo 'ack ', pogo_queue_ack('held', $job->id), "\n"; }
		sleep(600);`)

	for i, want := range []string{"set 1", "ack 1"} {
		s.awaitWaiters(t, 1)
		if err := cmd.Process.Signal([]syscall.Signal{syscall.SIGUSR1, syscall.SIGUSR2}[i]); err != nil {
			t.Fatal(err)
		}
		if got := lines(); got != want {
			t.Fatalf("it printed %q, want %q", got, want)
		}
	}
	s.leftToOthers(t, lock)
}

func TestE2ETimeoutEndsTheWaitForALock(t *testing.T) {
	t.Parallel()
	const lock = "held"
	s := startSiteWithTimeout(t, "")
	s.kv(t, 1, "lock_acquire", lock, "holder")

	acquire := []any{"pogo_lock_acquire", lock, "waiter", 0, map[string]any{"wait": 3600}}
	if replies, err := s.tryCalls(acquire); err == nil {
		t.Errorf("%+v", replies)
	}
	s.Logged(t, "Maximum execution time")
	s.leftToOthers(t, lock)
}

func testWaiterTimesOut(t *testing.T, s *site, lock string) {
	s.push(t, "slow", always(step{"call", "pogo_lock_acquire", lock, "waiter", 0, map[string]any{"wait": 3600}}))
	harness.Eventually(t, "the job has failed", func() bool { return s.queue(t, "slow").Failed == 1 })
	if f := s.failedList(t, "slow"); !strings.HasPrefix(f[0].Reason, "timed out") {
		t.Errorf("%+v", f)
	}
	s.leftToOthers(t, lock)
}

func testWaiterOfStoppingNode(t *testing.T, s *site, lock string) {
	_, lines := s.script(t, `echo `+waitFor(lock)+`, "\n";`)
	s.awaitWaiters(t, 1)
	s.Stop()
	if a := parseKV(t, lines()); a.Code != 4 {
		t.Errorf("%+v", a)
	}
}

// takeTied is the step that takes a tied lock for ever.
func takeTied(name string) step {
	return step{"call", "pogo_lock_acquire", name, "job", 0, map[string]any{"tied": true}}
}

// tookTied waits for the n-th call of a job, which must have got a tied lock.
func (s *site) tookTied(t *testing.T, queue, job string, n int) noted {
	t.Helper()
	note := s.await(t, queue, job, "call", n)
	if a := parseKV(t, reply{Result: note.Result}.text(t)); a.Code != 1 || !a.Tied {
		t.Fatalf("call %d of %s: %s", n, job, note.Result)
	}
	return note
}

func TestE2ETiedLocks(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nauto_create = true\nbackoff = [\"1ms\"]\n"+
		worker(t, "ends", "plan.php", 2)+worker(t, "acks", "plan.php", 1))
	tests := map[string]func(*testing.T, *site){
		"ack": testTiedOutlastsAck, "reserve": testTiedByReserve, "reserve killed": testTiedByKilledReserver,
		"time-out": testTiedTimesOut,
	}

	// The second attempt does not wait for the lock, and may start at once in the other process.
	for name, end := range map[string][]step{
		"return":      nil,
		"exception":   {{"throw", "no"}},
		"exit":        {{"exit", 0}},
		"fatal error": {{"memory"}},
		"time limit":  {{"setini", "max_execution_time", "1"}, {"spin"}},
		"SIGKILL":     {{"killself"}},
	} {
		tests[name] = func(t *testing.T, s *site) {
			job := s.push(t, "ends", plans{"1": append([]step{takeTied(name)}, end...), "*": {takeTied(name), {"ack"}}})
			s.tookTied(t, "ends", job, 1)
			s.tookTied(t, "ends", job, 2)
		}
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, s)
		})
	}
}

// Under load an attempt may time out before it has asked for the lock. So jobs are pushed until one has got it.
func testTiedTimesOut(t *testing.T, s *site) {
	plan := string(harness.Must(json.Marshal(always(takeTied("time-out"), step{"sleep"}))))
	harness.Eventually(t, "a job has timed out with the lock", func() bool {
		options := map[string]any{"timeout": 1, "max_attempts": 1}
		job := s.call(t, "pogo_queue_push_with", "ends", plan, options).answer(t).ID
		harness.Eventually(t, "the job has failed", func() bool {
			failed := s.failedList(t, "ends")
			return len(failed) > 0 && failed[0].OriginalID == job
		})

		s.awaitKV(t, 7, "lock_get", "time-out")
		calls := s.notes(t, "ends", job, "call")
		return len(calls) == 1 && parseKV(t, reply{Result: calls[0].Result}.text(t)).Tied
	})
}

func testTiedOutlastsAck(t *testing.T, s *site) {
	untied := step{"call", "pogo_lock_acquire", "untied", "job"}
	job := s.push(t, "acks", always(takeTied("acked"), untied, step{"ack"}, step{"gate", "acked"}))
	s.await(t, "acks", job, "ack", 1)
	if l := s.kv(t, 1, "lock_get", "acked").Lock; !l.Tied || l.Origin.Kind != "job" || l.Origin.ID != job {
		t.Errorf("%+v", l)
	}

	s.open(t, "acked")
	s.awaitKV(t, 7, "lock_get", "acked")
	s.kv(t, 1, "lock_get", "untied")
}

func testTiedByReserve(t *testing.T, s *site) {
	code, out, errs := ran(t, s.pogodPHP(t, "-r", `
		$take = fn ($name) => json_decode(pogo_lock_acquire($name, 'o', 0, ['tied' => true]))->tied
			? 'tied ' : 'untied ';
		$look = fn ($name) => json_decode(pogo_lock_get($name))->ok ? 'held ' : 'free ';
		pogo_queue_push('own', 'x');
		echo $take('before');
		$job = json_decode(pogo_queue_reserve(['own'], 60));
		echo $take('during');
		pogo_queue_reserve(['own']);
		pogo_queue_ack('own', $job->id);
		echo $look('during');
		pogo_queue_reserve(['own']);
		pogo_lock_acquire('during', 'o', 0, ['wait' => 3600]);
		echo $look('before'), $take('after');`))
	if want := "untied tied held held untied "; code != 0 || out != want {
		t.Errorf("%d %q %s, want %q", code, out, errs, want)
	}
}

// holdTied starts a script that holds a job of a queue, and a tied lock with the queue's name.
func (s *site) holdTied(t *testing.T, name string) (kill func() error) {
	t.Helper()
	s.push(t, name, "x")
	cmd, lines := s.script(t, `
		pogo_queue_reserve(['`+name+`'], 60);
		echo pogo_lock_acquire('`+name+`', 'o', 0, ['tied' => true]), "\n";
		sleep(600);`)
	if a := parseKV(t, lines()); !a.Tied {
		t.Fatalf("%+v", a)
	}
	return cmd.Process.Kill
}

func testTiedByKilledReserver(t *testing.T, s *site) {
	if err := s.holdTied(t, "killed")(); err != nil {
		t.Fatal(err)
	}
	harness.Eventually(t, "the job is ready again", func() bool { return s.queue(t, "killed").Pending == 1 })
	s.kv(t, 7, "lock_get", "killed")
}

func TestE2ERestartFreesOnlyTiedLocks(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.tied]\n")
	s.kv(t, 1, "kv_set", "kept", "x")
	kept := s.kv(t, 1, "lock_acquire", "kept", "o")
	s.holdTied(t, "tied")

	s.Kill()
	s.serve(t)
	s.awaitKV(t, 7, "lock_get", "tied")
	s.kv(t, 1, "kv_get", "kept")
	if l := s.kv(t, 1, "lock_get", "kept").Lock; l.Fence != kept.Fence {
		t.Errorf("%+v, want fence %d", l, kept.Fence)
	}
}
