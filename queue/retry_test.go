package queue_test

import (
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// withEndedJob returns a queue with max_bytes 100, in which a job of one byte waits, and another job has ended.
func withEndedJob(t *testing.T, how command.Op, payload, result int) (*queuetest.Machine, command.JobID) {
	m := queuetest.MachineOf(t, queue.Definition{MaxCompleted: 1})
	m.Push("q", strings.Repeat("x", payload))
	d := &m.Reserve("q", m.OpenSession(), 1)[0]
	step := stepWith(m, d, "s")
	step.Payload = make([]byte, result)
	m.Apply(step)
	m.Apply(queuetest.Settle(how, d))

	m.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": {MaxCompleted: 1, MaxBytes: 100}}})
	m.Push("q", "x")
	return m, d.Job
}

func TestAFailedJobNeedsOnlyAQueueThatIsNotFullYet(t *testing.T) {
	t.Parallel()
	for name, size := range map[string]struct{ payload, result int }{
		"large steps": {1, 300}, "a payload over a lowered limit": {300, 1}, "a payload that needs all room": {100, 1},
	} {
		for _, op := range []command.Op{command.RetryFailed, command.RetryMany, command.RetryAll, command.Correct} {
			m, id := withEndedJob(t, command.Fail, size.payload, size.result)
			retry := &command.Command{Op: op, Queue: "q"}
			switch op {
			case command.RetryFailed:
				retry.Job = id
			case command.RetryMany:
				retry.Items = tagged.Item(nil, id.String())
			case command.Correct:
				retry.Job, retry.Payload = id, make([]byte, size.payload+1)
			}

			filler := m.Push("q", strings.Repeat("x", 99))
			if r := m.Apply(retry); r.Code != command.Full {
				t.Errorf("%s, command %v, in a full queue: %+v", name, op, r)
			}
			m.Apply(&command.Command{Op: command.Delete, Queue: "q", Job: filler})
			if r := m.Apply(retry); r.Code != command.Accepted || m.Stats("q").Gauges.Failed != 0 {
				t.Errorf("%s, command %v: %+v", name, op, r)
			}
			m.Check()
		}
	}
}

func TestACorrectionNeedsRoomForWhatItAdds(t *testing.T) {
	t.Parallel()
	for size, want := range map[int]command.Code{109: command.Accepted, 110: command.Full} {
		m, id := withEndedJob(t, command.Fail, 10, 300)
		r := m.Apply(&command.Command{Op: command.Correct, Queue: "q", Job: id, Payload: make([]byte, size)})
		if r.Code != want {
			t.Errorf("%d bytes: %+v", size, r)
		}
	}
}

func TestACompletedJobWaitsForRoomOnlyIfItCanEverFit(t *testing.T) {
	t.Parallel()
	for size, want := range map[int]command.Code{99: command.Accepted, 100: command.Full, 101: command.Accepted} {
		m, id := withEndedJob(t, command.Ack, size, 300)
		if r := m.Apply(&command.Command{Op: command.Rerun, Queue: "q", Job: id}); r.Code != want {
			t.Errorf("%d bytes: %+v", size, r)
		}
	}
}
