package faults_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
)

// holds pushes a job, which the node must then run on a thread of its own.
func holds(n *harness.Node, payload string) (*harness.Caller, *harness.Delivery) {
	n.T.Helper()
	w := n.Caller(link.RoleWorker, harness.WorkerExt)
	n.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, payload)
	d := w.Next()
	if d.Payload != payload {
		n.T.Fatalf("got %+v, want %q", d, payload)
	}
	return w, d
}

// ttl is how long a session lives when nothing is heard of its node; a node that lives
// says something every second.
const (
	ttl       = 6 * time.Second
	keepAlive = time.Second
)

// freed kills a node that runs a job, lets f happen, and returns when another node got the
// job.
func freed(t *testing.T, f func(n *harness.Node)) time.Duration {
	t.Helper()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	leader := c.Leader()
	n, other := c.Nodes[(leader+1)%3], c.Nodes[(leader+2)%3]
	_, first := holds(n, "held")
	got := make(chan *harness.Delivery, 1) // the one
	w := other.Caller(link.RoleWorker, harness.WorkerExt)
	go func() { got <- w.Next() }() // ended by the delivery, or with the connection
	n.Kill()
	begin := time.Now()
	f(n)
	d := <-got
	took := time.Since(begin)
	if d.Job != first.Job || d.Attempts != 2 || d.ID == first.ID {
		t.Errorf("got %+v, after %+v", d, first)
	}
	if code := w.Ack(d); code != 1 {
		t.Errorf("its ack answered %d", code)
	}
	return took
}

// TestRestartedNodesJobsAreFreeAtOnce restarts a node long before its session would end.
func TestRestartedNodesJobsAreFreeAtOnce(t *testing.T) {
	t.Parallel()
	took := freed(t, (*harness.Node).Start)
	t.Logf("free %s after the kill", took.Round(time.Millisecond))
	if took >= ttl-keepAlive {
		t.Error("that is no sooner than with the end of the dead node's session")
	}
}

// TestDeadNodesJobsAreFreeWhenItsSessionEnds leaves a node dead.
func TestDeadNodesJobsAreFreeWhenItsSessionEnds(t *testing.T) {
	t.Parallel()
	took := freed(t, func(*harness.Node) {})
	t.Logf("free %s after the kill", took.Round(time.Millisecond))
	if took < ttl-keepAlive-harness.Grain {
		t.Error("that is before its session ends: a node that lives could lose its jobs, too")
	}
}

// TestAllThreePausedForAMinute stops all nodes at the same time. Nobody is to blame then:
// no session ends, what runs goes on. POGOD_PAUSE is how long, 15s without.
func TestAllThreePausedForAMinute(t *testing.T) {
	t.Parallel()
	long, err := time.ParseDuration(cmp.Or(os.Getenv("POGOD_PAUSE"), "15s"))
	if err != nil {
		t.Fatal(err)
	}
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	workers, deliveries := make([]*harness.Caller, 3), make([]*harness.Delivery, 3)
	for i, n := range c.Nodes {
		workers[i], deliveries[i] = holds(n, fmt.Sprint("held by ", i))
	}
	for _, n := range c.Nodes {
		if err := n.Freeze(); err != nil {
			t.Fatal(err)
		}
	}
	harness.Pause(t.Context(), long)
	for _, n := range c.Nodes {
		if err := n.Cmd.Process.Signal(unix.SIGCONT); err != nil {
			t.Fatal(err)
		}
	}
	for i, n := range c.Nodes {
		n.Caller(link.RoleTool, "test").MustPush(harness.QueueLater, "after")
		harness.Pause(t.Context(), time.Second) // by then a session that was lost would be seen to be
		if code := workers[i].Ack(deliveries[i]); code != 1 {
			t.Errorf("node %d: the ack of what ran all the time answered %d", i, code)
		}
	}
	doc, err := c.Nodes[0].Document(t.Context(), "?consistent=1")
	if err != nil {
		t.Fatal(err)
	}
	if q := doc.Queue(harness.QueueNow); q.Acked != 3 || q.ReservedTotal != 3 || q.Waiting() != 0 {
		t.Errorf("there were repeats: %+v", q)
	}
}

