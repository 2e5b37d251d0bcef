package search_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/reason"
	"pogod/queue/search"
)

// A queue whose jobs fail for two reasons shows two, whatever ids are in them, and those of
// one of them can go.
func TestFailedByReason(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	for i := range 30 {
		n.Push("q", "x")
		d := n.Machine.Reserve("q", session, 1)[0]
		reason := fmt.Sprintf("order %d is not there\n#0 stack", 100+i)
		if i%3 == 0 {
			reason = "connection refused"
		}
		queuetest.Want(t, "fail", c.Fail(t.Context(), "q", d.ID(), reason), nil)
	}
	later := time.Now().Add(1e6 * time.Hour) // than any stamp of the test's
	all, err := c.FailedReasons(t.Context(), "q", queue.Filter{}, later)
	if err != nil || len(all) != 2 || all[0].Count != 20 ||
		all[0].Reason != "order 129 is not there" || all[1].Count != 10 || all[1].Reason != "connection refused" {
		t.Fatalf("%+v %v", all, err)
	}
	if all, err := c.FailedReasons(t.Context(), "q", queue.Filter{Reason: "refused"}, later); err != nil ||
		len(all) != 1 || all[0].Count != 10 {
		t.Errorf("%+v %v", all, err)
	}
	if all, err := c.FailedReasons(t.Context(), "q", queue.Filter{Age: 2e6 * time.Hour}, later); err != nil ||
		len(all) != 0 {
		t.Errorf("%+v %v", all, err)
	}
	failedFor := func(reason string) search.Selection {
		return search.Selection{State: queue.IsFailed, Filter: queue.Filter{Reason: reason}}
	}
	if jobs, next, err := c.List(t.Context(), "q", failedFor("refused"), queue.Position{}, 9); err != nil ||
		len(jobs) != 9 || next.Place == 0 || jobs[8].Reason != "connection refused" {
		t.Errorf("%d %d %v", len(jobs), next, err)
	}
	if count, err := c.DeleteThose(t.Context(), "q", failedFor("order 1")); count != 20 || err != nil {
		t.Error(count, err)
	}
	if all, err := c.FailedReasons(t.Context(), "q", queue.Filter{}, later); err != nil ||
		len(all) != 1 || all[0].Reason != "connection refused" {
		t.Errorf("%+v %v", all, err)
	}
	if _, err := c.FailedReasons(t.Context(), "none", queue.Filter{}, later); !errors.Is(err, queue.ErrUnknownQueue) {
		t.Error(err)
	}
}

func TestALongReasonOfAGroupKeepsTheBodyThatItAnnounces(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	n.Push("q", "x")
	d := n.Machine.Reserve("q", session, 1)[0]

	line := strings.Repeat("x", reason.MaxLine) + " returned status code 402:"
	text := line + "\n{\n  \"code\": \"card_declined\"\n}\nStack trace:\n#0 {main}"
	queuetest.Want(t, "fail", c.Fail(t.Context(), "q", d.ID(), text), nil)

	all, err := c.FailedReasons(t.Context(), "q", queue.Filter{}, time.Now())
	if err != nil || len(all) != 1 || all[0].Reason != line+` { "code": "card_declined" }` {
		t.Errorf("%+v %v", all, err)
	}
}
