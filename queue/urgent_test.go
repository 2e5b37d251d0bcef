package queue_test

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestAJobIsOvertakenWhileANewerUrgentOneWaits(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	session := m.OpenSession()
	push := func(priority, delay uint64) {
		options := command.Options{Priority: command.Some(priority)}
		m.Apply(&command.Command{Op: command.Push, Queue: "q", Options: options.Encode(), Delay: delay})
	}
	push(5, 0)
	reserved := m.Reserve("q", session, 1)[0]
	expect := func(want bool, when string) {
		t.Helper()
		if m.State.Table().IsOvertaken(&reserved) != want {
			t.Errorf("%s, it is overtaken: %t", when, !want)
		}
	}

	push(5, 0)
	push(4, 0)
	push(9, 1000)
	expect(false, "beside equal, lower and delayed jobs")

	push(6, 0)
	push(6, 0)
	m.Reserve("q", session, 1)
	expect(true, "while one of two urgent jobs waits")
	m.Reserve("q", session, 1)
	expect(false, "when both are reserved")

	m.Tick(m.Now + 1000)
	expect(true, "when the delayed one is due")
}
