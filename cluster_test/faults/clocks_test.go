package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// clockDoc is what these tests read of cluster time.
type clockDoc struct {
	Time    time.Time
	AheadMS int64 `json:"ahead_ms"`
	Nodes   []struct {
		Node     string
		Self     bool
		OffsetMS *float64 `json:"offset_ms"`
	}
}

// clockOf asks the node.
func clockOf(ctx context.Context, n *harness.Node) (doc clockDoc, err error) {
	body, err := n.Get(ctx, "/api/v1/cluster/clock")
	if err == nil {
		err = json.Unmarshal(body, &doc)
	}
	return doc, err
}

// clocksRight reports whether no node takes a clock for wrong. One that it has not measured lately
// counts for nothing.
func clocksRight(ctx context.Context, c *harness.Cluster) bool {
	for _, n := range c.Nodes {
		ask, cancel := context.WithTimeout(ctx, harness.HealedFor)
		doc, err := clockOf(ask, n)
		cancel()
		for _, o := range doc.Nodes {
			if o.OffsetMS != nil && math.Abs(*o.OffsetMS) >= 1000 {
				return false
			}
		}
		if err != nil {
			return false
		}
	}
	return true
}

// seesClock waits until each node sees that the clock of one is wrong by d, and no other is, and
// that cluster time is right.
func seesClock(c *harness.Cluster, what string, wrong int, d time.Duration) {
	c.T.Helper()
	doc, err := c.Nodes[wrong].Document(c.T.Context(), "")
	if err != nil {
		c.T.Fatal(err)
	}
	for i, n := range c.Nodes {
		var last string
		harness.Until(c.T, func() bool {
			begin := time.Now()
			k, err := clockOf(c.T.Context(), n)
			last = fmt.Sprintf("%+v %v", k, err)
			ok := err == nil && len(k.Nodes) == len(c.Nodes) &&
				k.AheadMS < 1000 && k.Time.After(begin.Add(-time.Second)) && k.Time.Before(time.Now().Add(time.Second))
			for _, o := range k.Nodes {
				want := time.Duration(0)
				if o.Node == doc.Node.ID {
					want = d
				}
				ok = ok && o.OffsetMS != nil && (time.Duration(*o.OffsetMS*1e6)-want).Abs() < time.Second
			}
			return ok
		}, func() string { return fmt.Sprintf("%s: node %d does not see that: %s", what, i, last) })
	}
}

// pushLater pushes a job with a delay, in seconds.
func pushLater(k *harness.Caller, payload string, delay int64) {
	k.T.Helper()
	push := link.Request(nil, link.Push).String(harness.QueueLater).String(payload).Int(delay)
	if code, body := k.Call(push); code != 1 {
		k.T.Fatalf("a push was answered %d %s", code, body)
	}
}

// worksThrough has a job run through what happens, which must not lose its lease, and one that is
// pushed before it and one after it be due after their delay, by the true clock, and once.
func worksThrough(c *harness.Cluster, what string, at *harness.Node, happens func()) {
	c.T.Helper()
	runner, running := holds(at, "runs: "+what)
	tool := at.Caller(link.RoleTool, "test")
	begun := []time.Time{time.Now()}
	pushLater(tool, "before: "+what, 1)
	happens()
	begun = append(begun, time.Now())
	pushLater(tool, "after: "+what, 1)
	worker := at.Caller(link.RoleWorker, harness.WorkerExt)
	for _, payload := range []string{"before: " + what, "after: " + what} {
		d := worker.Next()
		if d.Payload != payload || d.Attempts != 1 {
			c.T.Errorf("%s: got %+v, want %q", what, d, payload)
		}
		i := 0
		if strings.HasPrefix(d.Payload, "after") {
			i = 1
		}
		if passed := time.Since(begun[i]); passed < time.Second-harness.Grain {
			c.T.Errorf("%s: %q came %s after its push", what, d.Payload, passed)
		}
		if code := worker.Ack(d); code != 1 {
			c.T.Errorf("%s: the ack of %q answered %d", what, d.Payload, code)
		}
	}
	if code := runner.Ack(running); code != 1 {
		c.T.Errorf("%s: the ack of what ran all the while answered %d", what, code)
	}
}

// TestClocksOfNodesThatAreWrong sets the clock of a node while it runs, and starts one with a
// clock that is wrong, which leads or does not: half of all cases, and with POGOD_CLOCKS=all
// all.
func TestClocksOfNodesThatAreWrong(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		n.Env = []string{harness.SkewEnv + "=" + n.SkewFile()}
	})
	jobs := 0
	for i, skew := range []time.Duration{
		10 * time.Minute, -365 * 24 * time.Hour, -10 * time.Minute, 365 * 24 * time.Hour,
	} {
		for _, leads := range []bool{true, false} {
			if leads != (i%2 == 0) && os.Getenv("POGOD_CLOCKS") != "all" {
				continue
			}
			wrong := c.Leader()
			if !leads {
				wrong = (wrong + 1) % 3
			}
			what := fmt.Sprintf("by %s, leads: %v", skew, leads)
			n, other := c.Nodes[wrong], c.Nodes[(wrong+1)%3]
			worksThrough(c, "set "+what, other, func() { n.Skew(skew) })
			seesClock(c, "set "+what, wrong, skew)
			worksThrough(c, "started wrong "+what, other, func() {
				n.Kill()
				n.Start()
				c.Whole()
			})
			seesClock(c, "started wrong "+what, wrong, skew)
			if !strings.Contains(readyNote(n), "this node is "+skew.Abs().String()) {
				t.Errorf("%s: readyz does not say so: %s", what, readyNote(n))
			}
			worksThrough(c, "set right, it was wrong "+what, n, func() { n.Skew(0) })
			seesClock(c, "set right, it was wrong "+what, wrong, 0)
			jobs += 9
		}
	}
	doc, err := c.Nodes[0].Document(t.Context(), "?consistent=1")
	if err != nil {
		t.Fatal(err)
	}
	now, later := doc.Queue(harness.QueueNow), doc.Queue(harness.QueueLater)
	if acked := now.Acked + later.Acked; acked != jobs || now.Waiting()+later.Waiting() != 0 {
		t.Errorf("%d jobs were acked, of %d: %+v %+v", acked, jobs, now, later)
	}
	if hash, differ := c.SameState(); len(differ) > 0 {
		t.Error(hash, differ)
	}
}

// readyNote is what readyz says of a node that is ready.
func readyNote(n *harness.Node) string {
	body, err := n.Get(n.T.Context(), "/readyz")
	if err != nil {
		n.T.Error(err)
	}
	return string(body)
}

// TestControlWallClock takes nodes whose state machines take the time from their own clocks,
// one of which is wrong: their states must be found to differ.
func TestControlWallClock(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		n.Env = []string{harness.SkewEnv + "=" + n.SkewFile(), bugEnv + "=" + bugWallClock}
	})
	c.Nodes[(c.Leader()+1)%3].Skew(10 * time.Minute)
	for i := range 20 {
		c.Nodes[0].Caller(link.RoleTool, "test").MustPush(harness.QueueNow, fmt.Sprint("job ", i))
	}
	_, differ := c.SameState()
	t.Log(differ)
	if len(differ) == 0 {
		t.Error("the bug was not found: the states are the same")
	}
}
