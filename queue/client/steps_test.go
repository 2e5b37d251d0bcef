package client_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// handler is an attempt that runs on a node, in the queue "q".
type handler struct {
	t       *testing.T
	c       *client.Client
	n       *queuetest.Node
	session uint64
	d       *queue.Delivery
}

func newHandler(t *testing.T, def queue.Definition) *handler {
	t.Helper()
	h := &handler{t: t}
	h.c, h.n, h.session = queuetest.NewClient(t, def)
	h.d = h.n.Deliver(h.session)
	h.c.Begin(h.d, nil)
	return h
}

func (h *handler) keep(name, result string, pushes ...client.StepPush) (*queue.Step, error) {
	return h.c.KeepStep(h.t.Context(), "q", h.d.ID(), client.Work{Name: name, Result: []byte(result), Pushes: pushes})
}

func (h *handler) sleep(name string) (*queue.Step, error) {
	return h.c.Sleep(h.t.Context(), "q", h.d.ID(), name, time.Minute)
}

func (h *handler) wait(name string) (*queue.Step, error) {
	return h.c.WaitFor(h.t.Context(), "q", h.d.ID(), name, time.Minute)
}

func (h *handler) signal(name, value string) (client.Signalled, error) {
	return h.c.Signal(h.t.Context(), "q", client.Signal{Job: h.d.Job.String(), Name: name, Value: []byte(value)})
}

// end ends the attempt as a worker does whose script has returned.
func (h *handler) end() error {
	_, err := h.c.End(h.t.Context(), h.d, command.Unsettled, "not settled")
	return err
}

// again ends the attempt, and begins the next one after a time.
func (h *handler) again(after time.Duration) {
	h.t.Helper()
	h.n.OK(h.end())
	h.n.Tick(h.n.Now + after.Milliseconds())
	next := h.n.Reserve("q", h.session, 1)
	if len(next) != 1 {
		h.t.Fatalf("the job is not ready after %s", after)
	}
	h.d = &next[0]
	h.c.Begin(h.d, nil)
}

func (h *handler) job() *queue.Job {
	h.t.Helper()
	j, _, err := h.c.Follow(h.t.Context(), "q", h.d.Job.String())
	h.n.OK(err)
	return j
}

func children(name string, payloads ...string) client.StepPush {
	push := client.StepPush{Queue: name}
	for _, p := range payloads {
		push.Payloads = append(push.Payloads, []byte(p))
	}
	return push
}

func failureOf[T any](_ T, err error) error { return err }

func TestAStepThatIsRepeatedAfterALostAnswerPushesOnce(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxMessages: 3}) // the repeat would not fit

	h.n.Err = command.ErrNotTaken
	queuetest.Want(t, "not taken", failureOf(h.keep("mail", "1", children("q", "a", "b"))), command.ErrNotTaken)
	h.n.Err, h.n.Unknown = nil, true
	queuetest.Want(t, "unknown", failureOf(h.keep("mail", "2", children("q", "a", "b"))), command.ErrOutcomeUnknown)
	h.n.Unknown = false

	earlier, err := h.keep("mail", "3", children("q", "a", "b"))
	if err != nil || earlier == nil || earlier.Result != "2" || earlier.PushedCount != 2 {
		t.Fatalf("the repeat gets %+v, %v", earlier, err)
	}
	if ready := h.n.Stats("q").Gauges.Ready; ready != 2 {
		t.Errorf("%d jobs were pushed", ready)
	}
}

func TestALaterAttemptReadsTheStepsAndAnEarlierOneKeepsNone(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{})
	if earlier, err := h.keep("charge", `"ch_1"`); earlier != nil || err != nil {
		t.Fatalf("a new step: %+v, %v", earlier, err)
	}
	stale := *h
	h.again(0)

	queuetest.Want(t, "step", failureOf(stale.keep("mail", "1", children("q", "a"))), queue.ErrNotHeld)
	queuetest.Want(t, "sleep", failureOf(stale.sleep("nap")), queue.ErrNotHeld)
	queuetest.Want(t, "wait", failureOf(stale.wait("paid")), queue.ErrNotHeld)
	queuetest.Want(t, "read", failureOf(h.c.Steps(t.Context(), "q", stale.d.ID())), queue.ErrNotHeld)

	steps, err := h.c.Steps(t.Context(), "q", h.d.ID())
	if err != nil || len(steps) != 1 || steps[0].Result != `"ch_1"` || h.n.Stats("q").Counters.Enqueued != 1 {
		t.Errorf("%+v, %v", steps, err)
	}
}

