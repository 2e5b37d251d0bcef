package faults_test

import (
	"encoding/json"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// A pause holds on all nodes, whoever leads, until a resumption on any.
func TestPauseInACluster(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	delivered := make(chan *harness.Delivery, 100)
	waiting := func(n *harness.Node) { // ended with the node, or by its clean-up
		k := n.Caller(link.RoleWorker, harness.WorkerExt)
		go func() {
			for {
				code, body, err := k.C.Call(link.Request(nil, link.Next).String(harness.WorkerExt))
				if err != nil || code != 1 {
					return
				}
				var d harness.Delivery
				if _, msg, err := link.ParseDelivery(body); err != nil || json.Unmarshal(msg, &d) != nil {
					return
				}
				delivered <- &d
				if code, _, err := k.C.Call(link.Request(nil, link.Ack).String(d.Queue).String(d.ID)); err != nil ||
					code != 1 {
					return
				}
			}
		}()
	}
	for _, n := range c.Nodes {
		waiting(n)
	}
	c.Nodes[1].Done("pause", harness.QueueNow)
	const jobs = 30
	push := func(n *harness.Node) {
		for range jobs / 3 {
			n.Done("push", harness.QueueNow, "paused")
		}
	}
	alive := func(n *harness.Node) { // a job of another queue that the same threads serve comes
		t.Helper()
		n.Done("push", harness.QueueLater, "other")
		if d := <-delivered; d.Queue != harness.QueueLater {
			t.Fatalf("%+v was delivered", d)
		}
	}
	push(c.Nodes[0])
	push(c.Nodes[2])
	alive(c.Nodes[2])
	leader := c.Leader()
	left := []*harness.Node{c.Nodes[(leader+1)%3], c.Nodes[(leader+2)%3]}
	c.Nodes[leader].Kill()
	harness.Eventually(t, "another leads", func() bool {
		status, _ := left[0].Ask("GET", "/status?consistent=1", "")
		return status == 200
	})
	push(left[1])
	alive(left[0])
	if q := left[0].Figures(harness.QueueNow); q.Pending != jobs || q.Reserved != 0 || q.ReservedTotal != 0 {
		t.Errorf("%+v", q)
	}
	left[1].Done("resume", harness.QueueNow)
	for range jobs {
		if d := <-delivered; d.Queue != harness.QueueNow {
			t.Fatalf("%+v was delivered", d)
		}
	}
	left[0].Done("drain", harness.QueueNow)
}
