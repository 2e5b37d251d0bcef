package queue_test

import (
	"strings"
	"testing"
	"time"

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

func TestARetryRenewsOnlyAFailureAfterWhichNoStepHasFinished(t *testing.T) {
	t.Parallel()
	tryOf := func(step string, d *queue.Delivery) string {
		return step + ": try 1 of job " + d.Job.String() + " failed"
	}
	suspend := func(op command.Op, name func(*queue.Delivery) string) func(nursery, *queue.Delivery) *queue.Delivery {
		return func(n nursery, d *queue.Delivery) *queue.Delivery {
			c := queuetest.Settle(op, d)
			c.Step = name(d)
			n.must(c)
			n.pass(time.Second)
			return n.next(d.Queue)
		}
	}
	keep := func(name func(*queue.Delivery) string) func(nursery, *queue.Delivery) *queue.Delivery {
		return func(n nursery, d *queue.Delivery) *queue.Delivery {
			n.must(stepWith(n.Machine, d, name(d)))
			return d
		}
	}
	invoice := func(*queue.Delivery) string { return "invoice" }

	for name, c := range map[string]struct {
		then  func(nursery, *queue.Delivery) *queue.Delivery
		stays bool
	}{
		"a step":             {keep(invoice), true},
		"a sleep":            {suspend(command.Sleep, invoice), true},
		"a wait":             {suspend(command.WaitFor, invoice), true},
		"another failed try": {keep(func(d *queue.Delivery) string { return tryOf("invoice", d) }), false},
		"a back-off": {suspend(command.Sleep, func(d *queue.Delivery) string {
			return "invoice: back-off 1 of job " + d.Job.String()
		}), false},
		"other children": {func(n nursery, d *queue.Delivery) *queue.Delivery {
			c := n.children(d, jobsIn("invoices", 1)...)
			c.Step = "invoice"
			n.must(c)
			return d
		}, true},
		"a signal without a wait": {func(n nursery, d *queue.Delivery) *queue.Delivery {
			n.must(&command.Command{Op: command.Signal, Queue: d.Queue, Job: d.Job, Step: "s", Payload: []byte("1")})
			return d
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			hasTry := func(n nursery, d *queue.Delivery) bool {
				step, err := n.State.KeptStep(n.Tx(), stepWith(n.Machine, d, tryOf("card", d)))
				n.OK(err)
				return step != nil
			}
			n := newNursery(t)
			d := n.parent(command.Options{})
			n.must(stepWith(n.Machine, d, tryOf("card", d)))
			d = c.then(n, d)
			for range 2 {
				if d = n.failAndRetry(d); hasTry(n, d) != c.stays {
					t.Errorf("the try has stayed: %v", !c.stays)
				}
				n.Check()
			}
			n.fail(d, "")
			n.must(&command.Command{Op: command.RetryFailed, Queue: d.Queue, Job: d.Job, FromStart: true})
			if hasTry(n, n.next(d.Queue)) {
				t.Error("the try has outlasted a retry from the start")
			}

			n = newNursery(t)
			n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
			n.fail(n.next("kids"), "declined")
			d = n.failAndRetry(c.then(n, n.next("parents")))
			if stage := n.offspring(d).Stage; (stage == queue.StageEnded) != c.stays {
				t.Fatalf("the children are at the stage %s", stage)
			}
			if c.stays {
				n.wantOutcomes(n.failAndRetry(d), "failed declined")
			}
		})
	}
}

func TestARetryRenewsTheFailureThatHasEndedTheJob(t *testing.T) {
	t.Parallel()
	retry := func(n nursery, d *queue.Delivery, failedStep string) *queue.Delivery {
		n.must(stepWith(n.Machine, d, "alert"))
		c := queuetest.Settle(command.Fail, d)
		c.Step = failedStep
		n.must(c)
		n.must(&command.Command{Op: command.RetryFailed, Queue: d.Queue, Job: d.Job})
		n.Check()
		return n.next(d.Queue)
	}

	n := newNursery(t)
	try := func(d *queue.Delivery, step string) *command.Command {
		return stepWith(n.Machine, d, step+": try 1 of job "+d.Job.String()+" failed")
	}
	d := n.parent(command.Options{})
	n.must(try(d, "ship: abroad"))
	n.must(try(d, "ship"))
	d = retry(n, d, "ship")
	for step, stays := range map[string]bool{"ship: abroad": true, "ship": false} {
		if kept, err := n.State.KeptStep(n.Tx(), try(d, step)); err != nil || (kept != nil) != stays {
			t.Errorf("the try of %s: %+v, %v", step, kept, err)
		}
	}

	n = newNursery(t)
	d = n.parent(command.Options{})
	name := n.children(d).Step
	n.fanOut(d, jobsIn("kids", 1)...)
	n.fail(n.next("kids"), "declined")
	d = n.next("parents")
	for _, failedStep := range []string{name, ""} { // the second job fails before it reaches its children
		if d = retry(n, d, failedStep); n.offspring(d).Stage != queue.StageRetried {
			t.Errorf("after %q, the children are at the stage %s", failedStep, n.offspring(d).Stage)
		}
	}
}

func TestARetryOfAllLeavesOutAHandledChild(t *testing.T) {
	t.Parallel()
	invoice := func(n nursery, d *queue.Delivery) { n.must(stepWith(n.Machine, d, "invoice")) }
	for name, c := range map[string]struct {
		parent  func(nursery, *queue.Delivery)
		retried uint64
	}{
		"runs":      {func(nursery, *queue.Delivery) {}, 0},
		"fails":     {func(n nursery, d *queue.Delivery) { n.fail(d, "") }, 1},
		"goes on":   {invoice, 0},
		"completes": {func(n nursery, d *queue.Delivery) { n.must(queuetest.Settle(command.Ack, d)) }, 0},
		"goes on and fails": {func(n nursery, d *queue.Delivery) {
			invoice(n, d)
			n.fail(d, "")
		}, 0},
		"goes on and fails by its children": {func(n nursery, d *queue.Delivery) {
			invoice(n, d)
			c := queuetest.Settle(command.Fail, d)
			c.Step = n.children(d).Step
			n.must(c)
		}, 1},
	} {
		t.Run("its parent "+name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
			child := n.next("kids")
			n.fail(child, "declined")
			c.parent(n, n.next("parents"))

			listed, err := n.State.WithoutHandled(n.Tx(), "kids", []command.JobID{child.Job})
			n.OK(err)
			n.must(&command.Command{Op: command.RetryAll, Queue: "kids"})
			n.wantReady("kids", c.retried)
			if uint64(len(listed)) != c.retried {
				t.Errorf("a retry by a search takes %v", listed)
			}
			if c.retried == 0 {
				n.must(&command.Command{Op: command.RetryFailed, Queue: "kids", Job: child.Job})
			}
		})
	}
}
