package queue_test

import (
	"slices"
	"testing"

	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestTheLeastRecentlyServedQueueWaitsFirst(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	m.Define(&queue.Definitions{AutoCreate: true})
	session := m.OpenSession()
	expect := func(want ...string) {
		t.Helper()
		if got := slices.Collect(m.State.Table().Waiting("t-")); !slices.Equal(got, want) {
			t.Fatalf("%q wait, want %q", got, want)
		}
	}

	for _, name := range []string{"t-flood", "t-flood", "t-flood", "t-b", "other"} {
		m.Push(name, "job")
	}
	expect("t-flood", "t-b")
	m.Reserve("t-flood", session, 1)
	expect("t-b", "t-flood")
	m.Reserve("t-b", session, 1)
	expect("t-flood")

	m.Push("t-b", "job")
	m.Push("t-new", "job")
	expect("t-new", "t-flood", "t-b")
	m.Restart()
	expect("t-flood", "t-b", "t-new")
}
