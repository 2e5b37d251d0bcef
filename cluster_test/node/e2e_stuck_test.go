//go:build php

package node_test

import (
	"fmt"
	"net"
	"regexp"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// silent listens on a port and never answers.
func silent(t *testing.T) (port int) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	return ln.Addr().(*net.TCPAddr).Port // the kernel takes connections without anybody who accepts
}

// stuckQueue is a queue whose attempts may take a second.
func stuckQueue(t *testing.T, name string, threads int, more string) string {
	t.Helper()
	return fmt.Sprintf("[queue.%s]\nvisibility_timeout = \"1s\"\nmax_attempts = 1\n",
		name) + worker(t, name, "plan.php", threads) + more
}

// withGrace makes a site with a small kill_grace, and starts it.
func withGrace(t *testing.T, grace, settings string) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), settings)
	s.rewrite(t, "[php]\n", fmt.Sprintf("[php]\nkill_grace = %q\n", grace))
	s.serve(t)
	return s
}

// TestE2EStuckInC has jobs hang in calls that PHP cannot interrupt: each job has spent its
// attempt, and its process is killed after the grace. What runs beside it does not notice, and
// another process is there for the next job.
func TestE2EStuckInC(t *testing.T) {
	t.Parallel()
	port := silent(t)
	for name, way := range map[string]step{
		"curl": {"curl", port}, "mysql": {"mysql", port}, "sqlite": {"sqlite"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := withGrace(t, "3s", stuckQueue(t, "hang", 2, ""))
			began := time.Now()
			job := s.push(t, "hang", always(way))
			old := s.await(t, "hang", job, "start", 1).PID
			next := s.push(t, "hang", always(step{"ack"}))
			if n := s.await(t, "hang", next, "ack", 1); n.PID == old {
				t.Error("the stuck process took a job")
			}
			harness.Eventually(t, "the stuck process is killed", func() bool { return !runs(old) })
			// A second of time-out, and 3 behind it.
			killed := time.Since(began)
			if killed < 3500*time.Millisecond {
				t.Errorf("killed after %s", killed)
			}
			harness.Eventually(t, "the job has failed", func() bool { return s.queue(t, "hang").Failed == 1 })
			if f := s.failedList(t, "hang")[0]; f.ID != job || f.Reason != "timed out after 1s" || f.Attempts != 1 {
				t.Errorf("%+v", f)
			}
			harness.Eventually(t, "another takes its place", func() bool {
				return s.document(t).host(t, "worker/hang").Ready == 2
			})
			if h := s.document(t).host(t, "worker/hang"); h.Restarts != 1 ||
				h.LastExit != "SIGKILL by the node: a job was stuck" {
				t.Errorf("%+v", h)
			}
			t.Logf("killed after %s; a second of that is the time-out", killed.Round(time.Millisecond))
		})
	}
}

// TestE2EStuckJobWaitsForItsProcess has an attempt stuck for longer than a lease outlasts its time-out.
func TestE2EStuckJobWaitsForItsProcess(t *testing.T) {
	t.Parallel()
	port := silent(t)
	s := withGrace(t, "9s", "[queue.late]\nvisibility_timeout = \"1s\"\nmax_attempts = 3\nbackoff = [\"100ms\"]\n"+
		worker(t, "late", "plan.php", 2))
	job := s.push(t, "late", plans{"1": {step{"curl", port}}, "*": {step{"ack"}}})
	old := s.await(t, "late", job, "start", 1).PID
	if n := s.await(t, "late", job, "ack", 1); n.Attempts != 2 || n.PID == old || n.code() != "1" {
		t.Errorf("%+v", n)
	}
	if runs(old) {
		t.Error("the second attempt has run beside the first")
	}
	harness.Eventually(t, "its end is seen", func() bool { return s.document(t).settled() })
	if q := s.queue(t, "late"); q.Acked != 1 || q.Failed != 0 || q.Waiting() != 0 || q.ReservedTotal != 2 {
		t.Errorf("%+v", q)
	}
}

