package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"pogod/internal/link"
)

// TestThingsEnd has a real node keep two failed jobs of many, and removes queues.
func TestThingsEnd(t *testing.T) {
	notTwice(t)
	t.Parallel()
	n := newNode(t, build(t, ""), "")
	n.settings = "\n[queue]\nauto_create = true\nmax_failed = 2\n"
	if err := n.configure(); err != nil {
		t.Fatal(err)
	}
	n.up()
	worker := n.caller(link.RoleWorker, workerExt)
	for i := range 5 {
		text := fmt.Sprint("job ", i)
		n.done("push", queueNow, text)
		worker.failNext(text, "because of "+text)
	}
	eventually(t, "two failed jobs are kept", func() bool {
		q := n.figures(queueNow)
		return q.Failed == 2 && q.Trimmed == 3
	})
	if payloads, _, _ := n.failedPage(""); fmt.Sprint(payloads) != "[job 4 job 3]" {
		t.Error(payloads)
	}
	if out := n.done("show", queueNow); !strings.Contains(out,
		"3 failed jobs deleted because of the queue's max_failed or retain_failed") {
		t.Error(out)
	}

	n.done("push", "made", "a")
	for name, want := range map[string]string{
		"made": "the queue has jobs", queueNow: "the queue is declared", "nowhere": "is not declared",
	} {
		if code, _, errs := n.queueCommand("", "remove", name); code != 1 || !strings.Contains(errs, want) {
			t.Errorf("remove %s: %d %s", name, code, errs)
		}
	}
	n.done("clear", "made")
	if out := n.done("remove", "made"); out != "made is removed" {
		t.Error(out)
	}
	n.kill()
	n.up()
	if out := n.done("ls"); strings.Contains(out, "made") {
		t.Error(out)
	}
	if out := n.done("push", "made", "b"); out == "" {
		t.Error("it was not made again")
	}
	n.stop()
}
