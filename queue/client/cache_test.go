package client_test

import (
	"reflect"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func TestAPollShowsWhatSeenDoes(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Hour})
	m.Define(&queue.Definitions{AutoCreate: true, Default: queue.Definition{VisibilityTimeout: time.Hour}})
	session := m.OpenSession()
	push := func(name string) {
		m.Tick(m.Now + 1000)
		m.Push(name, "x")
	}
	ack := func(name string) { m.Apply(queuetest.Settle(command.Ack, &m.Reserve(name, session, 1)[0])) }

	var g client.StatsCache
	for i, change := range []func(){
		func() { push("b"); push("b") },
		func() { push("a") },
		func() { ack("b"); push("b") }, // the same gauges, and another oldest job
		func() { m.Apply(&command.Command{Op: command.Push, Queue: "c", Payload: []byte("x"), Delay: 500}) },
		func() { m.Tick(m.Now + 1000) }, // the same counters
		func() { m.Apply(&command.Command{Op: command.Pause, Queue: "b"}) },
		func() { ack("a") },
		func() { m.Apply(&command.Command{Op: command.RemoveQueue, Queue: "a"}); push("d") },
		m.Restart,
	} {
		change()
		var got []queue.Stats
		m.OK(m.Client().Poll(&g, func(s *queue.Stats) { got = append(got, *s) }))
		if want, err := m.Client().Seen(""); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("after change %d: %v\n%+v, want\n%+v", i, err, got, want)
		}
	}
}