var suspensions = map[string]func(*handler, string) (*queue.Step, error){
	"sleep": (*handler).sleep, "wait": (*handler).wait,
}

// Whatever happens to the first call, the job is delayed once, and a repeat hears so.
func TestALostAnswerToASleepOrAWaitChangesNothing(t *testing.T) {
	t.Parallel()
	for verb, suspend := range suspensions {
		for name, mishap := range mishaps {
			h := newHandler(t, queue.Definition{})
			ended := false
			end := func() {
				if !ended {
					_ = h.end() // the repeat may pay what is owed
				}
				ended = true
			}

			mishap(h.n, func() { _, _ = suspend(h, "s") }, end)
			if step, err := suspend(h, "s"); step != nil || err != nil {
				t.Errorf("%s (%s): the repeat gets %+v, %v", verb, name, step, err)
			}
			queuetest.Want(t, "an ack afterwards", h.c.Ack(t.Context(), "q", h.d.ID()), queue.ErrNotHeld)
			end()

			j, counters := h.job(), h.n.Stats("q").Counters
			if j.Awaits.Name != "s" || j.Attempts != 0 || counters.Postponed != 1 || counters.Released != 0 {
				t.Errorf("%s (%s): it awaits %+v, attempts: %d; %+v", verb, name, j.Awaits, j.Attempts, counters)
			}
		}
	}
}

func TestTheNodeOwesASleepOrAWaitThatItsScriptHasLeftOpen(t *testing.T) {
	t.Parallel()
	for verb, suspend := range suspensions {
		h := newHandler(t, queue.Definition{MaxAttempts: 1}) // a release would fail the job
		h.n.Err = command.ErrNotTaken
		queuetest.Want(t, verb, failureOf(suspend(h, "s")), command.ErrNotTaken)
		owed, ok := errors.AsType[*client.OwedError](h.end())
		if !ok {
			t.Fatalf("%s: nothing is owed", verb)
		}

		h.n.Err = nil
		if released, err := owed.Again(t.Context()); released || err != nil || h.job().Awaits.Name != "s" {
			t.Errorf("%s: released: %v, %v; the job is %s", verb, released, err, h.job().State)
		}
	}
}

func TestASleepOrAWaitThatHasEndedSettlesNothing(t *testing.T) {
	t.Parallel()
	for verb, suspend := range suspensions {
		h := newHandler(t, queue.Definition{})
		queuetest.Want(t, verb, failureOf(suspend(h, "s")), nil)
		h.again(time.Minute)

		proposed := len(h.n.Proposed)
		step, err := suspend(h, "s")
		if err != nil || step == nil || step.TimedOut() != (verb == "wait") || len(h.n.Proposed) != proposed {
			t.Errorf("%s: %+v, %v, after %d commands", verb, step, err, len(h.n.Proposed)-proposed)
		}
		queuetest.Want(t, "the ack", h.c.Ack(t.Context(), "q", h.d.ID()), nil)
	}
}

func TestASignalBetweenTheReadAndTheWaitIsNotLost(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxAttempts: 1})
	h.n.During = func() {
		h.n.During = nil
		queuetest.Want(t, "the signal", failureOf(h.signal("paid", "7")), nil)
	}
	if step, err := h.wait("paid"); step != nil || err != nil {
		t.Fatalf("the wait does not end its attempt: %+v, %v", step, err)
	}

	h.again(0)
	if step, err := h.wait("paid"); err != nil || step == nil || step.Result != "7" || h.d.Attempts != 1 {
		t.Errorf("attempt %d gets %+v, %v", h.d.Attempts, step, err)
	}
}

// The first call may still be applied, so its repeat must not let the handler go on.
func TestAWaitThatIsRepeatedAfterItsSignalStillEndsTheAttempt(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{})
	h.n.Err = command.ErrNotTaken
	queuetest.Want(t, "the wait", failureOf(h.wait("paid")), command.ErrNotTaken)
	h.n.Err = nil
	queuetest.Want(t, "the signal", failureOf(h.signal("paid", "7")), nil)

	if step, err := h.wait("paid"); step != nil || err != nil || h.job().State != queue.IsReady {
		t.Errorf("the repeat gets %+v, %v; the job is %s", step, err, h.job().State)
	}
}

