package node_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// failedPage asks for a page, and returns its payloads and the address of the next one.
func failedPage(n *harness.Node, query string) (payloads, ids []string, next string) {
	n.T.Helper()
	status, body := n.Ask("GET", "/api/v1/queues/now/failed"+query, "")
	var page struct {
		Failed []struct {
			ID, Payload, Reason string
			FailedAt            time.Time `json:"failed_at"`
			Attempts            int
		}
		Next *string `json:"next_cursor"`
	}
	if err := json.Unmarshal([]byte(body), &page); err != nil || status != 200 {
		n.T.Fatal(status, body, err)
	}
	for _, j := range page.Failed {
		payloads, ids = append(payloads, j.Payload), append(ids, j.ID)
		if j.Reason != "because of "+j.Payload || j.Attempts != 1 || time.Since(j.FailedAt).Abs() > time.Hour {
			n.T.Errorf("%+v", j)
		}
	}
	if page.Next != nil {
		next = "&cursor=" + *page.Next
	}
	return payloads, ids, next
}

// TestQueueCommands does to a real node what a person does to a queue.
func TestQueueCommands(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	if code, _, errs := n.QueueCommand("", "push", harness.QueueNow, "a"); code != 3 ||
		!strings.Contains(errs, "no node answers") {
		t.Errorf("without a node: %d %s", code, errs)
	}

	n.Up()
	worker := n.Caller(link.RoleWorker, harness.WorkerExt)
	testQueuePush(t, n, worker)
	testQueuePeek(t, n)
	ids := testFailedJobsInPages(t, n, worker)
	testRetryForgetAndPurge(t, n, worker, ids)
	testQueueRefusals(t, n)

	// All that is there after a kill.
	n.Kill()
	n.Up()
	if out := n.Done("show", harness.QueueTight); !strings.Contains(out, "2 ready") {
		t.Error(out)
	}
	if out := n.Done("show", harness.QueueNow); !strings.Contains(out, "0 failed\n") {
		t.Error(out)
	}
	n.Stop()
}

// Pushed jobs come to a worker as they are.
func testQueuePush(t *testing.T, n *harness.Node, worker *harness.Caller) {
	const payload = "{\"a\":\"<é\u2028😀>\"}"
	id := n.Done("push", harness.QueueNow, payload)
	if d := worker.Next(); d.Payload != payload || d.Job != id || worker.Ack(d) != 1 {
		t.Errorf("%+v is not %s", d, id)
	}

	if code, out, errs := n.QueueCommand("two\nlines\n", "push", harness.QueueNow, "-", "--json"); code != 0 ||
		!strings.HasPrefix(out, `{"queue":"now","id":"`) {
		t.Errorf("%d %s%s", code, out, errs)
	}
	if d := worker.Next(); d.Payload != "two\nlines\n" || worker.Ack(d) != 1 {
		t.Errorf("%+v", d)
	}

	n.Done("push", harness.QueueLate, "later", "--delay", "1h")
	if out := n.Done("show", harness.QueueLate); !strings.Contains(out, "0 ready, 1 delayed, 0 reserved") {
		t.Error(out)
	}
}

// Peek takes no job. It looks at a queue without a worker, because a job may be reserved for a
// worker before it asks.
func testQueuePeek(t *testing.T, n *harness.Node) {
	one, two := n.Done("push", harness.QueueLate, "one"), n.Done("push", harness.QueueLate, "two")
	for range 2 {
		out := n.Done("peek", harness.QueueLate)
		if at := strings.Index(out, one); strings.Count(out, "\n") != 2 ||
			at < 0 || at > strings.Index(out, two) || !strings.HasSuffix(out, "two") {
			t.Error(out)
		}
	}
	if out := n.Done("peek", harness.QueueNow); out != "no ready job" {
		t.Error(out)
	}
}

