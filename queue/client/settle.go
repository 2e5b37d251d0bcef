package client

import (
	"bytes"
	"context"
	"time"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/queue"
)

// Ack settles a delivery: its job is done. Errors: ErrUnknownQueue, ErrNotHeld, those of Proposer. The first call of an
// attempt counts, whatever it has returned (verdict.go). The same verb repeats it; another fails with ErrNotHeld.
func (as *Attempts) Ack(ctx context.Context, name, delivery string) error {
	return as.settle(ctx, delivery, &command.Command{Op: command.Ack, Queue: name})
}

// Release puts the job back, to be ready after delay. The reason may be "". Errors as with Ack.
func (as *Attempts) Release(ctx context.Context, name, delivery string, delay time.Duration, reason string) error {
	return as.settle(ctx, delivery, &command.Command{
		Op: command.Release, Queue: name, Delay: uint64(delay.Milliseconds()), Reason: CutReason(reason),
	})
}

// Fail marks the job as failed, and keeps up to MaxReason bytes of reason. Errors as with Ack.
func (as *Attempts) Fail(ctx context.Context, name, delivery, reason string) error {
	return as.settle(ctx, delivery, &command.Command{Op: command.Fail, Queue: name, Reason: CutReason(reason)})
}

// Postpone puts the job back in its place and spends no attempt. The job waits for delay, and so does what it holds
// back. Errors as with Ack.
func (as *Attempts) Postpone(
	ctx context.Context, name, delivery string, delay time.Duration, holds command.Holds,
) error {
	return as.settle(ctx, delivery, &command.Command{
		Op: command.Postpone, Queue: name, Delay: millis(delay), Holds: holds,
	})
}

// AckAsync is Ack without the wait, for a job of this node. Whatever the node proposes afterwards comes after it. done
// gets the result, however long that takes, and must not block.
func (as *Attempts) AckAsync(d *queue.Delivery, when command.Urgency, done func(error)) {
	a, cmd, err := as.beginSettlingAs(&command.Command{Op: command.Ack, Queue: d.Queue, Job: d.Job, Lease: d.Lease})
	if a == nil {
		done(err)
		return
	}

	if as.OnAck != nil {
		as.reportAcks([]*command.Command{cmd})
	}

	as.mu.Lock()
	a.posted = true
	as.mu.Unlock()
	as.replica.proposer.Post(cmd, when, func(r command.Result, err error) {
		if err == nil {
			as.mu.Lock()
			a.verdict.decide(r)
			as.mu.Unlock()
		}
		done(as.endSettling(a, d.Queue, err))
	})
}

// Settlement says how to settle a delivery.
type Settlement struct {
	Op              command.Op // Ack, Release, Fail or Postpone
	Queue, Delivery string
	Delay           time.Duration // only for Release and Postpone
	Reason          string        // only for Fail and Release
}

func (s *Settlement) command() *command.Command {
	return &command.Command{Op: s.Op, Queue: s.Queue, Delay: millis(s.Delay), Reason: CutReason(s.Reason)}
}

// SettleMany settles deliveries in one commit, or one for each 4 MiB of results.
// It returns for each what Ack, Release, Fail or Postpone would.
func (as *Attempts) SettleMany(ctx context.Context, all []Settlement) []error {
	errs := make([]error, len(all))
	var places []int // in all, of those that are proposed
	var attempts []*attempt
	var cmds []*command.Command
	for i, s := range all {
		a, cmd, err := as.beginSettling(s.Delivery, s.command())
		if a == nil {
			errs[i] = err
			continue
		}
		places = append(places, i)
		attempts = append(attempts, a)
		cmds = append(cmds, cmd)
	}

	var err error
	for from := 0; from < len(cmds) && err == nil; {
		to := from + countFitting(cmds[from:])
		err = as.proposeVerdicts(ctx, attempts[from:to], cmds[from:to])
		from = to
	}
	for i, place := range places {
		errs[place] = as.endSettling(attempts[i], all[place].Queue, err)
	}
	return errs
}