func TestASignalThatIsRepeatedAfterALostAnswerIsADuplicate(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxCompleted: 1})
	queuetest.Want(t, "the wait", failureOf(h.wait("paid")), nil)
	h.n.Unknown = true
	queuetest.Want(t, "the signal", failureOf(h.signal("paid", " null\n")), command.ErrOutcomeUnknown)
	h.n.Unknown = false

	h.again(0)
	queuetest.Want(t, "the ack", h.c.Ack(t.Context(), "q", h.d.ID()), nil)
	got, err := h.signal("paid", "8")
	if want := (client.Signalled{Job: h.d.Job, Duplicate: true}); got != want || err != nil {
		t.Errorf("the repeat gets %+v, %v", got, err)
	}
	if value := h.job().Steps[0].Result; value != "true" {
		t.Errorf("the job keeps %s", value)
	}
}

func TestTheErrorsOfStepsSayWhatWasRefusedAndWhy(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{MaxMessages: 2, MaxPayloadBytes: 7})
	queuetest.Want(t, "a wait", failureOf(h.wait("late")), nil)
	h.again(time.Minute)

	const limit = "a job keeps at most 1,000 steps, sleeps and signals, with 1 MiB in total"
	large := `"` + strings.Repeat("x", queue.MaxStepBytes-2) + `"`
	thousand := children("q", make([]string, 1000)...)
	send := func(name string, s client.Signal) error { return failureOf(h.c.Signal(t.Context(), name, s)) }
	for _, c := range []struct {
		err  error
		code command.Code
		want string
	}{
		{failureOf(h.keep("", "1")), command.Failure, "the name must be 1 to 256 bytes of UTF-8"},
		{failureOf(h.sleep(strings.Repeat("n", 257))), command.Failure, "the name must be 1 to 256 bytes"},
		{failureOf(h.wait("\xff")), command.Failure, "the name must be 1 to 256 bytes of UTF-8"},
		{failureOf(h.keep("s", "{")), command.Failure, `step "s": its value must be JSON`},
		{failureOf(h.keep("s", "")), command.Failure, `step "s": its value must be JSON`},
		{failureOf(h.keep("a\n", large)), command.TooLarge, `step "a\n": ` + limit},
		{failureOf(h.keep("s", large+" ")), command.TooLarge, `step "s": ` + limit},
		{
			failureOf(h.keep("s", "1", children("q", "a"), children("q", "b"))),
			command.Full, `step "s": its push to "q": the queue is full`,
		},
		{
			failureOf(h.keep("s", "1", children("q"), children("q", "a"), children("other", "b"))),
			command.UnknownQueue, `step "s": its push to "other": the queue is not declared`,
		},
		{
			failureOf(h.keep("s", "1", children("q", "a", "too large"))),
			command.TooLarge, `step "s": its push to "q": payload 1: the payload is over`,
		},
		{
			failureOf(h.keep("s", "1", thousand, children("q", "a"))),
			command.TooLarge, `step "s": one step pushes at most 1000 jobs`,
		},

		{failureOf(h.signal("late", "1")), command.Unmet, `signal "late": it comes too late`},
		{failureOf(h.signal("s", large)), command.TooLarge, `signal "s": ` + limit},
		{failureOf(h.signal("s", "yes")), command.Failure, `signal "s": its value must be JSON`},
		{send("q", client.Signal{Name: "s"}), command.Failure, "a signal needs either the id of a job, or a unique"},
		{send("q", client.Signal{Name: "s", Job: "1-1", UniqueKey: "k"}), command.Failure, "a signal needs either"},
		{send("q", client.Signal{Name: "s", Job: "no id"}), command.Failure, `signal "s": there is no such job`},
		{send("q", client.Signal{Name: "s", UniqueKey: "k"}), command.Failure, `signal "s": there is no such job`},
		{send("other", client.Signal{Name: "s", Job: "1-1"}), command.UnknownQueue, `signal "s": the queue is not`},
	} {
		if !strings.HasPrefix(fmt.Sprint(c.err), c.want) || client.Code(c.err) != c.code {
			t.Errorf("%v (%d), want %s (%d)", c.err, client.Code(c.err), c.want, c.code)
		}
	}

	if j := h.job(); len(j.Steps) != 1 || j.State != queue.IsReserved || h.n.Stats("q").Counters.Enqueued != 1 {
		t.Errorf("after all these errors, the job is %s with %d steps", j.State, len(j.Steps))
	}
}

func TestASleepPastTheLimitLeavesTheAttemptOpen(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{})
	for i := range queue.MaxSteps {
		h.n.OK(failureOf(h.keep(fmt.Sprint(i), "1")))
	}

	for verb, suspend := range suspensions {
		queuetest.Want(t, verb, failureOf(suspend(h, "s")), queue.ErrStepLimit)
	}
	queuetest.Want(t, "a repeat", failureOf(h.keep("0", "1")), nil)
	queuetest.Want(t, "fail", h.c.Fail(t.Context(), "q", h.d.ID(), "too many steps"), nil)
}
