package client_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// heavyJob is a running job with a small payload and a large step.
type heavyJob struct {
	*client.Client
	node     *queuetest.Node
	delivery *queue.Delivery
}

const heavyStep = 1_000_000

func newHeavyJob(t *testing.T) heavyJob {
	c, n, session := queuetest.NewClient(t, queue.Definition{MaxPayloadBytes: 100})
	step := queuetest.Settle(command.KeepStep, n.Deliver(session))
	step.Step, step.Payload = "s", []byte(strings.Repeat("1", heavyStep))
	n.Apply(step)
	return heavyJob{c, n, &n.State.Reserved(nil, session)[0]}
}

// failed fails the job, and returns its id.
func (h heavyJob) failed() string {
	h.node.Apply(queuetest.Settle(command.Fail, h.delivery))
	return h.delivery.Job.String()
}

func errorOnly[T any](_ T, err error) error { return err }

// Each of these commands has a few bytes. Hundreds of them in one batch would hold the state for seconds.
func TestACommandCountsTheStepsThatItMayMove(t *testing.T) {
	t.Parallel()
	one := []byte("1")
	for name, call := range map[string]func(context.Context, heavyJob) error{
		"give back": func(ctx context.Context, h heavyJob) error { return h.GiveBack(ctx, h.delivery) },
		"step": func(ctx context.Context, h heavyJob) error {
			return errorOnly(h.KeepStep(ctx, "q", h.delivery.ID(), client.Work{Name: "t", Result: one}))
		},
		"sleep": func(ctx context.Context, h heavyJob) error {
			h.Begin(h.delivery, nil)
			return errorOnly(h.Sleep(ctx, "q", h.delivery.ID(), "z", time.Second))
		},
		"wait": func(ctx context.Context, h heavyJob) error {
			return errorOnly(h.WaitFor(ctx, "q", h.delivery.ID(), "z", time.Second))
		},
		"signal": func(ctx context.Context, h heavyJob) error {
			return errorOnly(h.Signal(ctx, "q", client.Signal{Job: h.failed(), Name: "z"}))
		},
		"forget": func(ctx context.Context, h heavyJob) error {
			return errorOnly(h.ForgetFailed(ctx, "q", h.failed()))
		},
		"delete":  func(ctx context.Context, h heavyJob) error { return errorOnly(h.Delete(ctx, "q", h.failed())) },
		"restart": func(ctx context.Context, h heavyJob) error { return errorOnly(h.Restart(ctx, "q", h.failed())) },
	} {
		h := newHeavyJob(t)
		h.node.OK(call(t.Context(), h))

		proposed := h.node.Proposed[len(h.node.Proposed)-1]
		if counted := proposed.Records() << 12; counted < heavyStep || counted > 2*heavyStep {
			t.Errorf("%s counts %d bytes", name, counted)
		}
	}
}

func TestATouchCountsThePayloadThatIsStoredAgain(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	n.Push("q", strings.Repeat("x", 50_000))
	d := &n.Reserve("q", session, 1)[0]
	c.Begin(d, nil)

	n.OK(c.Touch(t.Context(), "q", d.ID(), time.Hour))
	if moves := n.Proposed[0].Moves; moves != 50_000 {
		t.Errorf("it counts %d bytes", moves)
	}
}
