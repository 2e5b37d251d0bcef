package queue_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/storage"
)

func pushOf(name string, n int) *command.Command {
	c := &command.Command{Op: command.PushMany, Queue: name}
	for range n {
		c.Items = tagged.Item(c.Items, "x")
	}
	return c
}

func TestRemovedQueueLeavesAWholeFile(t *testing.T) {
	t.Parallel()
	for _, between := range []bool{true, false} {
		t.Run(fmt.Sprint("commit between ", between), func(t *testing.T) {
			t.Parallel()
			m := machineOf(t, queue.Definition{})
			m.define(&queue.Definitions{AutoCreate: true, Default: queue.Definition{MaxCompleted: 1000}})
			m.apply(pushOf("a", 200))
			for _, d := range m.reserve("a", m.openSession(), 200) {
				m.apply(settle(command.Ack, &d))
			}
			last := m.push("a", "x")
			m.commit()

			m.apply(&command.Command{Op: command.Delete, Queue: "a", Job: last})
			if between {
				m.commit()
			}
			if r := m.apply(&command.Command{Op: command.RemoveQueue, Queue: "a"}); r.Code != command.Accepted {
				t.Fatal(r)
			}
			m.commit()
			m.close()
			m.ok(storage.VerifyFile(m.path))
		})
	}
}

func TestNeedlessTouchWritesNothing(t *testing.T) {
	t.Parallel()
	m := machineOf(t, queue.Definition{VisibilityTimeout: time.Hour})
	m.push("q", strings.Repeat("x", 8<<20))
	c := settle(command.Touch, &m.reserve("q", m.openSession(), 1)[0])
	m.commit()
	c.Delay = 1000
	m.apply(c)
	if n := m.state.Unwritten(); n > 0 {
		t.Fatalf("a touch that changes nothing writes %d MiB", n>>20)
	}
}

func TestClearEndsWhileOthersPushDelayed(t *testing.T) {
	t.Parallel()
	c, n, _ := fakeClient(t, queue.Definition{})
	n.push("q", "ready from the start")
	more := pushOf("q", 1000)
	more.Delay = 60_000
	n.apply(more)

	n.during = func() {
		if n.apply(more); len(n.proposed) > 20 {
			t.Fatal("it does not end")
		}
	}
	if _, err := c.Clear(t.Context(), "q"); err != nil || n.stats("q").Gauges.Ready != 0 {
		t.Errorf("%+v, %v", n.stats("q"), err)
	}
}

func TestStoppedBeforeItStarted(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, queue.Definition{MaxCompleted: 10})
	d := n.deliver(session)
	want(t, "delete", deleteJob(t, c, "q", d.Job.String()), nil)
	want(t, "give back", c.GiveBack(t.Context(), d), nil)

	_, err := c.Job(t.Context(), "q", d.Job.String())
	want(t, "a job that never ran", err, queue.ErrNoJob)
	n.check()
}

// A job that begins to run between the search and the deletion is not one that waits.
func TestDeleteThoseSparesWhatHasMoved(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, queue.Definition{})
	n.apply(pushOf("q", 2))
	n.during = func() { n.reserve("q", session, 1) }

	gone, err := c.DeleteThose(t.Context(), "q", queue.Selection{State: queue.IsReady})
	if held := n.state.Reserved(nil, session); gone != 1 || err != nil || held[0].Stopping {
		t.Error(gone, err, held)
	}
}
