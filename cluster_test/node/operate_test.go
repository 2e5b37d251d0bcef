package node_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestQueueOperations does to the queues of a real node what an operator does, with the
// command line.
func TestQueueOperations(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()

	worker := testPauseSurvivesAKill(t, n)
	running := testQueueClear(t, n, worker)
	testQueueDelete(t, n, worker, running)
	testRetryByFilter(t, n, worker)
	testQueueDrain(t, n, worker)

	q := n.Figures(harness.QueueNow)
	if q.Enqueued != q.Acked+q.FailedTotal+q.Deleted || q.FailedTotal != q.Failed+q.Purged+q.Retried ||
		q.Retried != 1 || q.Deleted != 1203 {
		t.Errorf("%+v", q)
	}
	n.Stop()
}

// A paused queue delivers nothing, while others do. It returns a worker of the restarted node.
func testPauseSurvivesAKill(t *testing.T, n *harness.Node) *harness.Caller {
	if out := n.Done("pause", harness.QueueNow); out != "now is paused" {
		t.Error(out)
	}
	n.Done("push", harness.QueueNow, "while paused")
	n.Kill()
	n.Up()

	worker := n.Caller(link.RoleWorker, harness.WorkerExt)
	n.Done("push", harness.QueueLater, "other")
	if d := worker.Next(); d.Payload != "other" || worker.Ack(d) != 1 {
		t.Errorf("%+v", d)
	}

	if out := n.Done("show", harness.QueueNow); !strings.Contains(out, "now (paused: no job starts)") ||
		!strings.Contains(out, "1 ready") {
		t.Error(out)
	}
	if out := n.Done("ls"); !strings.Contains(out, "now (paused)") {
		t.Error(out)
	}
	if _, body := n.Ask("GET", "/metrics", ""); !strings.Contains(body, `pogod_cluster_queue_paused{queue="now"} 1`) ||
		!strings.Contains(body, `pogod_cluster_queue_paused{queue="later"} 0`) {
		t.Error(body)
	}
	if code, _, errs := n.QueueCommand("", "drain", harness.QueueNow); code != 1 ||
		!strings.Contains(errs, "is paused and will not become empty") {
		t.Errorf("%d %s", code, errs)
	}

	n.Done("resume", harness.QueueNow)
	if d := worker.Next(); d.Payload != "while paused" || worker.Ack(d) != 1 {
		t.Errorf("%+v", d)
	}
	return worker
}

// Clear deletes waiting jobs, in several commands, but no reserved or failed ones. The queue is
// left paused, and the returned delivery still runs.
func testQueueClear(t *testing.T, n *harness.Node, worker *harness.Caller) *harness.Delivery {
	n.Done("push", harness.QueueNow, "fails")
	worker.FailNext("fails", "it broke")
	n.Done("push", harness.QueueNow, "runs")
	running := worker.Next()
	n.Done("pause", harness.QueueNow)

	var pushes sync.WaitGroup
	for i := range 24 {
		tool := n.Caller(link.RoleTool, "tool")
		pushes.Go(func() { // ended by the answers
			for j := range 50 {
				if a := tool.Push(harness.QueueNow, fmt.Sprint("job ", i, j)); a.Code != 1 {
					t.Errorf("a push was answered %+v", a)
				}
			}
		})
	}
	pushes.Wait()
	n.Done("push", harness.QueueNow, "later", "--delay", "1h")

	const dryRun = "1201 jobs would be deleted: 1200 ready, 1 delayed"
	if out := n.Done("clear", harness.QueueNow, "--dry-run"); out != dryRun {
		t.Error(out)
	}
	if out := n.Done("peek", harness.QueueNow, "--state", "delayed"); !strings.Contains(out, "in 59m") {
		t.Error(out)
	}
	if out := n.Done("peek", harness.QueueNow, "--state", "reserved"); !strings.Contains(out, running.Job) ||
		!strings.Contains(out, "by "+harness.WorkerExt) {
		t.Error(out)
	}

	if out := n.Done("clear", harness.QueueNow); out != "1201 jobs deleted" {
		t.Error(out)
	}
	if q := n.Figures(harness.QueueNow); q.Pending != 0 || q.Delayed != 0 ||
		q.Reserved != 1 || q.Failed != 1 || q.Deleted != 1201 {
		t.Errorf("%+v", q)
	}
	return running
}

func testQueueDelete(t *testing.T, n *harness.Node, worker *harness.Caller, running *harness.Delivery) {
	id := n.Done("push", harness.QueueNow, "to go")
	if out := n.Done("delete", harness.QueueNow, id); out != "1 job deleted" {
		t.Error(out)
	}

	if out := n.Done("delete", harness.QueueNow, running.Job); out != "1 job asked to stop" {
		t.Error(out)
	}
	release := link.Request(nil, link.Release).String(harness.QueueNow).String(running.ID).Int(0)
	if code, _ := worker.Call(release); code != 1 {
		t.Error(code)
	}
	if code, _, errs := n.QueueCommand("", "delete", harness.QueueNow, running.Job); code != 1 ||
		!strings.Contains(errs, "answers 404") {
		t.Errorf("%d %s", code, errs)
	}
}

func testRetryByFilter(t *testing.T, n *harness.Node, worker *harness.Caller) {
	n.Done("resume", harness.QueueNow)
	n.Done("push", harness.QueueNow, "times out")
	worker.FailNext("times out", "timed out after 5s")

	for args, want := range map[string]string{
		"--before 1h": "0 failed jobs retried", "--error Timed": "0 failed jobs retried",
		"--error timed": "1 failed job retried",
	} {
		retry := append([]string{"retry", harness.QueueNow, "--all"}, strings.Fields(args)...)
		if out := n.Done(retry...); out != want {
			t.Errorf("%s: %s", args, out)
		}
	}
	if d := worker.Next(); d.Payload != "times out" || worker.Ack(d) != 1 {
		t.Errorf("%+v", d)
	}
}

// Drain waits for the last job.
func testQueueDrain(t *testing.T, n *harness.Node, worker *harness.Caller) {
	n.Done("push", harness.QueueNow, "last")
	last := worker.Next()
	if code, _, errs := n.QueueCommand("", "drain", harness.QueueNow, "--timeout", "1s"); code != 1 ||
		!strings.Contains(errs, "is not empty after 1s: 0 ready, 0 delayed, 1 reserved") {
		t.Errorf("%d %s", code, errs)
	}

	drained := make(chan string, 1)
	go func() { drained <- n.Done("drain", harness.QueueNow) }() // ended by the ack
	if worker.Ack(last) != 1 {
		t.Error("the last job was not acked")
	}
	if out := <-drained; !strings.HasPrefix(out, "now is empty: ") {
		t.Error(out)
	}
}
