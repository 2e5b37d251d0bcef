package client

import (
	"context"
	"slices"

	"pogod/internal/command"
	"pogod/queue"
)

// A call that settles a delivery may get no answer in time, and its script then goes on, repeats it, or calls something
// else. None of that may change what becomes of the job. So an attempt has one verdict: the first such call. Only that
// command is proposed, by the script or by the node, and the first result that the log gives it answers every call.

// verdict is how a handler has asked to settle its attempt. Attempts.mu guards it.
type verdict struct {
	op     command.Op       // 0: it has not asked yet
	open   *command.Command // what is proposed, and never changed; nil once the log has given a result
	result command.Code     // once open is nil
	failed *string          // why it fails the job, until OnFail is told; nil: it does not
}

func verdictOf(cmd *command.Command, d *queue.Delivery) verdict {
	v := verdict{op: cmd.Op, open: cmd}
	switch {
	case d == nil:
	case cmd.Op == command.Fail:
		v.failed = new(cmd.Reason)
	case cmd.Op == command.Release && d.Last:
		v.failed = new(queue.ReasonMaxAttempts)
	}
	return v
}

func (v *verdict) decided() bool  { return v.op != 0 && v.open == nil }
func (v *verdict) accepted() bool { return v.decided() && v.result == command.Accepted }

// decide takes a result. A node's commands are applied in order, so a later result is that of a repeat, which finds the
// lease gone.
func (v *verdict) decide(r command.Result) {
	if v.open != nil {
		v.open, v.result = nil, r.Code
	}
}

// answer is what a call hears once the verdict is decided.
func (v *verdict) answer() error {
	switch v.result {
	case command.Accepted:
		return nil
	case command.UnknownQueue:
		return queue.ErrUnknownQueue
	default:
		return queue.ErrNotHeld
	}
}

// proposeVerdicts proposes cmds, the open verdicts of those attempts, in one entry. Their results are taken even if
// they come after it has returned an error.
func (as *Attempts) proposeVerdicts(ctx context.Context, attempts []*attempt, cmds []*command.Command) error {
	if as.OnAck != nil && slices.ContainsFunc(cmds, isAck) {
		go as.reportAcks(cmds) // ended by the disk; the caller must get its answer even if that hangs
	}

	_, err := as.replica.proposer.ProposeAll(ctx, cmds, func(results []command.Result) {
		as.mu.Lock()
		defer as.mu.Unlock()
		for i, a := range attempts {
			a.verdict.decide(results[i])
		}
	})
	return err
}

func isAck(cmd *command.Command) bool { return cmd.Op == command.Ack }

// reportAcks calls OnAck, which is set, for the acks among the verdicts.
func (as *Attempts) reportAcks(cmds []*command.Command) {
	for _, cmd := range cmds {
		if isAck(cmd) && cmd.Result == nil && as.isOpenHere(cmd) {
			as.OnAck(cmd.Lease)
		}
	}
}

// isOpenHere reports whether a command is the open verdict of an attempt that runs on this node.
func (as *Attempts) isOpenHere(cmd *command.Command) bool {
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.running[cmd.Lease]
	return a != nil && a.verdict.open == cmd
}

// reportFailure calls OnFail, once, if an accepted verdict has failed its job.
func (as *Attempts) reportFailure(a *attempt) {
	var why *string
	as.mu.Lock()
	if a.verdict.accepted() {
		why, a.verdict.failed = a.verdict.failed, nil
	}
	d := a.delivery
	as.mu.Unlock()

	if why != nil && as.OnFail != nil {
		as.OnFail(d, *why)
	}
}