// countFitting returns how many commands go into the next entry.
func countFitting(cmds []*command.Command) (n int) {
	for size := 0; n < len(cmds) && size < 4<<20; n++ {
		size += len(cmds[n].Result)
	}
	return n
}

// SettleAs is Release or Fail, and gives the job another payload, which must not be empty. A Release keeps its Reason.
// After ErrPayloadTooLarge and ErrPayloadNotUTF8 the delivery is still to be settled.
func (as *Attempts) SettleAs(ctx context.Context, s Settlement, payload []byte) error {
	limit, _ := as.replica.Queues().Declared(s.Queue)
	if err := checkPayload(payload, limit); err != nil {
		return err
	}

	cmd := s.command()
	cmd.Payload = bytes.Clone(payload) // the node may repeat the command after the call has ended
	return as.settle(ctx, s.Delivery, cmd)
}

// settle proposes a command that settles a delivery.
func (as *Attempts) settle(ctx context.Context, delivery string, asked *command.Command) error {
	a, cmd, err := as.beginSettling(delivery, asked)
	if a == nil {
		return err
	}
	err = as.proposeVerdicts(ctx, []*attempt{a}, []*command.Command{cmd})
	return as.endSettling(a, cmd.Queue, err)
}

// beginSettling makes asked the verdict of its attempt, unless that has one. It returns the attempt for endSettling,
// and the command to propose. If there is nothing to propose, it returns no attempt, and the answer.
func (as *Attempts) beginSettling(delivery string, asked *command.Command) (*attempt, *command.Command, error) {
	var isID bool
	if asked.Job, asked.Lease, isID = queue.ParseDeliveryID(delivery); !isID {
		asked.Lease = 0
	}
	as.expect(asked.Lease)
	return as.beginSettlingAs(asked)
}

// beginSettlingAs is beginSettling for a command that names its job and its lease. No job has the lease 0.
func (as *Attempts) beginSettlingAs(asked *command.Command) (*attempt, *command.Command, error) {
	keepsCompleted, known := as.replica.Queues().KeepsCompleted(asked.Queue)
	if !known {
		return nil, nil, as.replica.Queues().Unknown(asked.Queue)
	}
	if asked.Lease == 0 {
		return nil, nil, queue.ErrNotHeld
	}

	as.mu.Lock()
	a := as.find(asked.Lease)
	if a == nil || a.delivery.Queue != asked.Queue || a.delivery.Job != asked.Job {
		a = &attempt{} // the attempt runs on another node, has ended, or the id is wrong
	}
	if a.verdict.op == 0 {
		as.adopt(a, asked, keepsCompleted)
	}
	v, before := a.verdict, a.before
	if v.op == asked.Op && v.open != nil {
		a.settling++
	}
	as.mu.Unlock()

	switch {
	case v.op != asked.Op:
		return nil, nil, queue.ErrNotHeld
	case v.decided():
		return nil, nil, v.answer()
	case before != nil:
		before()
	}
	return a, v.open, nil
}

// adopt completes cmd, and makes it the verdict. mu is held.
func (as *Attempts) adopt(a *attempt, cmd *command.Command, keepsCompleted bool) {
	if cmd.Op != command.Ack && a.delivery != nil {
		cmd.Moves = max(cmd.Moves, a.delivery.PayloadSize())
	}
	if cmd.Op != command.Ack || keepsCompleted || a.report.Result != nil { // a parent may wait for that
		as.addReport(a, cmd)
	}
	a.verdict = verdictOf(cmd, a.delivery)
}

// endSettling returns the answer to a script's call. err is the proposer's. It does not block.
func (as *Attempts) endSettling(a *attempt, name string, err error) error {
	as.mu.Lock()
	a.settling--
	v := a.verdict
	a.unheard = !v.decided()
	as.mu.Unlock()

	if !v.decided() {
		as.refused.add(name, refusals{backend: 1})
		return err
	}
	if v.failed != nil {
		as.reportFailure(a)
	}
	return v.answer()
}

// MaxReason is how much of a reason is kept, in bytes.
const MaxReason = 8 << 10

// CutReason returns at most MaxReason bytes of reason, as valid UTF-8.
func CutReason(reason string) string { return cut.FirstValid(reason, MaxReason) }
