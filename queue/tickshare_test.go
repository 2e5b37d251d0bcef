package queue_test

import (
	"fmt"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// backlogs makes a queue for each number, with so many jobs that are due in a millisecond.
func backlogs(t *testing.T, jobs ...int) *queuetest.Machine {
	t.Helper()
	m := queuetest.MachineOf(t, queue.Definition{})
	m.Define(&queue.Definitions{AutoCreate: true})
	for i, n := range jobs {
		for range n {
			m.Apply(&command.Command{Op: command.Push, Queue: fmt.Sprint(i), Payload: []byte("job"), Delay: 1})
		}
	}
	return m
}

func TestABacklogDelaysNoOtherQueue(t *testing.T) {
	t.Parallel()
	for level, want := range map[uint64]uint64{1: 0, 2: 20} {
		m := backlogs(t, command.MaxRecords+1, 20)
		m.Level = level
		if moved := m.Tick(m.Now + 1); moved != command.MaxRecords {
			t.Errorf("level %d: a Tick moved %d jobs", level, moved)
		}
		if got := m.Stats("1").Gauges.Ready; got != want {
			t.Errorf("level %d: %d jobs behind a backlog are ready, want %d", level, got, want)
		}
		m.Check()
	}
}

// The first job spends the bytes of each entry, so only one queue gets a turn.
func TestNoQueueIsAlwaysLast(t *testing.T) {
	t.Parallel()
	const ticks = 40
	m := backlogs(t, ticks, ticks, ticks, ticks)
	m.Budget = 1
	for range ticks {
		m.Tick(m.Now + 20)
	}
	for i := range 4 {
		if m.Stats(fmt.Sprint(i)).Gauges.Ready == 0 {
			t.Errorf("queue %d had no turn in %d Ticks", i, ticks)
		}
	}
}

// One replica remembers a due time of a job that is gone, and a restarted one does not.
func TestSharesFollowFromTheState(t *testing.T) {
	t.Parallel()
	var ready [2]uint64
	for i := range ready {
		m := backlogs(t, command.MaxRecords, 1, command.MaxRecords)
		m.Apply(&command.Command{Op: command.Clear, Queue: "1"})
		if i == 1 {
			m.Restart()
		}
		m.Tick(m.Now + 1)
		ready[i] = m.Stats("0").Gauges.Ready
	}
	if ready[0] != ready[1] {
		t.Errorf("one replica has promoted %d jobs of a queue, the restarted one %d", ready[0], ready[1])
	}
}
