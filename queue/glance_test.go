package queue_test

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

func TestAGlanceShowsWhatSeenDoes(t *testing.T) {
	t.Parallel()
	m := machineOf(t, queue.Definition{VisibilityTimeout: time.Hour})
	m.define(&queue.Definitions{AutoCreate: true, Default: queue.Definition{VisibilityTimeout: time.Hour}})
	session := m.openSession()
	push := func(name string) {
		m.tick(m.now + 1000)
		m.push(name, "x")
	}
	ack := func(name string) { m.apply(settle(command.Ack, &m.reserve(name, session, 1)[0])) }

	var g queue.Glance
	for i, change := range []func(){
		func() { push("b"); push("b") },
		func() { push("a") },
		func() { ack("b"); push("b") }, // the same gauges, and another oldest job
		func() { m.apply(&command.Command{Op: command.Push, Queue: "c", Payload: []byte("x"), Delay: 500}) },
		func() { m.tick(m.now + 1000) }, // the same counters
		func() { m.apply(&command.Command{Op: command.Pause, Queue: "b"}) },
		func() { ack("a") },
		func() { m.apply(&command.Command{Op: command.RemoveQueue, Queue: "a"}); push("d") },
		m.restart,
	} {
		change()
		var got []queue.Stats
		m.ok(m.client().Glance(&g, func(s *queue.Stats) { got = append(got, *s) }))
		if want, err := m.client().Seen(""); err != nil || !slices.Equal(got, want) {
			t.Fatalf("after change %d: %v\n%+v, want\n%+v", i, err, got, want)
		}
	}
}
