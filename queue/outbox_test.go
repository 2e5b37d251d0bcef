package queue_test

import (
	"errors"
	"fmt"
	"math"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func rowPush(outbox, key string, round uint64) *command.Command {
	return &command.Command{Op: command.Push, Queue: "q", Outbox: outbox, Key: key, Number: round}
}

func sweepOf(outbox string) *command.Command {
	return &command.Command{Op: command.SweepOutbox, Outbox: outbox, Worker: "w"}
}

// answers applies a command, which must get that code.
func answers(m *queuetest.Machine, want command.Code, c *command.Command) command.Result {
	m.T.Helper()
	r := m.Apply(c)
	if r.Code != want {
		m.T.Fatalf("%+v is answered %+v, want code %d", c, r, want)
	}
	return r
}

func TestTheLimitOfOutboxes(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	for i := range queue.MaxOutboxes {
		answers(m, command.Accepted, sweepOf(fmt.Sprint(i)))
	}
	m.Restart()

	for _, c := range []*command.Command{sweepOf("new"), rowPush("new", "a", 0)} {
		if r := answers(m, command.Full, c); r.OutboxLimit() != queue.MaxOutboxes {
			t.Errorf("%+v", r)
		}
	}
	if jobs := m.Stats("q").Counters.Enqueued; jobs > 0 {
		t.Errorf("a refused row has made %d jobs", jobs)
	}
	answers(m, command.Accepted, sweepOf("0"))
	answers(m, command.Accepted, rowPush("0", "b", 0))

	answers(m, command.Accepted, &command.Command{Op: command.RemoveOutbox, Outbox: "1"})
	answers(m, command.Accepted, rowPush("new", "a", 0))
	answers(m, command.Full, sweepOf("1"))
	m.Check()
}

func TestTheLimitOfReceipts(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	m.ClaimReceipts("full", queue.MaxReceipts-1)
	last := answers(m, command.Accepted, rowPush("full", "a", 0))

	if r := answers(m, command.Full, rowPush("full", "b", 0)); r.OutboxLimit() != queue.MaxReceipts {
		t.Errorf("%+v", r)
	}
	if again := m.Apply(rowPush("full", "a", 0)); again != last {
		t.Errorf("at the limit, a repeated push is answered %+v, want %+v", again, last)
	}
	answers(m, command.Accepted, rowPush("other", "c", 0))
	answers(m, command.Accepted, sweepOf("full"))

	answers(m, command.Accepted, &command.Command{Op: command.ForgetReceipts, Outbox: "full", To: math.MaxUint64})
	answers(m, command.Accepted, rowPush("full", "b", 1))
	if jobs := m.Stats("q").Counters.Enqueued; jobs != 3 {
		t.Errorf("three rows have made %d jobs", jobs)
	}
}

func TestCheckCountsReceipts(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	answers(m, command.Accepted, rowPush("o", "a", 0))
	m.Check()

	m.ClaimReceipts("o", 2)
	if err := m.State.Check(m.Tx()); !errors.Is(err, queue.ErrInconsistent) {
		t.Error(err)
	}
}

func TestWhatAnOutboxRefusesOrRepeatsChangesNoByte(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	answers(m, command.Accepted, rowPush("o", "a", 0))
	answers(m, command.Accepted, sweepOf("o"))
	before := contents(m)

	answers(m, command.Accepted, rowPush("new", "a", 9))
	answers(m, command.Accepted, &command.Command{Op: command.ForgetReceipts, Outbox: "new", To: math.MaxUint64})
	answers(m, command.Unmet, rowPush("new", "b", 1))
	answers(m, command.Unmet, &command.Command{Op: command.SweepOutbox, Outbox: "o", Worker: "another"})
	answers(m, command.UnknownQueue, &command.Command{Op: command.Push, Queue: "none", Outbox: "new", Key: "b"})
	for _, op := range []command.Op{command.SweepOutbox, command.ForgetReceipts, command.RemoveOutbox} {
		answers(m, command.Failure, &command.Command{Op: op})
	}
	if contents(m) != before {
		t.Error("the data file has changed")
	}
}
