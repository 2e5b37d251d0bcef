package queue_test

import (
	"bytes"
	"strconv"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// stepWith returns a KeepStep for a delivery.
func stepWith(m *queuetest.Machine, d *queue.Delivery, name string, pushes ...command.Command) *command.Command {
	m.T.Helper()
	c := queuetest.Settle(command.KeepStep, d)
	c.Step, c.Payload = name, []byte("1")
	for _, push := range pushes {
		var err error
		c.Pushes, err = push.Append(c.Pushes)
		m.OK(err)
	}
	return c
}

// contents returns all that the machine has stored, and its counter.
func contents(m *queuetest.Machine) string {
	m.T.Helper()
	m.Commit()
	m.Close()
	defer m.Load()
	defer m.Open()
	return string(dump(m.T, m.Path)) + strconv.FormatUint(m.Counter, 10)
}

func TestARefusedStepChangesNoByte(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{})
	n.Define(&queue.Definitions{AutoCreate: true, Queues: map[string]queue.Definition{
		"q": {}, "small": {MaxMessages: 2, MaxPayloadBytes: 1, MaxIdempotencyKeys: 1},
	}})
	d := n.Deliver(session)
	before := contents(n.Machine)

	keyed := func(op command.Op, o command.Options) command.Command {
		return command.Command{Op: op, Queue: "small", Options: o.Encode()}
	}
	good := []command.Command{
		{Op: command.Push, Queue: "new"}, keyed(command.Push, command.Options{UniqueKey: "u", IdempotencyKey: "i"}),
	}
	large := command.Command{Op: command.Push, Queue: "small", Payload: []byte("xx")}
	for name, c := range map[string]struct {
		last command.Command
		want command.Code
	}{
		"a full queue":     {command.Command{Op: command.PushMany, Queue: "small", Items: []byte{0, 0}}, command.Full},
		"too many keys":    {keyed(command.Push, command.Options{IdempotencyKey: "j"}), command.Full},
		"a large payload":  {large, command.TooLarge},
		"an invalid name":  {command.Command{Op: command.Push, Queue: "a b"}, command.UnknownQueue},
		"a push of no job": {command.Command{Op: command.PushMany, Queue: "q"}, command.Failure},
	} {
		index, answer, refused := n.Apply(stepWith(n.Machine, d, "s", good[0], good[1], c.last)).RefusedPush()
		if !refused || index != 2 || answer.Code != c.want {
			t.Errorf("%s: push %d is answered with %+v", name, index, answer)
		}
		if contents(n.Machine) != before {
			t.Fatalf("%s: the refused step has changed something", name)
		}
	}
}

func TestAStepCreatesNoQueueBeyondTheLimit(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{})
	d := n.Deliver(session)
	defs := &queue.Definitions{AutoCreate: true, Queues: map[string]queue.Definition{"q": {}}}
	for i := range queue.MaxQueues - 2 {
		defs.Queues[strconv.Itoa(i)] = queue.Definition{}
	}
	n.Define(defs)
	to := func(name string) command.Command { return command.Command{Op: command.Push, Queue: name} }

	index, answer, _ := n.Apply(stepWith(n.Machine, d, "s", to("last"), to("q"), to("beyond"))).RefusedPush()
	if _, made := n.State.Table().Number("last"); made || index != 2 || queue.Refusal(answer) == nil {
		t.Errorf("push %d is answered with %+v; the first has made its queue: %v", index, answer, made)
	}
	if r := n.Apply(stepWith(n.Machine, d, "s", to("last"), to("q"), to("last"))); r.Code != command.Accepted {
		t.Errorf("two pushes to the last queue that fits: %+v", r)
	}
}

// A full queue refuses no result, so the steps of a job may have more bytes than its queue allows. At level 3 a retry
// needs room for them.
func TestARetryFromTheStartNeedsNoRoomForTheStepsThatItDrops(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{MaxBytes: 100})
	n.Level = 3
	d := n.Deliver(session)
	step := stepWith(n.Machine, d, "s")
	step.Payload = make([]byte, 100)
	n.Apply(step)
	n.Apply(queuetest.Settle(command.Fail, d))

	_, err := c.RetryFailed(t.Context(), "q", d.Job.String())
	queuetest.Want(t, "with its steps", err, queue.ErrFull)
	_, err = c.Restart(t.Context(), "q", d.Job.String())
	queuetest.Want(t, "from the start", err, nil)
}

// heavyJobs is how many jobs with the most bytes of steps one entry moves. withHeavySteps makes more.
const heavyJobs = queue.EntryBudget / queue.MaxStepBytes

// withHeavySteps returns running jobs whose steps are more than one entry moves.
func withHeavySteps(n *queuetest.Node, session uint64) (all []*queue.Delivery) {
	for range heavyJobs + 2 {
		d := n.Deliver(session)
		step := stepWith(n.Machine, d, "s")
		step.Payload = bytes.Repeat([]byte("1"), queue.MaxStepBytes-100)
		n.Apply(step)
		all = append(all, d)
	}
	return all
}

