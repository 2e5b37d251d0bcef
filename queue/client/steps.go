package client

import (
	"context"
	"encoding/json"
	"fmt"
	"time"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue"
	"pogod/storage"
)

// Stepper keeps the steps of running jobs, lets them sleep and wait, and sends them signals. Each call fails with
// an OptionError for a name or a result that no step can have, and with the errors of Proposer. After any error, the
// same call may be made again.
type Stepper struct {
	replica  *Replica
	pusher   *Pusher
	attempts *Attempts
}

// named makes an error name the step of its command.
func named(cmd *command.Command, err error) error {
	if err == nil {
		return nil
	}
	step := queue.StepKeyOf(cmd)
	return fmt.Errorf("%s %q: %w", step.Kind, step.Name, err)
}

// Steps returns the steps of a delivery's job, as they were at least when it was reserved. Errors: ErrUnknownQueue,
// ErrNotHeld.
func (s *Stepper) Steps(ctx context.Context, name, delivery string) (steps []queue.Step, err error) {
	cmd := onLease(&command.Command{Queue: name}, delivery)
	err = s.replica.readHeld(ctx, func(state *queue.Reader, tx *storage.Tx) error {
		steps, err = state.StepsOf(tx, cmd)
		return err
	})
	return steps, err
}

// Work is what a step has done.
type Work struct {
	Name   string
	Result []byte // JSON
	Pushes []StepPush
}

// KeepStep keeps the result of a step and pushes its jobs, in one commit or not at all. If the job has that step
// already, it returns the earlier one, and pushes nothing. Errors: ErrUnknownQueue, ErrNotHeld, ErrStepLimit, and those
// of a push.
func (s *Stepper) KeepStep(ctx context.Context, name, delivery string, w Work) (earlier *queue.Step, err error) {
	cmd := onLease(&command.Command{Op: command.KeepStep, Queue: name, Step: w.Name, Payload: w.Result}, delivery)
	if err := checkStepName(w.Name); err != nil {
		return nil, err
	}

	earlier, err = s.keepStep(ctx, cmd, w.Pushes)
	return earlier, named(cmd, err)
}

func (s *Stepper) keepStep(ctx context.Context, cmd *command.Command, pushes []StepPush) (kept *queue.Step, err error) {
	if err := checkResult(cmd.Payload); err != nil {
		return nil, err
	}
	batch, err := s.pusher.gather(ctx, pushes)
	if err != nil {
		return nil, err
	}

	if err := s.replica.weigh(cmd); err != nil {
		return nil, err
	}

	cmd.Pushes = batch.encoded
	r, err := s.replica.proposer.Propose(ctx, cmd)
	if err != nil {
		return nil, err
	}
	if index, answer, refused := r.RefusedPush(); refused {
		return nil, batch.refusal(index, answer)
	}
	if !r.Duplicate {
		return nil, s.errorOf(cmd, r, queue.ErrNotHeld)
	}

	err = s.replica.readHeld(ctx, func(state *queue.Reader, tx *storage.Tx) error {
		kept, err = state.KeptStep(tx, cmd)
		return err
	})
	return kept, err
}

// Sleep settles a delivery: its job goes on after a time, and has spent no attempt. If the job has slept under that
// name, it settles nothing and returns that sleep. Errors: ErrUnknownQueue, ErrNotHeld, ErrStepLimit.
func (s *Stepper) Sleep(ctx context.Context, name, delivery, step string, d time.Duration) (*queue.Step, error) {
	return s.suspend(ctx, delivery, &command.Command{Op: command.Sleep, Queue: name, Step: step, Delay: millis(d)})
}

// WaitFor is Sleep for a job that a signal wakes. timeout may be queue.Forever. If the signal has come, or an earlier
// wait has timed out, it settles nothing and returns that step. But a remote attempt during which the signal has come
// is settled, and its job is ready at once.
func (s *Stepper) WaitFor(
	ctx context.Context, name, delivery, signal string, timeout time.Duration,
) (*queue.Step, error) {
	cmd := &command.Command{Op: command.WaitFor, Queue: name, Step: signal, Delay: millis(timeout)}
	return s.suspend(ctx, delivery, cmd)
}

func (s *Stepper) suspend(ctx context.Context, delivery string, cmd *command.Command) (*queue.Step, error) {
	if err := checkStepName(cmd.Step); err != nil {
		return nil, err
	}

	// The command ends the attempt in any case. So whatever lets the handler go on is found out before.
	ended, err := s.awaitable(ctx, onLease(cmd, delivery))
	if ended != nil || err != nil {
		return ended, named(cmd, err)
	}

	if err := s.replica.weigh(cmd); err != nil {
		return nil, named(cmd, err)
	}
	return nil, named(cmd, s.attempts.settle(ctx, delivery, cmd))
}

// awaitable is Reader.Awaitable. A call that repeats an earlier one must get the answer of that one.
func (s *Stepper) awaitable(ctx context.Context, cmd *command.Command) (ended *queue.Step, err error) {
	if s.attempts.hasVerdict(cmd.Lease) {
		return nil, nil
	}

	err = s.replica.readHeld(ctx, func(state *queue.Reader, tx *storage.Tx) error {
		ended, err = state.Awaitable(tx, cmd)

		// A remote worker may have asked another node before the signal came, and that command may still end the
		// attempt. So this call ends it too.
		if ended != nil && ended.IsNewerThan(cmd.Lease) && state.Remote().Has(cmd.Lease) {
			ended = nil
		}
		return err
	})
	return ended, err
}

// errorOf turns the result of a KeepStep or a Signal into its error. missing is what Failure means for that command.
func (s *Stepper) errorOf(cmd *command.Command, r command.Result, missing error) error {
	switch r.Code {
	case command.Accepted:
		return nil
	case command.UnknownQueue:
		return s.replica.Queues().Unknown(cmd.Queue)
	case command.TooLarge:
		return queue.ErrStepLimit
	case command.Unmet:
		return queue.ErrSignalLate
	}
	return missing
}

// onLease gives a command the job and the lease of a delivery. An invalid id matches no lease.
func onLease(cmd *command.Command, delivery string) *command.Command {
	if id, lease, ok := queue.ParseDeliveryID(delivery); ok {
		cmd.Job, cmd.Lease = id, lease
	}
	return cmd
}

func checkStepName(name string) error {
	if name == "" || len(name) > queue.MaxStepName || !utf8.ValidString(name) {
		return OptionError(fmt.Sprintf("the name must be 1 to %d bytes of UTF-8", queue.MaxStepName))
	}
	return nil
}

// checkResult fails for what a job cannot keep as a result, or as the value of a signal.
func checkResult(result []byte) error {
	switch {
	case len(result) > queue.MaxStepBytes:
		return queue.ErrStepLimit
	case !utf8.Valid(result) || !json.Valid(result):
		return OptionError("its value must be JSON")
	case jsontext.HasLoneSurrogate(result) || jsontext.Depth(result) > 512: // every attempt would throw
		return OptionError(`its value must be JSON that PHP can decode: at most 512 levels, and no lone \ud800`)
	}
	return nil
}