// TestReadsOfOnesOwnWritesOnAFollower asks for status right after each push, on the same
// connection.
func TestReadsOfOnesOwnWritesOnAFollower(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	k := c.Nodes[(c.Leader()+1)%3].Caller(link.RoleTool, "test")
	for i := range 1000 {
		k.MustPush(harness.QueueNow, "mine")
		code, body := k.Call(link.Request(nil, link.Status).String(harness.QueueNow))
		var doc harness.StatusDoc
		if err := json.Unmarshal(body, &doc); err != nil || code != 1 {
			t.Fatalf("status answered %d: %v", code, err)
		}
		if q := doc.Queue(harness.QueueNow); q.Enqueued != i+1 || q.Pending != i+1 {
			t.Fatalf("after push %d status says %+v", i+1, q)
		}
	}
}

// pushAll has each of these nodes take pushes from some connections at a time, one after
// the other on each, and returns the answers by payload.
func pushAll(nodes []*harness.Node, conns, each int) map[string]harness.PushAnswer {
	type pushed struct {
		payload string
		harness.PushAnswer
	}
	all := make(chan pushed, len(nodes)*conns*each) // all of them
	for i, n := range nodes {
		for j := range conns {
			k := n.Caller(link.RoleTool, "test")
			go func() { // ended by its last push
				for p := range each {
					payload := fmt.Sprintf("%d-%d-%d", i, j, p)
					all <- pushed{payload, k.Push(harness.QueueNow, payload)}
				}
			}()
		}
	}
	answers := map[string]harness.PushAnswer{}
	for range cap(all) {
		p := <-all
		answers[p.payload] = p.PushAnswer
	}
	return answers
}

// takeAll takes and acks what is there, and returns how often each payload came.
func takeAll(c *harness.Cluster) map[string]int {
	c.T.Helper()
	n := c.Nodes[c.Leader()]
	w := n.Caller(link.RoleWorker, harness.WorkerExt)
	got := map[string]int{}
	for {
		doc, err := n.Document(c.T.Context(), "?consistent=1")
		if err != nil {
			c.T.Fatal(err)
		}
		if q := doc.Queue(harness.QueueNow); q.Waiting() == 0 {
			return got
		}
		d := w.Next()
		got[d.Payload]++
		if code := w.Ack(d); code != 1 {
			c.T.Fatalf("an ack answered %d", code)
		}
	}
}

// TestPushesDuringAnElectionWaitAndSucceed kills the leader and pushes on the others.
func TestPushesDuringAnElectionWaitAndSucceed(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	leader := c.Leader()
	c.Nodes[leader].Kill()
	answers := pushAll([]*harness.Node{c.Nodes[(leader+1)%3], c.Nodes[(leader+2)%3]}, 8, 10)
	var longest time.Duration
	for payload, a := range answers {
		longest = max(longest, a.Took)
		if a.Code != 1 {
			t.Errorf("push %s was answered %+v", payload, a)
		}
	}
	t.Logf("the longest took %s", longest.Round(time.Millisecond))
	c.Nodes[leader].Start()
	c.Whole()
	got := takeAll(c)
	for payload, times := range got {
		if times != 1 {
			t.Errorf("push %s is %d jobs", payload, times)
		}
	}
	if len(got) != len(answers) {
		t.Errorf("%d pushes are %d jobs", len(answers), len(got))
	}
}

