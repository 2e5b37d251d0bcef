package queue_test

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

var fillTray = &command.Command{Op: command.AcceptAhead, Key: "q", Count: 256, Worker: "pod"}

func TestTraysLeaveRoomForOtherRemoteJobs(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	for range queue.MaxRemoteJobs {
		m.Push("q", "")
	}

	var counts []uint64
	for range 100 {
		counts = append(counts, m.Apply(fillTray).Count)
	}
	if held := m.State.Remote().Len(); counts[0] != 256 || counts[39] == 0 || held > queue.MaxRemoteJobs/2 {
		t.Errorf("%d jobs are held, from %v", held, counts)
	}

	m.Restart()
	if d := m.State.Remote().All()[0]; !d.IsAhead {
		t.Errorf("after a restart: %+v", d)
	}
}

func TestATrayTakesFewLargerJobsAndNoLargeOne(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	for _, size := range []int{0, 0, 0, 1, 0} {
		m.Push("q", strings.Repeat("x", queue.LargePayload+size))
	}

	for _, want := range []uint64{2, 1, 0} {
		if got := m.Apply(fillTray).Count; got != want {
			t.Errorf("it has taken %d jobs, want %d", got, want)
		}
	}
}
