package supervisor_test

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/lists"
	"pogod/server/api"
)

const noTimeout = "8760h"

func TestWorkersOfAnotherClusterGetNoJob(t *testing.T) {
	t.Parallel()
	own, other := oneNode(t, harness.Build(t, "")), oneNode(t, harness.Build(t, ""))
	id := push(other, "sleep 1h")
	s := newSupervisor(t, urlsOf(own), "--")
	s.Env = append(s.Env, workerURLEnv+"="+urlsOf(other))

	s.start().awaitLog("a process has crashed")
	if out := s.read("out"); !strings.Contains(out, "does not reach this cluster") || jobOf(other, id).Attempts > 0 {
		t.Error(out, jobOf(other, id))
	}
}

func TestTheJobsOfAMachineThatIsCutOffRunElsewhere(t *testing.T) {
	t.Parallel()
	c := threeNodes(t)
	n := c.Nodes[c.Leader()]
	cable := lineTo(c.Nodes[(c.Leader()+1)%3])
	freeing := newSupervisor(t, cable.url, "--free-jobs-after", "1m", "--").start()
	id := push(n, "hang", "--max-attempts", "1")
	worker, child := freeing.pidAfter("begin", 1), freeing.pidAfter("child", 1)

	keeping := newSupervisor(t, cable.url, "--processes", "2", "--").start()
	kept := push(n, "sleep 1h")
	keeping.pidAfter("begin", 1)
	endless := push(n, "sleep 2h", "--timeout", noTimeout)
	keeping.pidAfter("begin", 2)
	elsewhere := newSupervisor(t, urlsOf(c.Nodes...), "--processes", "2", "--free-jobs-after", "20s", "--").start()

	cable.isCut.Store(true)
	cutAt := time.Now()
	harness.Pause(t.Context(), 50*time.Second)
	if job := jobOf(n, id); len(job.History) > 0 {
		t.Fatalf("it was freed too early: %+v", job)
	}
	if a := firstAttempt(n, endless); time.Since(cutAt) > time.Minute || !strings.Contains(a.Reason, "nothing has renewed") {
		t.Errorf("without a time-out, after %s: %+v", time.Since(cutAt), a)
	}
	elsewhere.pidAfter("begin", 2)
	t.Log("it runs elsewhere after", time.Since(cutAt))

	a := firstAttempt(n, id)
	if a.Outcome != "interrupted" || a.Reason != "the supervisor of its remote worker was silent for too long" {
		t.Errorf("%+v", a)
	}
	if !runs(worker) || !runs(child) {
		t.Error("a supervisor that is cut off has ended a process")
	}

	cable.isCut.Store(false)
	awaitGone(t, worker, child, keeping.pidAfter("begin", 2))
	if job := jobOf(n, kept); len(job.History) > 0 || !runs(keeping.pidAfter("begin", 1)) {
		t.Errorf("without the setting: %+v", job)
	}
}

// outlive has jobs run through a fault that is longer than their supervisor may be silent. One of them is done within
// it, and its time-out passes while it waits to say so.
func outlive(t *testing.T, fault func(c *harness.Cluster)) {
	c := threeNodes(t)
	n := c.Nodes[0]
	urls := strings.Join(lists.Map(c.Nodes, func(n *harness.Node) string { return lineTo(n).url }), ",")
	s := newSupervisor(t, urls, "--processes", "2", "--free-jobs-after", "20s", "--").start()
	long := push(n, "sleep 1h", "--timeout", noTimeout)
	s.pidAfter("begin", 1)
	push(n, "sleep 4s", "--timeout", "5s")
	s.pidAfter("begin", 2)

	fault(c)
	harness.Pause(t.Context(), 40*time.Second) // until the outage excuses nothing any more

	job, is := jobOf(n, long), n.Figures(queue)
	if len(job.History) > 0 || is.Acked != 1 || len(s.printed("begin")) != 2 {
		t.Errorf("%+v %+v %q", job, is, s.read("out"))
	}
	if !runs(s.pidAfter("begin", 1)) || !runs(s.pidAfter("begin", 2)) {
		t.Error("a process was ended")
	}
}

func TestJobsOutliveFiveMinutesWithoutNodes(t *testing.T) {
	t.Parallel()
	outlive(t, func(c *harness.Cluster) {
		for _, n := range c.Nodes {
			n.Kill()
		}
		harness.Pause(t.Context(), 5*time.Minute)
		for _, n := range c.Nodes {
			n.Start()
		}
		c.Whole()
	})
}

func TestJobsOutliveTenLeaders(t *testing.T) {
	t.Parallel()
	outlive(t, func(c *harness.Cluster) {
		for range 10 {
			leader := c.Nodes[c.Leader()]
			leader.Kill()
			harness.Pause(t.Context(), 3*time.Second)
			leader.Up()
			c.Whole()
		}
	})
}

func TestIdleSupervisorsWriteNoEntry(t *testing.T) {
	const supervisors = 200
	n := oneNode(t, harness.Build(t, "")) // a cluster writes entries by itself
	var all []*supervisor
	for range supervisors {
		s := newSupervisor(t, urlsOf(n), "--max-processes", "4", "--free-jobs-after", "1m", "--", "sleep", "3600").start()
		s.awaitLog("has started")
		all = append(all, s)
	}
	harness.Eventually(t, "all are listed", func() bool {
		return get[api.SupervisorList](n, api.ListSupervisors.Path).Total == supervisors
	})

	entries := func() uint64 { return must(n.Document(t.Context(), "")).Storage.LogLast }
	before := entries()
	harness.Pause(t.Context(), 2*time.Minute)
	if after := entries(); after != before {
		t.Errorf("%d entries were written", after-before)
	}

	status := must(os.ReadFile(fmt.Sprintf("/proc/%d/status", all[0].Process.Pid)))
	kib := must(strconv.Atoi(string(regexp.MustCompile(`VmRSS:\s*(\d+)`).FindSubmatch(status)[1])))
	t.Logf("one takes %.1f MiB", float64(kib)/1024)

	for _, s := range all {
		s.stop(syscall.SIGTERM)
	}
}