// TestPushesWithoutAQuorumAreUnknownOrRefusedAfterPushTimeout leaves one node alone: the
// leader, and then another one. What it says of a push must be true.
func TestPushesWithoutAQuorumAreUnknownOrRefusedAfterPushTimeout(t *testing.T) {
	t.Parallel()
	const timeout = 2 * time.Second
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.Settings = fmt.Sprintf("push_timeout = %q\n", timeout)
	})
	for step := range 2 {
		alone := (c.Leader() + step) % 3
		others := []int{(alone + 1) % 3, (alone + 2) % 3}
		for _, i := range others {
			c.Nodes[i].Kill()
		}
		answers := pushAll([]*harness.Node{c.Nodes[alone]}, 8, 2)
		for _, i := range others {
			c.Nodes[i].Start()
		}
		c.Whole()
		// behind all that its node still sends
		again := c.Nodes[alone].Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "again")
		count := map[string]int{}
		got := takeAll(c)
		if got["again"] != 1 {
			t.Errorf("a push after that, answered %+v, is %d jobs", again, got["again"])
		}
		for payload, a := range answers {
			var most int // jobs that the answer allows
			switch {
			case a.Code == 5 && strings.Contains(a.Message, command.ErrNotAccepted.Error()):
				count["not accepted"]++
			case a.Code == 5 && strings.Contains(a.Message, command.ErrOutcomeUnknown.Error()):
				count["unknown"]++
				most = 1
			default:
				t.Errorf("push %s was answered %+v", payload, a)
			}
			if a.Took < timeout {
				t.Errorf("push %s was answered after %s: %+v", payload, a.Took, a)
			}
			if got[payload] > most {
				t.Errorf("push %s is %d jobs, and was answered %+v", payload, got[payload], a)
			}
		}
		t.Logf("answers of node %d: %v, %d jobs", alone, count, len(got)-1)
	}
}

// TestChangedAddressesSurvive gives one node after the other a new address, and starts
// them all again.
func TestChangedAddressesSurvive(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	for i, n := range c.Nodes {
		n.Kill()
		c.LAN.Move(i, fmt.Sprintf("10.83.0.%d", 10+i))
		n.Enter(c.LAN, i)
		n.Start()
		c.Whole()
	}
	check := func() {
		t.Helper()
		for i, n := range c.Nodes {
			harness.Until(t, func() bool {
				doc, err := n.Document(t.Context(), "")
				return err == nil && !slices.ContainsFunc(c.Nodes, func(o *harness.Node) bool {
					return !slices.ContainsFunc(doc.Raft.Members, func(m harness.Member) bool {
						return m.Address == o.Addr
					})
				})
			}, func() string { return fmt.Sprintf("node %d does not know all new addresses", i) })
			n.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "at a new address")
		}
	}
	check()
	for _, n := range c.Nodes {
		n.Kill()
	}
	for _, n := range c.Nodes {
		n.Start()
	}
	c.Whole()
	check()
}

// TestConsistentStatus asks a node for what another one was just answered, and one that
// is alone: it must not answer, while plain status says how old it is.
func TestConsistentStatus(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	callers := make([]*harness.Caller, 3)
	for i, n := range c.Nodes {
		callers[i] = n.Caller(link.RoleTool, "test")
	}
	for i := range 300 {
		callers[i%3].MustPush(harness.QueueNow, "seen by all")
		doc, err := c.Nodes[(i/3)%3].Document(t.Context(), "?consistent=1")
		if err != nil {
			t.Fatal(err)
		}
		if q := doc.Queue(harness.QueueNow); q.Enqueued != i+1 || !doc.Read.Consistent {
			t.Fatalf("after push %d on node %d, node %d says %+v %+v", i+1, i%3, (i/3)%3, q, doc.Read)
		}
	}
	for step := range 2 { // the leader, and a follower
		alone := (c.Leader() + step) % 3
		n, others := c.Nodes[alone], []int{(alone + 1) % 3, (alone + 2) % 3}
		for _, i := range others {
			c.LAN.Cut(harness.Way{From: alone, To: i})
			c.LAN.Cut(harness.Way{From: i, To: alone})
		}
		harness.Until(t, func() bool { i := c.Leads(); return i >= 0 && i != alone },
			func() string { return "the others elect no leader" })
		callers[others[0]].MustPush(harness.QueueNow, "not seen by the one alone")
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		if doc, err := n.Document(ctx, "?consistent=1"); err == nil {
			t.Errorf("node %d, alone, answers %+v", alone, doc.Read)
		}
		cancel()
		harness.Until(t, func() bool {
			doc, err := n.Document(t.Context(), "")
			return err == nil && !doc.Read.Consistent && (doc.Read.AgeMS == nil || *doc.Read.AgeMS > 2000)
		}, func() string { return "plain status of the node that is alone does not grow old" })
		for _, i := range others {
			c.LAN.Heal(harness.Way{From: alone, To: i})
			c.LAN.Heal(harness.Way{From: i, To: alone})
		}
		c.Whole()
	}
}
