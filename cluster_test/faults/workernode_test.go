package faults_test

import (
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestClusterWorkerNode has a worker node beside three voters: it pushes, takes jobs and acks
// by way of the leader, and when it is killed its jobs go to the others. It counts in no
// majority: with it and a voter dead the other two go on, and with two voters dead it helps
// nobody. It cannot lead, and leaves as any node does.
func TestClusterWorkerNode(t *testing.T) {
	t.Parallel()
	bin := harness.Build(t, "")
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, 4)}
	prepare := func(n *harness.Node) { n.Settings = "push_timeout = \"3s\"\n" } // over some elections
	c.Add(bin, 0, prepare)
	w := c.Add(bin, 1, prepare, "--worker") // before those that get a vote meanwhile
	c.Add(bin, 2, prepare)
	c.Add(bin, 3, prepare)
	voters := []*harness.Node{c.Nodes[0], c.Nodes[2], c.Nodes[3]}
	c.Whole()

	if out := w.Run("cluster", "members"); strings.Count(out, "  worker  ") != 1 || strings.Contains(out, "non-voter") {
		t.Errorf("its members:\n%s", out)
	}
	if got := voters[1].Refused("cluster", "transfer", w.ID()); !strings.Contains(got,
		"has no vote, so it cannot lead") {
		t.Error(got)
	}

	thread, d := holds(w, "first")
	if code := thread.Ack(d); code != 1 {
		t.Fatalf("its ack was answered %d", code)
	}
	testJobsOfADeadWorkerNodeMove(t, w, voters[0], voters[1])
	voters[0].Start()
	w.Start()
	c.Whole()

	for _, n := range voters[:2] {
		n.Kill()
	}
	if a := w.Caller(link.RoleTool, "test").Push(harness.QueueNow, "nobody leads"); a.Code != 5 {
		t.Errorf("with two of three voters dead a push on the worker was answered %+v", a)
	}
	if i := c.Leads(); i >= 0 {
		t.Errorf("node %d leads", i)
	}
	for _, n := range voters[:2] {
		n.Start()
	}
	c.Whole()

	if got := w.Run("cluster", "leave", "--yes"); got != "this node has left the cluster\n" {
		t.Error(got)
	}
	if err := w.Ended(); err != nil {
		t.Error(err)
	}
	c.Nodes = voters
	c.Whole()
}

// The worker node w dies with a job, and the voter down dies too. The voter up gets the job.
func testJobsOfADeadWorkerNodeMove(t *testing.T, w, down, up *harness.Node) {
	holds(w, "held")
	down.Kill()
	other := up.Caller(link.RoleWorker, harness.WorkerExt)
	got := make(chan *harness.Delivery, 2)
	go func() { // ended by two deliveries, or with the connection
		for range cap(got) {
			d := other.Next()
			if code := other.Ack(d); code != 1 {
				t.Errorf("the ack of %q was answered %d", d.Payload, code)
			}
			got <- d
		}
	}()

	w.Kill()
	up.Caller(link.RoleTool, "test").MustPush(harness.QueueLater, "by two of three voters")

	seen := map[string]bool{}
	for range cap(got) {
		select {
		case d := <-got:
			seen[d.Payload] = true
		case <-time.After(harness.ReadyWithin):
			t.Fatalf("only %v came to another node", seen)
		}
	}
	if !seen["held"] {
		t.Errorf("the job of the dead worker did not come: %v", seen)
	}
}
