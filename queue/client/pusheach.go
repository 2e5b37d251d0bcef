package client

import (
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/queue"
)

// OnePush is one of several pushes that share a commit.
type OnePush struct {
	Queue   string
	Payload []byte
	Options PushOptions
	Row     string // from an outbox: the key of its row
}

// Outcome is what PushWith would return for one of several pushes.
type Outcome struct {
	Pushed
	Err error
}

// PushEach makes pushes to any queues in one commit, in their order. One that is refused does not hold back the others.
// Its own error concerns all of them: ErrTooMany, or one of Proposer.
func (p *Pusher) PushEach(ctx context.Context, pushes []OnePush) ([]Outcome, error) {
	return p.pushEach(ctx, pushes, func(*OnePush, *command.Command) {})
}

// pushEach is PushEach. It lets complete add to the command of each push that is proposed.
func (p *Pusher) pushEach(
	ctx context.Context, pushes []OnePush, complete func(*OnePush, *command.Command),
) ([]Outcome, error) {
	if !fitOneCommit(pushes) {
		return nil, ErrTooMany
	}

	outcomes := make([]Outcome, len(pushes))
	var places []int // in pushes, of those that are proposed
	var cmds []*command.Command
	for i := range pushes {
		push := &pushes[i]
		outcomes[i].Err = p.checkOne(push.Queue, push.Payload, &push.Options)
		if push.Row != "" && push.Options.OnDuplicate != command.KeepFirst {
			outcomes[i].Err = errRowReplaces
		}
		if errors.Is(outcomes[i].Err, queue.ErrShuttingDown) && numbered.From(ctx) != nil {
			return nil, queue.ErrShuttingDown // so that the caller takes all of them to another node
		}
		if outcomes[i].Err != nil {
			continue
		}

		cmd := &command.Command{Op: command.Push, Queue: push.Queue, Payload: push.Payload}
		if err := p.prepare(ctx, cmd, &push.Options); err != nil {
			return nil, err
		}
		complete(push, cmd)
		places = append(places, i)
		cmds = append(cmds, cmd)
	}
	if len(cmds) == 0 {
		return outcomes, nil
	}

	results, err := p.replica.proposer.ProposeAll(ctx, cmds, nil)
	if err != nil {
		_, err = p.pushed(cmds[0].Queue, command.Result{}, err)
		return nil, err
	}
	for i, place := range places {
		outcomes[place].Pushed, outcomes[place].Err = p.pushed(cmds[i].Queue, results[i], nil)
	}
	return outcomes, nil
}

func fitOneCommit(pushes []OnePush) bool {
	size, tags := 0, 0
	for i := range pushes {
		size += len(pushes[i].Payload)
		tags += len(pushes[i].Options.Tags)
	}
	return len(pushes) <= command.MaxRecords && size <= command.MaxPayload && tags <= maxTagged
}
