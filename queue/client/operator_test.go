package client_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/queuetest"
)

// bounded demands that what was proposed since from is commands of one kind, n of them.
func bounded(n *queuetest.Node, from int, op command.Op, want int) {
	n.T.Helper()
	got := n.Proposed[from:]
	for _, c := range got {
		if c.Op != op {
			n.T.Fatalf("%+v was proposed", c)
		}
	}
	if len(got) != want {
		n.T.Fatalf("%d commands, not %d", len(got), want)
	}
}

// What waits is deleted in commands of 1,000 jobs or some MiB of payload; what is pushed
// meanwhile, reserved or failed stays.
func TestClear(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	n.Deliver(session)
	failing(t, c, n, session, 0, 1)
	for range 1500 {
		n.Apply(&command.Command{Op: command.Push, Queue: "q", Delay: 50})
		n.Push("q", "ready")
	}
	crashed := n.Machine.Reserve("q", session, 300)
	for i := range crashed {
		crash := queuetest.Settle(command.Release, &crashed[i])
		crash.Cause = command.Crashed
		n.Apply(crash)
	}
	before := len(n.Proposed)
	n.During = func() { // another node's
		if len(n.Proposed) > before+1 {
			n.Push("q", "meanwhile")
		}
		if len(n.Proposed) == before+2 { // the last of the delayed goes, and some come due
			n.Tick(n.Now + 50)
		}
	}
	got, err := c.Clear(t.Context(), "q")
	n.During = nil
	if got != 3001 || err != nil { // one of meanwhile came before the delayed ones were gone
		t.Errorf("%d were deleted: %v", got, err)
	}
	bounded(n, before, command.Clear, 4)
	n.Check()
	st := n.Stats("q")
	if g := st.Gauges; g.Ready != 2 || g.Delayed != 0 ||
		g.Reserved != 1 || g.Failed != 1 || st.Counters.Deleted != 3001 {
		t.Errorf("%+v", st)
	}

	for range 5 {
		n.Push("q", strings.Repeat("x", 5<<20))
	}
	before = len(n.Proposed)
	if got, err := c.Clear(t.Context(), "q"); got != 7 || err != nil {
		t.Errorf("%d were deleted: %v", got, err)
	}
	bounded(n, before, command.Clear, 3)

	_, err = c.Clear(t.Context(), "nowhere")
	queuetest.Want(t, "clear of an unknown queue", err, queue.ErrUnknownQueue)
	for range 1001 {
		n.Push("q", "ready")
	}
	n.During = func() {
		if len(n.Proposed)-before > 6 {
			n.Err = command.ErrNotAccepted
		}
	}
	before = len(n.Proposed) - 5
	if got, err := c.Clear(t.Context(), "q"); got != 1000 || !errors.Is(err, command.ErrNotAccepted) {
		t.Errorf("%d were deleted: %v", got, err)
	}
}

func TestRetryAll(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	failing(t, c, n, session, 0, 2100)
	n.Now += 60_000
	failing(t, c, n, session, 2100, 2101)
	before := len(n.Proposed)
	if got, err := c.RetryAll(t.Context(), "q", queue.Filter{Reason: "no", Age: time.Minute}); got != 0 || err != nil {
		t.Errorf("%d were retried: %v", got, err)
	}
	bounded(n, before, command.RetryAll, 3)
	before = len(n.Proposed)
	n.During = func() { // the first ones fail again at once
		for _, d := range n.Machine.Reserve("q", session, 10) {
			n.Apply(&command.Command{Op: command.Fail, Queue: "q", Job: d.Job, Lease: d.Lease})
		}
	}
	got, err := c.RetryAll(t.Context(), "q", queue.Filter{})
	n.During = nil
	if got != 2101 || err != nil {
		t.Errorf("%d were retried: %v", got, err)
	}
	bounded(n, before, command.RetryAll, 3)
	if st := n.Stats("q"); st.Gauges.Failed != 20 || st.Counters.Retried != 2101 {
		t.Errorf("%+v", st)
	}
	n.Check()
	if d := n.Machine.Reserve("q", session, 1)[0]; string(d.Payload) != "20" { // the oldest first
		t.Errorf("the next is %s", d.Payload)
	}

	n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": {MaxMessages: n.Stats("q").Gauges.Ready + 3}}})
	got, err = c.RetryAll(t.Context(), "q", queue.Filter{})
	if got != 2 || !errors.Is(err, queue.ErrFull) {
		t.Errorf("%d were retried: %v", got, err)
	}
	_, err = c.RetryAll(t.Context(), "nowhere", queue.Filter{})
	queuetest.Want(t, "retry in an unknown queue", err, queue.ErrUnknownQueue)
}

