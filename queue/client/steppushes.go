package client

import (
	"context"
	"fmt"

	"pogod/internal/command"
)

// StepPush is one push of a step.
type StepPush struct {
	Queue    string
	Payloads [][]byte
	Options  PushOptions
}

// ErrStepPushesTooMany is returned when one commit cannot hold the jobs of a step. Code 3.
var ErrStepPushesTooMany = fmt.Errorf("one step pushes at most %d jobs, with %d MiB and %d tags in total",
	command.MaxRecords, maxStepPushBytes>>20, maxTagged)

// maxStepPushBytes leaves room in a command for the largest result.
const maxStepPushBytes = 14 << 20

// stepPushes are the pushes of a step, as its command carries them.
type stepPushes struct {
	pusher  *Pusher
	encoded []byte
	queues  []string // of each push
}

// gather checks and encodes the pushes of a step. It fails as PushWith and PushMany do. But a node that has drained
// takes them, as it takes an ack: the work is done, and would be done again.
func (p *Pusher) gather(ctx context.Context, pushes []StepPush) (*stepPushes, error) {
	all := &stepPushes{pusher: p}
	jobs, tags := 0, 0
	for i := range pushes {
		cmd, err := p.commandForStep(ctx, &pushes[i])
		if err != nil {
			return nil, pushError(pushes[i].Queue, err)
		}
		if cmd == nil {
			continue
		}

		all.encoded, err = cmd.Append(all.encoded)
		if err != nil {
			return nil, pushError(cmd.Queue, err)
		}
		all.queues = append(all.queues, cmd.Queue)

		jobs += cmd.Jobs()
		tags += cmd.Records() - cmd.Jobs()
		if jobs > command.MaxRecords || tags > maxTagged || len(all.encoded) > maxStepPushBytes {
			return nil, ErrStepPushesTooMany
		}
	}
	return all, nil
}

// commandForStep returns no command for an error, and for no payloads.
func (p *Pusher) commandForStep(ctx context.Context, push *StepPush) (cmd *command.Command, err error) {
	if push.Options.Lock.Name != "" {
		return nil, errLockForOne
	}
	if len(push.Payloads) == 1 && push.Options.Each == nil {
		cmd = &command.Command{Op: command.Push, Queue: push.Queue, Payload: push.Payloads[0]}
		_, err = p.checkPush(push.Queue, cmd.Payload)
	} else {
		cmd, err = p.commandForMany(push.Queue, push.Payloads, &push.Options)
	}

	if cmd == nil || err != nil {
		return nil, err
	}
	return cmd, p.prepare(ctx, cmd, &push.Options)
}

// refusal returns the error for the state machine's answer to one of the pushes.
func (all *stepPushes) refusal(index int, answer command.Result) error {
	name := all.queues[index]
	_, err := all.pusher.pushed(name, answer, nil)
	return pushError(name, err)
}

func pushError(queue string, err error) error {
	return fmt.Errorf("its push to %.130q: %w", queue, err)
}