// TestE2EInterruptibleEndings has jobs end in ways that PHP survives.
func TestE2EInterruptibleEndings(t *testing.T) {
	t.Parallel()
	s := withGrace(t, "0s", stuckQueue(t, "fine", 2, "")+worker(t, "huge", "plan.php", 1)+"memory_limit = \"256M\"\n"+
		worker(t, "returns", "returns-huge.php", 1)+"memory_limit = \"256M\"\n"+worker(t, "boots",
		"syntax-error.php", 1))
	for _, c := range []struct {
		name, reason string
		way          step
	}{
		{"infinite loop", `^timed out after 1s$`, step{"spin"}},
		{"sleep", `^timed out after 1s$`, step{"sleep"}},
		{"memory", `^Allowed memory size of 67108864 bytes exhausted`, step{"memory"}},
		{"exit", `^exit\(1\)$`, step{"exit", 1}},
		{"exception", `^RuntimeException: no in `, step{"throw", "no"}},
	} {
		job := s.push(t, "fine", always(c.way))
		harness.Eventually(t, c.name+" has failed", func() bool {
			for _, f := range s.failedList(t, "fine") {
				if f.ID == job {
					if !regexp.MustCompile(c.reason).MatchString(f.Reason) || f.Attempts != 1 {
						t.Errorf("%s: %+v", c.name, f)
					}
					return true
				}
			}
			return false
		})
	}
	// 100 MB that a handler prints are the log's, and cost the job nothing.
	job := s.push(t, "huge", always(step{"print", 100}, step{"ack"}))
	if n := s.await(t, "huge", job, "ack", 1); n.code() != "1" {
		t.Errorf("%+v", n)
	}
	// 100 MB that a handler returns are nobody's, and are gone before the next job.
	for range 5 {
		job := s.push(t, "returns", "x")
		if n := s.await(t, "returns", job, "ack", 1); n.code() != "1" || n.Attempts != 1 {
			t.Errorf("%+v", n)
		}
	}
	harness.Eventually(t, "those that return much are acked", func() bool { return s.queue(t, "returns").Acked == 5 })
	if w := s.document(t).worker(t, "returns"); w.Restarts != 0 || w.LastError != "" {
		t.Errorf("%+v", w)
	}
	harness.Eventually(t, "the script that does not parse shows its error", func() bool {
		w := s.document(t).worker(t, "boots")
		return w.Restarts >= 2 && strings.Contains(w.LastError, "Unclosed") &&
			strings.Contains(w.LastError, "syntax-error.php")
	})
	for _, name := range []string{"fine", "huge", "returns"} {
		if h := s.document(t).host(t, "worker/"+name); h.Restarts != 0 {
			t.Errorf("the end of a script counts as a crash: %+v", h)
		}
	}
}

// TestE2EWorkerSettings has a script with settings of its own, which hold at each of its
// starts and for it alone, and which ends after two jobs.
func TestE2EWorkerSettings(t *testing.T) {
	t.Parallel()
	s := startSite(t, worker(t, "own", "plan.php", 1)+"memory_limit = \"96M\"\n"+
		"ini = { precision = 5, \"date.timezone\" = \"Asia/Tokyo\" }\nmax_jobs = 2\n"+
		worker(t, "plain", "plan.php", 1))
	settings := []step{
		{"ini", "memory_limit"}, {"ini", "precision"}, {"ini", "date.timezone"}, {"setini", "precision", "9"}, {"ack"},
	}
	got := func(queue, job string) (values string) {
		s.await(t, queue, job, "ack", 1)
		for _, n := range s.notes(t, queue, job, "ini") {
			values += n.code() + " "
		}
		return values
	}
	for i := range 6 {
		want := `"96M" "5" "Asia\/Tokyo" `
		if i%2 == 1 { // what the last job set in the same script
			want = `"96M" "9" "Asia\/Tokyo" `
		}
		if values := got("own", s.push(t, "own", always(settings...))); values != want {
			t.Errorf("job %d has %s, want %s", i+1, values, want)
		}
	}
	if values := got("plain", s.push(t, "plain", always(settings...))); strings.Contains(values, "96M") ||
		strings.Contains(values, "Tokyo") {
		t.Errorf("the other worker has %s", values)
	}
	harness.Eventually(t, "the script has ended three times",
		func() bool { return s.document(t).worker(t, "own").Restarts == 3 })
	if w := s.document(t).worker(t, "own"); w.LastError != "" {
		t.Errorf("%+v", w)
	}
	harness.Eventually(t, "all is acked", func() bool { return s.queue(t, "own").Acked == 6 })
	if q := s.queue(t, "own"); q.ReservedTotal != 6 || q.Released != 0 {
		t.Errorf("%+v", q)
	}
}
