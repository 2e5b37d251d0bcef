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

func TestOnlyLaravelHearsOfALastCrashInItsOwnQueue(t *testing.T) {
	t.Parallel()
	const own = `{"user":{"displayName":"Ada"},"maxTries":3}`
	for payload, letters := range map[string]uint64{jobOfLaravel: 1, own: 0} {
		m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute, MaxCrashes: 1})
		session := m.OpenSession()
		crash := func() {
			m.Apply(&command.Command{Op: command.Reserve, Queue: "q", Session: session, Worker: "offer/q", Count: 1})
			accept := queuetest.Settle(command.Accept, &m.State.Reserved(nil, session)[0])
			accept.Worker = supervised
			m.Apply(accept)
			release := queuetest.Settle(command.Release, &m.State.Remote().All()[0])
			release.Cause = command.Crashed
			m.Apply(release)
		}

		m.Push("q", payload)
		crash()
		if g := m.Stats("q").Gauges; g.Failed != 1 || g.Ready != letters {
			t.Fatalf("%s: %+v", payload, g)
		}
		if letters > 0 {
			crash()
			if g := m.Stats("q").Gauges; g.Ready != 0 {
				t.Errorf("a dead letter has got one: %+v", g)
			}
		}
	}
}
