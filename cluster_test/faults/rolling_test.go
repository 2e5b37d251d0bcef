package faults_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestClusterRollingRestart ends the nodes by SIGTERM and starts them again, one after the
// other, under load. No push may fail but one that comes to a node that leaves, and that is
// told so; no call's outcome may be unknown; no attempt may be spent, and no job delivered
// again for the node's sake. How long the queue stood still is told. POGOD_ROLLS says how
// often each node is restarted.
func TestClusterRollingRestart(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) { n.FastWay = true })
	l := c.UsualLoad(pushRate)
	l.AwaitFastWay()
	term := c.Term()
	var took []time.Duration
	round, leaders := 0, 0
	for range harness.EnvInt(t, "POGOD_ROLLS", 1) {
		for i, n := range c.Nodes {
			if c.Leader() == i {
				leaders++
			}
			round++
			took = append(took, restarted(c, l, i, round, n.Start))
		}
	}
	elections := c.Term() - term
	r := unharmed(c, l)
	r.RequireFastWay(t)
	unhurt(t, r.Fast)
	r.Elections = elections
	t.Logf("%d nodes left, %d of them leading, within %v; %d elections", round, leaders, took, elections)
	if leaders == 0 {
		t.Error("no leader left: this shows nothing of a hand-over")
	}
}

// restarted ends a node by SIGTERM under load, has it started, waits until all is whole
// again, and returns how long the node took to end.
func restarted(c *harness.Cluster, l *harness.Loader, i, round int, start func()) (took time.Duration) {
	t := c.T
	t.Helper()
	if line, err := l.Ask("loaded", nil); err != nil || line != "loaded" {
		t.Fatal(line, err)
	}
	harness.Pause(t.Context(), time.Second) // of load between two
	if err := l.Tell("burst"); err != nil {
		t.Fatal(err)
	}
	harness.Pause(t.Context(), harness.BurstFor/2)
	return restartNow(c, l, i, round, start)
}

// restartNow is restarted without a burst of load first.
func restartNow(c *harness.Cluster, l *harness.Loader, i, round int, start func()) (took time.Duration) {
	t := c.T
	t.Helper()
	if err := l.Tell(fmt.Sprint("fault ", round, " ", harness.FaultLeave, " ", i)); err != nil {
		t.Fatal(err)
	}

	began := time.Now()
	c.Nodes[i].Stop()
	took = time.Since(began).Round(time.Millisecond)
	line, err := l.Ask(fmt.Sprint("killed ", i, " ", round), nil) // all that was outstanding there has ended
	if err != nil || !strings.HasPrefix(line, "cut ") {
		t.Fatal(line, err)
	}

	start()
	c.Whole()
	if err := l.Tell(fmt.Sprint("heal ", round)); err != nil {
		t.Fatal(err)
	}
	return took
}

// unharmed judges a load under which nodes left well: no outcome is unknown, and no job came
// again for a node's sake.
func unharmed(c *harness.Cluster, l *harness.Loader) *harness.Report {
	t := c.T
	t.Helper()
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
	unhurt(t, r)
	return r
}

// unhurt checks that no call and no job has noticed that nodes left.
func unhurt(t *testing.T, r *harness.Report) {
	t.Helper()
	for what, n := range map[string]int{
		"pushes of unknown outcome": r.Unknown, "pushes withdrawn": r.Withdrawn,
		"acks of unknown outcome":          r.AckedMaybe,
		"repeats after a lost connection":  r.Repeats["node killed"],
		"repeats after a lost session":     r.Repeats["session ended"],
		"repeats after an unknown outcome": r.Repeats["unknown outcome"],
	} {
		if n > 0 {
			t.Errorf("%d %s", n, what)
		}
	}
}
