package client_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/queue/queuetest"
)

func namesOf(all ...queue.Delivery) (names []queuejson.DeliveryName) {
	for _, d := range all {
		names = append(names, queuejson.DeliveryName{Queue: d.Queue, ID: d.ID()})
	}
	return names
}

func TestARefillSettlesOnlyWhatRemoteWorkersHold(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Second})
	for range 5 {
		m.Push("q", "")
	}
	local := m.Reserve("q", m.OpenSession(), 1)[0]

	remote := m.Client().Remote
	refill := func(asked client.Refill) []queue.Delivery {
		t.Helper()
		asked.Next = client.Next{Terms: client.Terms{Worker: "pod"}, Queues: []string{"none", "q"}}
		accepted, err := remote.Refill(t.Context(), asked)
		m.OK(err)
		return accepted
	}
	expect := func(acked, reserved uint64) {
		t.Helper()
		if s := m.Stats("q"); s.Counters.Acked != acked || s.Gauges.Reserved != reserved {
			t.Fatalf("want %d acked and %d reserved: %+v", acked, reserved, s)
		}
	}

	tray := refill(client.Refill{Count: 3})
	settles := client.Refill{Acks: namesOf(tray[0], local), Unstarted: namesOf(tray[2], local), Count: 1}
	again := refill(settles)
	if expect(1, 3); again[0].Job != tray[2].Job || again[0].Attempts != 1 {
		t.Errorf("in place of the job that has gone back: %+v", again)
	}

	settles.Count = 0
	refill(settles)
	expect(1, 3)

	m.Tick(m.Now + time.Minute.Milliseconds())
	refill(client.Refill{Acks: namesOf(tray[1], local)})
	expect(2, 0)
}

func TestARefillGetsNoJobBelowItsLevel(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	m.Push("q", "")
	c := m.Client()
	c.Replica.Features = func() *command.Features { return command.At(6) }

	accepted, err := c.Remote.Refill(t.Context(), client.Refill{Next: client.Next{Queues: []string{"q"}}, Count: 1})
	if len(accepted) > 0 || err != nil {
		t.Error(accepted, err)
	}
}
