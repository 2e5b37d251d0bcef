package queue_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestAnOfferBeyondTheLimitOfRemoteJobsGoesBack(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	session := m.OpenSession()
	take := func() command.Code {
		m.Apply(&command.Command{Op: command.Reserve, Queue: "q", Session: session, Worker: "offer/q", Count: 1})
		return m.Apply(queuetest.Settle(command.Accept, &m.State.Reserved(nil, session)[0])).Code
	}

	for i := range queue.MaxRemoteJobs {
		m.Push("q", "")
		if code := take(); code != command.Accepted {
			t.Fatalf("job %d: code %d", i, code)
		}
	}
	m.Restart()
	last := m.Push("q", "")
	if code := take(); code != command.Full || m.Stats("q").Gauges.Ready != 1 {
		t.Fatalf("beyond the limit: code %d, %+v", code, m.Stats("q").Gauges)
	}

	m.Apply(queuetest.Settle(command.Ack, &m.State.Remote().All()[0]))
	code := take()
	if d, _ := m.State.Delivery("q", last); code != command.Accepted || d.Attempts != 1 {
		t.Errorf("with room again: code %d, %+v", code, d)
	}
}