// A RetryAll copies payloads, so it is bounded by them too.
func TestRetryAllOfLargeJobs(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	for range 5 {
		n.Push("q", strings.Repeat("x", 5<<20))
		d := n.Machine.Reserve("q", session, 1)[0]
		queuetest.Want(t, "fail", c.Fail(t.Context(), "q", d.ID(), ""), nil)
	}
	before := len(n.Proposed)
	if got, err := c.RetryAll(t.Context(), "q", queue.Filter{}); got != 5 || err != nil {
		t.Errorf("%d were retried: %v", got, err)
	}
	bounded(n, before, command.RetryAll, 3)
}

func TestPauseAndResume(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	n.Push("q", "a")
	queuetest.Want(t, "pause", c.Pause(t.Context(), "q"), nil)
	if n.State.Table().Ready("q") != 0 || !n.State.Table().Paused("q") || len(n.Machine.Reserve("q", session, 1)) != 0 {
		t.Error("a paused queue hands out a job")
	}
	if all, err := c.Stats(t.Context(), "q"); err != nil || !queuejson.OfQueue(&all[0], true).Paused ||
		!queuejson.OfQueue(&all[0], true).Ready {
		t.Errorf("%+v %v", all, err)
	}
	queuetest.Want(t, "resume", c.Resume(t.Context(), "q"), nil)
	if n.State.Table().Ready("q") != 1 || n.State.Table().Paused("q") || len(n.Machine.Reserve("q", session, 1)) != 1 {
		t.Error("a resumed queue hands out no job")
	}
	queuetest.Want(t, "pause of an unknown queue", c.Pause(t.Context(), "nowhere"), queue.ErrUnknownQueue)
	n.Err = command.ErrNotAccepted
	queuetest.Want(t, "without a leader", c.Resume(t.Context(), "q"), command.ErrNotAccepted)
}

// A job is deleted wherever it waits, also when it moves between the look and the command.
func TestDelete(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	del := func(id command.JobID) error { return queuetest.DeleteJob(t, c, "q", id.String()) }
	a, b := n.Push("q", "a"), n.Push("q", "b")
	late := n.Apply(&command.Command{Op: command.Push, Queue: "q", Delay: 50}).Job
	queuetest.Want(t, "delete", del(a), nil)
	queuetest.Want(t, "delete again", del(a), queue.ErrNoJob)
	n.During = func() {
		n.During = nil
		n.Tick(n.Now + 50)
	}
	queuetest.Want(t, "delete of one that comes due", del(late), nil)
	d := n.Machine.Reserve("q", session, 1)[0]
	n.During = func() { // it is put back, behind the step where it stood
		n.During = nil
		n.Apply(queuetest.Settle(command.Release, &d))
	}
	queuetest.Want(t, "delete of one that comes back", del(b), nil)
	failing(t, c, n, session, 0, 1)
	_, jobs, _ := page(t, c, 0, 1)
	queuetest.Want(t, "delete of a failed one", del(jobs[0].ID), nil)
	queuetest.Want(t, "delete of nonsense", queuetest.DeleteJob(t, c, "q", "nonsense"), queue.ErrNoJob)
	queuetest.Want(t, "delete of nonsense nowhere", queuetest.DeleteJob(t, c, "nowhere", "nonsense"),
		queue.ErrUnknownQueue)
	queuetest.Want(t, "delete in an unknown queue", queuetest.DeleteJob(t, c, "nowhere", a.String()),
		queue.ErrUnknownQueue)
	if st := n.Stats("q"); st.Gauges != (queue.Gauges{}) || st.Counters.Deleted != 3 || st.Counters.Purged != 1 {
		t.Errorf("%+v", st)
	}
	if running, err := c.Delete(t.Context(), "q", n.Deliver(session).Job.String()); !running || err != nil {
		t.Error("delete of a reserved one:", running, err)
	}
	n.Check()
}

func TestRemove(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	queuetest.Want(t, "remove of a declared queue", c.Remove(t.Context(), "q"), queue.ErrDeclared)
	queuetest.Want(t, "remove of an unknown queue", c.Remove(t.Context(), "nowhere"), queue.ErrUnknownQueue)
	n.Push("q", "a")
	n.Define(&queue.Definitions{AutoCreate: true})
	queuetest.Want(t, "remove of a queue with a job", c.Remove(t.Context(), "q"), queue.ErrNotEmpty)
	if _, err := c.Clear(t.Context(), "q"); err != nil {
		t.Fatal(err)
	}
	number, _ := n.State.Table().Number("q")
	queuetest.Want(t, "remove", c.Remove(t.Context(), "q"), nil)
	if all, err := c.Stats(t.Context(), ""); err != nil || len(all) != 0 {
		t.Errorf("%+v %v", all, err)
	}
	n.Restart()
	n.Push("q", "b") // made anew, with another number: who reads by the old one finds nothing
	if again, _ := n.State.Table().Number("q"); again <= number || n.Stats("q").Counters.Enqueued != 1 {
		t.Errorf("number %d, was %d: %+v", again, number, n.Stats("q"))
	}
	n.Check()
}
