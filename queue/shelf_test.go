package queue_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

func TestALargePayloadSurvivesEachEndOfItsLease(t *testing.T) {
	t.Parallel()
	payload := strings.Repeat("x", queue.LargePayload) + "needle"
	for name, end := range map[string]func(m *queuetest.Machine, d *queue.Delivery, session uint64){
		"release":  func(m *queuetest.Machine, d *queue.Delivery, _ uint64) { m.Apply(d.Release(command.Asked, "")) },
		"fail":     func(m *queuetest.Machine, d *queue.Delivery, _ uint64) { m.Apply(queuetest.Settle(command.Fail, d)) },
		"time-out": func(m *queuetest.Machine, _ *queue.Delivery, _ uint64) { m.Tick(m.Now + time.Hour.Milliseconds()) },
		"session":  func(m *queuetest.Machine, _ *queue.Delivery, session uint64) { m.EndSession(session) },
	} {
		m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
		id, session := m.Push("q", payload), m.OpenSession()
		m.Commit()
		d := &m.Reserve("q", session, 1)[0]
		touch := func() {
			m.Now++
			m.Apply(queuetest.Settle(command.Touch, d))
		}

		for i, step := range []func(){m.Check, m.Commit, touch, m.Restart, touch} {
			step()
			if got, err := m.State.PayloadOf(m.Tx(), d); got != payload || d.Payload != nil {
				t.Fatalf("%s, step %d: %d bytes: %v", name, i, len(got), err)
			}
		}
		which := search.Selection{State: queue.IsReserved, Filter: queue.Filter{Text: "needle"}}
		listed, _, err := m.Client().List(t.Context(), "q", which, queue.Position{}, 10)
		if len(listed) != 1 || string(listed[0].Payload) != payload {
			t.Fatalf("%s: %d are listed: %v", name, len(listed), err)
		}
		if inMemory := m.State.ReservedJobs(func(j *queue.Job) bool { return j.Payload != nil }); len(inMemory) > 0 {
			t.Errorf("%s: the payload is in memory", name)
		}

		end(m, d, session)
		m.Restart()
		m.Check()
		if j, _, err := m.State.Follow(m.Tx(), "q", id, m.Now); err != nil || string(j.Payload) != payload {
			t.Errorf("%s: the payload is lost: %v", name, err)
		}
		if _, err := m.State.PayloadOf(m.Tx(), d); !errors.Is(err, queue.ErrNotHeld) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAnEntryReservesOneBudgetOfPayloads(t *testing.T) {
	t.Parallel()
	for level, want := range map[uint64]int{4: 3, 5: 2} {
		m := queuetest.MachineOf(t, queue.Definition{})
		m.Level = level
		session, entry := m.OpenSession(), m.Env()
		entry.Budget = 0 // as after a Tick with much to do
		for range 3 {
			m.Push("q", strings.Repeat("x", queue.EntryBudget/2))
			_, err := m.State.Apply(entry, &command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: 1})
			m.OK(err)
		}
		if got := len(m.State.Reserved(nil, session)); got != want {
			t.Errorf("level %d reserves %d jobs", level, got)
		}
	}
}