// testFailedJobsInPages fails five jobs, and returns the ids of the newest two.
func testFailedJobsInPages(t *testing.T, n *harness.Node, worker *harness.Caller) []string {
	for i := range 5 {
		text := fmt.Sprint("job ", i)
		n.Done("push", harness.QueueNow, text)
		worker.FailNext(text, "because of "+text)
	}
	if out := n.Done("reasons", harness.QueueNow); !strings.Contains(out, "because of job ‹…›") ||
		strings.Count(out, "\n") != 1 {
		t.Errorf("they failed for one reason: %s", out)
	}
	if _, body := n.Ask("GET", "/metrics", ""); !strings.Contains(body,
		"pogod_job_wait_seconds_count{worker=\""+harness.WorkerExt+"\"} 7\n") {
		t.Error("seven jobs have waited")
	}

	first, ids, next := failedPage(n, "?limit=2")
	second, _, rest := failedPage(n, "?limit=2"+next)
	third, _, end := failedPage(n, "?limit=2"+rest)
	if got := fmt.Sprint(first, second, third, end); got != "[job 4 job 3] [job 2 job 1] [job 0]" {
		t.Error(got)
	}
	if out := n.Done("failed", harness.QueueNow, "--limit", "4"); strings.Count(out, "\n") != 5 ||
		!strings.Contains(out, ids[0]) || !strings.Contains(out, "because of job 4") {
		t.Error(out)
	}
	return ids
}

func testRetryForgetAndPurge(t *testing.T, n *harness.Node, worker *harness.Caller, ids []string) {
	fresh := n.Done("retry", harness.QueueNow, ids[0])
	if d := worker.Next(); d.Payload != "job 4" || d.Job != fresh ||
		d.Attempts != 1 || fresh == ids[0] || worker.Ack(d) != 1 {
		t.Errorf("%+v is not %s", d, fresh)
	}
	if code, _, errs := n.QueueCommand("", "retry", harness.QueueNow, ids[0]); code != 1 ||
		!strings.Contains(errs, "answers 404: queue now, job "+ids[0]+": there is no failed job") {
		t.Errorf("retried again: %d %s", code, errs)
	}

	n.Done("forget", harness.QueueNow, ids[1])
	if out := n.Done("retry", harness.QueueNow, "--all"); out != "3 failed jobs retried" {
		t.Error(out)
	}
	for _, text := range []string{"job 0", "job 1", "job 2"} { // the oldest first
		worker.FailNext(text, "because of "+text)
	}

	if out := n.Done("purge", harness.QueueNow); out != "3 failed jobs deleted" {
		t.Error(out)
	}
	if out := n.Done("show", harness.QueueNow); !strings.Contains(out, "0 ready, 0 delayed, 0 reserved, 0 failed\n") ||
		!strings.Contains(out, " 8 failed\n") {
		t.Error(out)
	}
	if out := n.Done("ls"); strings.Count(out, "\n") != len(harness.QueueRules)+1 { // and default
		t.Error(out)
	}
}

func testQueueRefusals(t *testing.T, n *harness.Node) {
	n.Done("push", harness.QueueTight, "1")
	n.Done("push", harness.QueueTight, "2")

	quote := func(payload string) string { return fmt.Sprintf(`{"payload":%q}`, payload) }
	for _, c := range []struct {
		method, path, body string
		status             int
		want               string
	}{
		{"POST", "tight/jobs", quote("3"), 507, "queue tight: the queue is full"},
		{"POST", "tight/jobs", quote(strings.Repeat("x", 2001)), 413, "over the queue's max_payload_bytes"},
		{"POST", "now/jobs", quote(strings.Repeat("x", 1<<20)), 200, `"queue":"now"`},
		{"POST", "nowhere/jobs", quote("a"), 404, "queue nowhere: the queue is not declared"},
		{"POST", "a%2Fb/jobs", quote("a"), 404, "queue a/b: the queue's name is invalid"},
		{"GET", "nowhere", "", 404, "is not declared"},
		{"GET", "nowhere/failed", "", 404, "is not declared"},
		{"DELETE", "nowhere/failed", "", 404, "is not declared"},
		{"DELETE", "now/failed/nonsense", "", 404, "no failed job with this id"},
		{"POST", "now/failed/1-1/retry", "", 404, "no failed job with this id"},
		{"POST", "nowhere/failed/1-1/retry", "", 404, "is not declared"},
	} {
		if status, body := n.Ask(c.method, "/api/v1/queues/"+c.path, c.body); status != c.status ||
			!strings.Contains(body, c.want) {
			t.Errorf("%s %s: %d %s", c.method, c.path, status, body)
		}
	}
}
