package queue_test

import (
	"fmt"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

var (
	replacing  = command.Options{UniqueKey: "k", OnDuplicate: command.Replace}
	debouncing = command.Options{UniqueKey: "k", OnDuplicate: command.Debounce}
)

func TestDebouncedPushesRunOnceAfterTheLast(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	first := pushAs(m, "0", 1000, debouncing)
	for i := 1; i < 10; i++ {
		tickAll(m, m.Now+999)
		if r := pushAs(m, fmt.Sprint(i), 1000, debouncing); r.Job != first.Job || !r.Replaced || r.Duplicate {
			t.Fatalf("push %d: %+v", i, r)
		}
	}

	tickAll(m, m.Now+999)
	reserves(m, session)
	tickAll(m, m.Now+1)
	reserves(m, session, "9")
	if n := m.Stats("q").Counters; n.Enqueued != 1 || n.Replaced != 9 {
		t.Errorf("%+v", n)
	}
}

func TestReplacingPushesDuringARunGiveOneMore(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	pushAs(m, "first", 0, replacing)
	running := reserves(m, session, "first")
	for _, payload := range []string{"a", "b", "last"} {
		pushAs(m, payload, 0, replacing)
	}

	m.Restart()
	tickAll(m, m.Now+1000)
	reserves(m, session)
	m.Apply(queuetest.Settle(command.Ack, &running[0]))
	m.Restart()
	tickAll(m, m.Now)
	m.Apply(queuetest.Settle(command.Ack, &reserves(m, session, "last")[0]))
	tickAll(m, m.Now)
	reserves(m, session)
}

func TestADeletedSuccessorReturnsTheKey(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	first := pushAs(m, "first", 0, replacing)
	reserves(m, m.OpenSession(), "first")
	successor := pushAs(m, "next", 0, replacing)

	m.Apply(&command.Command{Op: command.Delete, Queue: "q", Job: successor.Job})
	if r := pushAs(m, "plain", 0, command.Options{UniqueKey: "k"}); !r.Duplicate || r.Job != first.Job {
		t.Errorf("%+v", r)
	}
	m.Check()
}

// The step's push is a duplicate of the successor, so its job has handed nothing over.
func TestADroppedPushOfAStepLeavesItsJobTheKey(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	pushAs(m, "first", 0, replacing)
	step := queuetest.Settle(command.KeepStep, &reserves(m, session, "first")[0])
	successor := pushAs(m, "next", 0, replacing)

	heir := command.Command{Op: command.Push, Queue: "q", Options: (&command.Options{UniqueKey: "k"}).Encode()}
	step.Step = "s"
	step.Pushes, _ = heir.Append(nil)
	m.Apply(step)

	m.Apply(&command.Command{Op: command.Delete, Queue: "q", Job: successor.Job})
	pushAs(m, "last", 0, replacing)
	reserves(m, session)
}

func TestALeapEndsNoDebounceAndNoPauseEarly(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	pushAs(m, "first", 1000, debouncing)
	beginLag(m)
	pushAs(m, "last", 1000, debouncing)
	m.OK(m.Client().PauseName(t.Context(), "q", "Wild", time.Second))
	pushAs(m, "wild", 0, command.Options{Name: "Wild", Expires: time.Minute})

	endLag(m, time.Hour)
	tickAll(m, m.Now+999)
	reserves(m, session)
	tickAll(m, m.Now+1)
	reserves(m, session, "wild", "last")
}

func TestAPushDoesNotReplaceTheJobOfASchedule(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session, keyed := m.OpenSession(), command.Options{UniqueKey: "k"}
	_, err := m.State.PushScheduled(m.Env(),
		queue.Scheduled{Schedule: "s", Queue: "q", Payload: []byte("slot"), Options: keyed.Encode()})
	m.OK(err)

	if r := pushAs(m, "pushed", 0, replacing); r.Replaced || r.Duplicate {
		t.Errorf("%+v", r)
	}
	reserves(m, session, "slot")
}

func TestUniqueForBoundsADebounceAndKeepsItsOrder(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session, o := m.OpenSession(), debouncing
	o.UniqueFor = time.Minute
	for _, payload := range []string{"a", "b", "first"} {
		pushAs(m, payload, 50_000, o)
		tickAll(m, m.Now+40_000)
	}
	running := reserves(m, session, "first")

	pushAs(m, "middle", 0, o)
	tickAll(m, m.Now+61_000)
	pushAs(m, "last", 0, o)
	reserves(m, session)
	m.Apply(queuetest.Settle(command.Ack, &running[0]))
	tickAll(m, m.Now)
	reserves(m, session, "last")
}

func TestTheLastPayloadDoesNotExpireWithAnEarlierOne(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session, o := m.OpenSession(), replacing
	o.Expires = time.Minute
	pushAs(m, "old", 0, o)
	m.Now += 61_000 // without a Tick
	pushAs(m, "renewed", 0, o)
	tickAll(m, m.Now+59_000)
	if r := pushAs(m, "last", 30_000, debouncing); !r.Replaced {
		t.Errorf("%+v", r)
	}
	tickAll(m, m.Now+30_000)
	reserves(m, session, "last")
}

func TestARetriedJobIsNotReplaced(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	first := pushAs(m, "old", 0, replacing)
	m.Apply(queuetest.Settle(command.Fail, &reserves(m, session, "old")[0]))
	m.Apply(&command.Command{Op: command.RetryFailed, Queue: "q", Job: first.Job})
	pushAs(m, "last", 0, replacing)
	reserves(m, session, "old")
}
