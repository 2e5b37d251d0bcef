package queue_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func beginLag(m *queuetest.Machine) { m.State.BeginEntry(m.Env(), command.MayLag, 1, 0) }

// endLag sets cluster time forward, as a leader does whose clock a majority confirms again.
func endLag(m *queuetest.Machine, leap time.Duration) {
	m.SetTime(leap.Milliseconds())
	m.State.Leap(m.Env(), leap.Milliseconds())
	m.State.EndEntry(command.EndsLag)
}

func TestDelayedJobsOfOnePushHaveConsecutiveIDsWhileTimeLags(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	beginLag(n.Machine)

	payloads := [][]byte{[]byte("a"), []byte("b"), []byte("c")}
	pushed, err := c.PushMany(t.Context(), "q", payloads, client.PushOptions{Delay: time.Minute})
	n.OK(err)
	for i, id := range pushed.IDs() {
		if j, err := c.Job(t.Context(), "q", id); err != nil || string(j.Payload) != string(payloads[i]) {
			t.Errorf("%s is not the id of payload %d: %v", id, i, err)
		}
	}

	endLag(n.Machine, time.Hour)
	n.Tick(n.Now + time.Minute.Milliseconds() - 1)
	if ready := n.Stats("q").Gauges.Ready; ready != 0 {
		t.Errorf("the leap has made %d jobs ready early", ready)
	}
	n.Tick(n.Now + 1)
	if ready := n.Stats("q").Gauges.Ready; ready != 3 {
		t.Errorf("%d jobs are ready after their delay", ready)
	}
}

func TestALeapDoesNotTimeOutAWaitThatBeganInItsLag(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	wait := func() string {
		d := n.Deliver(session)
		_, err := c.WaitFor(t.Context(), "q", d.ID(), "paid", time.Minute)
		n.OK(err)
		return d.Job.String()
	}
	before := wait()
	beginLag(n.Machine)
	during := wait()

	endLag(n.Machine, time.Hour)
	n.Tick(n.Now)
	n.Restart()
	n.Check()

	_, err := c.Signal(t.Context(), "q", client.Signal{Job: before, Name: "paid"})
	queuetest.Want(t, "a wait from before the lag", err, queue.ErrSignalLate)
	if got, err := c.Signal(t.Context(), "q", client.Signal{Job: during, Name: "paid"}); err != nil || !got.Woken {
		t.Errorf("a wait from the lag: %+v, %v", got, err)
	}
}
