package node_test

import (
	"fmt"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestThingsEnd has a real node keep two failed jobs of many, and removes queues.
func TestThingsEnd(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Settings = "\n[queue]\nauto_create = true\nmax_failed = 2\n"
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	n.Up()
	worker := n.Caller(link.RoleWorker, harness.WorkerExt)
	for i := range 5 {
		text := fmt.Sprint("job ", i)
		n.Done("push", harness.QueueNow, text)
		worker.FailNext(text, "because of "+text)
	}
	harness.Eventually(t, "two failed jobs are kept", func() bool {
		q := n.Figures(harness.QueueNow)
		return q.Failed == 2 && q.Trimmed == 3
	})
	if payloads, _, _ := failedPage(n, ""); fmt.Sprint(payloads) != "[job 4 job 3]" {
		t.Error(payloads)
	}
	if out := n.Done("show", harness.QueueNow); !strings.Contains(out,
		"3 failed jobs deleted because of the queue's max_failed or retain_failed") {
		t.Error(out)
	}

	n.Done("push", "made", "a")
	for name, want := range map[string]string{
		"made": "the queue has jobs", harness.QueueNow: "the queue is declared", "nowhere": "is not declared",
	} {
		if code, _, errs := n.QueueCommand("", "remove", name); code != 1 || !strings.Contains(errs, want) {
			t.Errorf("remove %s: %d %s", name, code, errs)
		}
	}
	n.Done("clear", "made")
	if out := n.Done("remove", "made"); out != "made is removed" {
		t.Error(out)
	}
	n.Kill()
	n.Up()
	if out := n.Done("ls"); strings.Contains(out, "made") {
		t.Error(out)
	}
	if out := n.Done("push", "made", "b"); out == "" {
		t.Error("it was not made again")
	}
	n.Stop()
}