func TestStepsCountAgainstTheWorkOfAnEntry(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{})
	all := withHeavySteps(n, session)
	twice := func(what string, c *command.Command) {
		t.Helper()
		if first, second := n.Apply(c).Count, n.Apply(c).Count; first != heavyJobs || second != 2 {
			t.Fatalf("%s moves %d jobs, and then %d", what, first, second)
		}
	}
	failAll := func() {
		for _, d := range n.State.Reserved(nil, session) {
			n.Apply(queuetest.Settle(command.Fail, &d))
		}
	}

	for _, d := range all {
		sleep := queuetest.Settle(command.Sleep, d)
		sleep.Step, sleep.Delay = "nap", 1
		n.Apply(sleep)
	}
	n.Now++
	twice("the end of sleeps", &command.Command{Op: command.Tick})
	twice("a reservation", &command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: 99})
	failAll()
	twice("a retry", &command.Command{Op: command.RetryAll, Queue: "q"})
	twice("a clear", &command.Command{Op: command.Clear, Queue: "q"})

	withHeavySteps(n, session)
	failAll()
	twice("a purge", &command.Command{Op: command.PurgeFailed, Queue: "q"})

	withHeavySteps(n, session)
	failAll()
	n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": {RetainFailed: time.Millisecond}}})
	n.Now++
	twice("a trim", &command.Command{Op: command.Tick})
	n.Check()
}

func TestAnEntryOfAcksLeavesToATickTheStepsThatItCannotAfford(t *testing.T) {
	t.Parallel()
	for _, kept := range []uint64{0, 1} {
		_, n, session := queuetest.NewClient(t, queue.Definition{MaxCompleted: kept})
		all := withHeavySteps(n, session)
		entry := n.Env()
		for _, d := range all {
			_, err := n.State.Apply(entry, queuetest.Settle(command.Ack, d))
			n.OK(err)
		}

		if st := n.Stats("q"); st.Gauges.Completed != 2 || st.Gauges.Bytes != 0 || n.State.NextDue() > n.Now {
			t.Errorf("max_completed %d: %+v; a Tick is due at %d", kept, st.Gauges, n.State.NextDue())
		}
		n.Restart()
		n.Tick(n.Now)
		if completed := n.Stats("q").Gauges.Completed; completed != kept {
			t.Errorf("%d completed jobs are left, want %d", completed, kept)
		}
		n.Check()
	}
}

func TestAnEntryLeavesToATickTheDeletedJobsThatAreGivenBack(t *testing.T) {
	t.Parallel()
	for level, left := range map[uint64]uint64{3: 0, 4: 2} {
		_, n, session := queuetest.NewClient(t, queue.Definition{})
		n.Level = level
		all := withHeavySteps(n, session)
		entry := n.Env()
		for _, d := range all {
			n.Apply(&command.Command{Op: command.Delete, Queue: "q", Job: d.Job})
			_, err := n.State.Apply(entry, d.Release(command.Unstarted, ""))
			n.OK(err)
		}

		if st := n.Stats("q"); st.Gauges != (queue.Gauges{Completed: left}) || st.Counters.Deleted != heavyJobs+2 {
			t.Errorf("level %d: %+v", level, st)
		}
		n.Tick(n.Now)
		if gauges := n.Stats("q").Gauges; gauges != (queue.Gauges{}) {
			t.Errorf("level %d, after a Tick: %+v", level, gauges)
		}
		n.Check()
	}
}

func TestAnEntryOfAcksLeavesToATickTheTrailsThatItCannotAfford(t *testing.T) {
	t.Parallel()
	for level, left := range map[uint64]uint64{3: 0, 4: 1} {
		_, n, session := queuetest.NewClient(t, queue.Definition{})
		n.Level = level
		d := n.Deliver(session)
		n.Apply(queuetest.Settle(command.Fail, d))
		n.Apply(&command.Command{Op: command.RetryFailed, Queue: "q", Job: d.Job})
		retried := n.Reserve("q", session, 1)[0]

		n.Budget = 0
		n.Apply(queuetest.Settle(command.Ack, &retried))
		if gauges := n.Stats("q").Gauges; gauges != (queue.Gauges{Completed: left, Trails: left}) {
			t.Errorf("level %d: %+v", level, gauges)
		}
		n.Tick(n.Now)
		if gauges := n.Stats("q").Gauges; gauges != (queue.Gauges{}) {
			t.Errorf("level %d, after a Tick: %+v", level, gauges)
		}
	}
}

func TestAJobKeepsExactlyWhatItsLimitsSay(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{})
	keep := func(d *queue.Delivery, name string, size int, want command.Code) {
		t.Helper()
		step := stepWith(n.Machine, d, name)
		step.Payload = make([]byte, size)
		if got := n.Apply(step).Code; got != want {
			t.Fatalf("step %s with %d bytes: code %d, want %d", name, size, got, want)
		}
	}

	large := n.Deliver(session)
	keep(large, "s", 1<<20, command.TooLarge) // its name counts too
	keep(large, "s", 1<<20-1, command.Accepted)
	keep(large, "t", 0, command.TooLarge)

	long := n.Deliver(session)
	for i := range 1000 {
		keep(long, strconv.Itoa(i), 1, command.Accepted)
	}
	keep(long, "s", 1, command.TooLarge)
}

// Otherwise a thousand such jobs that wake at once would share one commit, which writes a GiB.
func TestTheEndOfASleepCountsTheLargeStepsThatAreWrittenWithIt(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{})
	sleep := queuetest.Settle(command.Sleep, withHeavySteps(n, session)[0])
	sleep.Step, sleep.Delay = "nap", 1
	n.Apply(sleep)
	n.Commit()

	n.Tick(n.Now + 1)
	if written := n.Store.Written(); written < queue.MaxStepBytes {
		t.Errorf("only %d bytes count towards the next commit", written)
	}
}
