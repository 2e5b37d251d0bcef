package queue_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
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
			m := queuetest.MachineOf(t, queue.Definition{})
			m.Define(&queue.Definitions{AutoCreate: true, Default: queue.Definition{MaxCompleted: 1000}})
			m.Apply(pushOf("a", 200))
			for _, d := range m.Reserve("a", m.OpenSession(), 200) {
				m.Apply(queuetest.Settle(command.Ack, &d))
			}
			last := m.Push("a", "x")
			m.Commit()

			m.Apply(&command.Command{Op: command.Delete, Queue: "a", Job: last})
			if between {
				m.Commit()
			}
			if r := m.Apply(&command.Command{Op: command.RemoveQueue, Queue: "a"}); r.Code != command.Accepted {
				t.Fatal(r)
			}
			m.Commit()
			m.Close()
			m.OK(storage.VerifyFile(m.Path))
		})
	}
}

func TestNeedlessTouchWritesNothing(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Hour})
	m.Push("q", strings.Repeat("x", 8<<20))
	c := queuetest.Settle(command.Touch, &m.Reserve("q", m.OpenSession(), 1)[0])
	m.Commit()
	c.Delay = 1000
	m.Apply(c)
	if n := m.State.Unwritten(); n > 0 {
		t.Fatalf("a touch that changes nothing writes %d MiB", n>>20)
	}
}

func TestClearEndsWhileOthersPushDelayed(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	n.Push("q", "ready from the start")
	more := pushOf("q", 1000)
	more.Delay = 60_000
	n.Apply(more)

	n.During = func() {
		if n.Apply(more); len(n.Proposed) > 20 {
			t.Fatal("it does not end")
		}
	}
	if _, err := c.Clear(t.Context(), "q"); err != nil || n.Stats("q").Gauges.Ready != 0 {
		t.Errorf("%+v, %v", n.Stats("q"), err)
	}
}

func TestStoppedBeforeItStarted(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{MaxCompleted: 10})
	d := n.Deliver(session)
	queuetest.Want(t, "delete", queuetest.DeleteJob(t, c, "q", d.Job.String()), nil)
	queuetest.Want(t, "give back", c.GiveBack(t.Context(), d), nil)

	_, err := c.Job(t.Context(), "q", d.Job.String())
	queuetest.Want(t, "a job that never ran", err, queue.ErrNoJob)
	n.Check()
}

// A job that begins to run between the search and the deletion is not one that waits.
func TestDeleteThoseSparesWhatHasMoved(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	n.Apply(pushOf("q", 2))
	n.During = func() { n.Reserve("q", session, 1) }

	gone, err := c.DeleteThose(t.Context(), "q", search.Selection{State: queue.IsReady})
	if held := n.State.Reserved(nil, session); gone != 1 || err != nil || held[0].Stopping {
		t.Error(gone, err, held)
	}
}
