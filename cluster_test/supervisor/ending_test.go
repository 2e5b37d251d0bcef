package supervisor_test

import (
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
)

func TestTheJobOfADeadProcessComesBackAsACrash(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n), "--").start()
	id := push(n, "hang")
	worker, child := s.pidAfter("begin", 1), s.pidAfter("child", 1)

	if err := syscall.Kill(worker, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	s.pidAfter("begin", 2) // its lease would last for an hour
	if runs(child) {
		t.Error("a process of the first attempt still runs")
	}

	a := firstAttempt(n, id)
	reason := regexp.MustCompile(`^its process ended by SIGKILL, with a peak of (at most )?\d+ MiB of memory$`)
	if a.Outcome != "crashed" || !reason.MatchString(a.Reason) {
		t.Errorf("%+v", a)
	}
	if !strings.HasPrefix(a.Output, "a line of the job's log\nchild ") || !strings.HasSuffix(a.Output, " hang") {
		t.Errorf("%q", a.Output)
	}
}

// A container's log driver may stop reading.
func TestAJobComesBackAlthoughNobodyReadsTheOutput(t *testing.T) {
	t.Parallel()
	for _, blocked := range []string{"output", "output and log"} {
		t.Run(blocked, func(t *testing.T) {
			t.Parallel()
			unread, full, _ := os.Pipe()
			defer unread.Close()
			defer full.Close()
			must(full.Write(make([]byte, must(unix.FcntlInt(full.Fd(), unix.F_GETPIPE_SZ, 0)))))

			n := oneNode(t, harness.Build(t, ""))
			s := newSupervisor(t, urlsOf(n), "--stop-timeout", "1s", "--")
			s.Stdout = full
			if blocked != "output" {
				s.Stderr = full
			}
			s.start()
			id := push(n, "hang")
			harness.Eventually(t, "the job runs", func() bool { return jobOf(n, id).State == "reserved" })
			harness.Pause(t.Context(), time.Second) // until it has printed

			if err := syscall.Kill(listed(n)[0].PID, syscall.SIGKILL); err != nil {
				t.Fatal(err)
			}
			if a := firstAttempt(n, id); a.Outcome != "crashed" {
				t.Errorf("%+v", a)
			}
			s.stop(syscall.SIGTERM)
		})
	}
}

func TestAJobThatIsCancelledOrFreedEndsWithItsProcesses(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n), "--processes", "2", "--").start()
	push(n, "sleep 1h")
	bystander := s.pidAfter("begin", 1)

	id := push(n, "hang")
	worker, child := s.pidAfter("begin", 2), s.pidAfter("child", 1)
	n.Run("queue", "free", queue, id)
	awaitGone(t, worker, child)

	worker, child = s.pidAfter("begin", 3), s.pidAfter("child", 2)
	n.Run("queue", "delete", queue, id)
	awaitGone(t, worker, child)
	harness.Eventually(t, "the job is gone", func() bool { return n.Figures(queue).Pending+n.Figures(queue).Reserved == 1 })

	if !runs(bystander) || strings.Contains(s.read("log"), "crashed") {
		t.Error("another process was ended, or an end counts as a crash")
	}
}

func TestAJobThatHangsEndsBeforeItsLease(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n), "--").start()
	id := push(n, "hang", "--timeout", "20s", "--max-attempts", "1") // by its end, the node's start is no outage any more
	worker, child := s.pidAfter("begin", 1), s.pidAfter("child", 1)

	a := firstAttempt(n, id)
	if runs(worker) || runs(child) {
		t.Error("the attempt has ended before its processes")
	}
	if a.Outcome != "timed_out" || !strings.HasPrefix(a.Reason, "timed out after 20s: its process ended by SIGKILL") {
		t.Errorf("%+v", a)
	}
	if ran := a.EndedAt.Sub(a.StartedAt); ran < 30*time.Second {
		t.Errorf("it was ended after %s", ran)
	}
}

// The worker dies at SIGTERM, always finds a next job, and calls another node than its supervisor.
func TestADrainUnderABacklogInterruptsNoJob(t *testing.T) {
	t.Parallel()
	c := threeNodes(t)
	n := c.Nodes[0]
	for range 200 {
		n.Post(t, queue, "sleep 300ms")
	}

	s := newSupervisor(t, urlsOf(c.Nodes[1]), "--processes", "4", "--")
	s.Env = append(s.Env, workerURLEnv+"="+urlsOf(c.Nodes[2]))
	s.start().pidAfter("begin", 6)
	if got := listed(n); len(got) != 4 {
		t.Errorf("a third node lists %+v", got)
	}
	s.stop(syscall.SIGQUIT)

	begun := len(s.printed("begin"))
	harness.Eventually(t, "all that has begun is acked", func() bool { return n.Figures(queue).Acked == begun })
	if is := n.Figures(queue); is.Reserved != 0 || is.Pending == 0 || len(s.printed("end")) != begun {
		t.Errorf("%d jobs have begun: %+v", begun, is)
	}
	if got := listed(n); len(got) != 0 {
		t.Errorf("after its end, a node lists %+v", got)
	}
}

func TestAJobThatOutlastsTheStopIsInterrupted(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	for _, secondSignal := range []bool{false, true} {
		s := newSupervisor(t, urlsOf(n), "--stop-timeout", map[bool]string{false: "1s", true: "1h"}[secondSignal], "--")
		id := push(n, "hang", "--max-attempts", "1")
		child := s.start().pidAfter("child", 1)

		if secondSignal {
			s.signal(syscall.SIGINT)
			s.signal(syscall.SIGQUIT)
			s.awaitLog("stopping")
			harness.Pause(t.Context(), 2*time.Second)
			if !runs(child) {
				t.Error("a signal that came at once has counted as a second one")
			}
		}
		s.stop(syscall.SIGTERM)

		job := jobOf(n, id)
		if runs(child) || job.State != "ready" || !strings.HasPrefix(job.History[0].Reason, "its supervisor has stopped it") {
			t.Errorf("%+v", job)
		}
		n.Run("queue", "delete", queue, id)
	}
}

func TestNoProcessOutlivesAKilledSupervisor(t *testing.T) {
	t.Parallel()
	n := oneNode(t, harness.Build(t, ""))
	s := newSupervisor(t, urlsOf(n), "--").start()
	push(n, "hang")
	worker, child := s.pidAfter("begin", 1), s.pidAfter("child", 1)

	s.signal(syscall.SIGKILL)
	awaitGone(t, worker, child)
}
