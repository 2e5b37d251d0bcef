package client_test

import (
	"strconv"
	"testing"

	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

// failing fails n jobs of the queue q, whose payloads are their numbers from 0.
func failing(t *testing.T, c *client.Client, n *queuetest.Node, session uint64, from, to int) {
	t.Helper()
	for i := from; i < to; i++ {
		n.Push("q", strconv.Itoa(i))
		d := n.Machine.Reserve("q", session, 1)[0]
		queuetest.Want(t, "fail", c.Fail(t.Context(), "q", d.ID(), ""), nil)
	}
}

// page takes a page and returns its payloads.
func page(t *testing.T, c *client.Client, before uint64, limit int) (payloads string, jobs []*queue.Job, next uint64) {
	t.Helper()
	jobs, last, err := c.List(t.Context(), "q", search.Selection{State: queue.IsFailed},
		queue.Position{Place: before}, limit)
	if err != nil {
		t.Fatal(err)
	}
	for _, j := range jobs {
		payloads += string(j.Payload)
	}
	return payloads, jobs, last.Place
}

// Pages go on where the last one ended, whatever fails or goes meanwhile.
func TestFailedPages(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	if got, _, next := page(t, c, 0, 3); got != "" || next != 0 {
		t.Errorf("of no job: %q, %d", got, next)
	}
	failing(t, c, n, session, 0, 7)
	got, jobs, next := page(t, c, 0, 3)
	if got != "654" || next == 0 {
		t.Errorf("the first page: %q, %d", got, next)
	}
	failing(t, c, n, session, 7, 9)                                         // newer than all
	for _, id := range []string{jobs[0].ID.String(), jobs[2].ID.String()} { // the last of the page too
		if count, err := c.ForgetFailed(t.Context(), "q", id); count != 1 || err != nil {
			t.Error(count, err)
		}
	}
	got, jobs, second := page(t, c, next, 3)
	if got != "321" || second == 0 || second >= next {
		t.Errorf("the second page: %q, %d", got, second)
	}
	if got, _, last := page(t, c, second, 3); got != "0" || last != 0 {
		t.Errorf("the last page: %q, %d", got, last)
	}
	// A page that takes just the rest says that there is no more.
	if got, _, last := page(t, c, second, 1); got != "0" || last != 0 {
		t.Errorf("the rest: %q, %d", got, last)
	}
	if got, _, _ := page(t, c, 1<<63, 2); got != "87" {
		t.Errorf("from behind the newest: %q", got)
	}
	if got, _, next := page(t, c, 1, 2); got != "" || next != 0 {
		t.Errorf("from before the oldest: %q, %d", got, next)
	}
	if count, err := c.PurgeFailed(t.Context(), "q"); count != 7 || err != nil {
		t.Error(count, err)
	}
	if got, _, next := page(t, c, second, 2); got != "" || next != 0 || len(jobs) != 3 {
		t.Errorf("of a purged queue: %q, %d", got, next)
	}
	_, err := c.Failed(t.Context(), "nowhere", 1)
	queuetest.Want(t, "a page of an unknown queue", err, queue.ErrUnknownQueue)
}
