package client

import (
	"context"
	"errors"
	"fmt"
	"time"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/storage"
)

// Parents pushes the children of running jobs, and lets those jobs wait for them. Each call on a delivery fails as those
// of Stepper do.
type Parents struct{ stepper *Stepper }

// FanOut is the children of one step.
type FanOut struct {
	Name   string
	Keys   []string
	Pushes []StepPush // one for each key
}

// Offspring says how far the children of a delivery's step are. An ended family is never stale.
func (p *Parents) Offspring(ctx context.Context, name, delivery, step string) (queue.Offspring, error) {
	cmd := onLease(&command.Command{Op: command.PushChildren, Queue: name, Step: step}, delivery)
	if err := checkStepName(cmd.Step); err != nil {
		return queue.Offspring{}, err
	}
	return p.read(ctx, cmd)
}

// PushChildren pushes all children of a step or none, and answers as Offspring does. It may be repeated.
// Further errors: ErrFamilyLimit, ErrTooDeep, ErrChildIsDuplicate, ErrChildIsBlocked, and those of a push.
func (p *Parents) PushChildren(ctx context.Context, name, delivery string, fan FanOut) (queue.Offspring, error) {
	cmd := onLease(&command.Command{Op: command.PushChildren, Queue: name, Step: fan.Name}, delivery)
	if err := checkStepName(cmd.Step); err != nil {
		return queue.Offspring{}, err
	}

	// A repeat needs no commit, and must not fail for a queue that has changed since.
	if o, err := p.read(ctx, cmd); err != nil || o.Stage == queue.StageOpen || o.Stage == queue.StageEnded {
		return o, err
	}
	if err := p.push(ctx, cmd, &fan); err != nil {
		return queue.Offspring{}, named(cmd, err)
	}
	return p.read(ctx, cmd)
}

// AwaitChildren is Stepper.Sleep for a job that the end of its last child wakes. timeout may be queue.Forever.
// It always settles the delivery. A further error is ErrNoChildren.
func (p *Parents) AwaitChildren(
	ctx context.Context, name, delivery, step string, timeout time.Duration,
) (*queue.Step, error) {
	cmd := &command.Command{Op: command.AwaitChildren, Queue: name, Step: step, Delay: millis(timeout)}
	if err := checkStepName(cmd.Step); err != nil {
		return nil, err
	}
	ended, err := p.stepper.suspend(ctx, delivery, cmd)
	if !errors.Is(err, queue.ErrNoChildren) {
		return ended, err
	}

	if err := p.stepper.replica.CatchUp(ctx); err != nil { // another node may have pushed them
		return nil, err
	}
	return p.stepper.suspend(ctx, delivery, cmd)
}

// Children is Reader.Children. It waits for this node's own writes.
func (p *Parents) Children(ctx context.Context, name, job, step string) (f *queue.Family, all []queue.Child, err error) {
	replica := p.stepper.replica
	if err := replica.AwaitOwnWrites(ctx); err != nil {
		return nil, nil, err
	}

	id, _ := command.ParseJobID(job) // an invalid id matches no job
	err = readWithinBudget(ctx, func(maxBytes int) (int, error) {
		err := replica.Inspect(func(state *queue.Reader, tx *storage.Tx) (err error) {
			f, all, err = state.Children(tx, name, id, step, maxBytes)
			return err
		})
		if err != nil {
			return 0, err
		}
		return f.Bytes(), nil
	})
	return f, all, err
}

func (p *Parents) read(ctx context.Context, cmd *command.Command) (o queue.Offspring, err error) {
	err = readWithinBudget(ctx, func(maxBytes int) (int, error) {
		err := p.stepper.replica.readHeld(ctx, func(state *queue.Reader, tx *storage.Tx) (err error) {
			o, err = state.OffspringOf(tx, cmd, maxBytes)
			return err
		})
		return o.Bytes, named(cmd, err)
	})
	return o, err
}

// readWithinBudget calls read until the size that it reports is within the limit that it was given. Between two calls
// it waits for that much memory, because many parents may wake at once.
func readWithinBudget(ctx context.Context, read func(maxBytes int) (size int, err error)) error {
	maxBytes := memory.Small
	for {
		size, err := read(maxBytes)
		if err != nil || size <= maxBytes {
			return err
		}
		if err := memory.TakeForAnswer(ctx, size); err != nil {
			return err
		}
		maxBytes = size
	}
}

func (p *Parents) push(ctx context.Context, cmd *command.Command, fan *FanOut) (err error) {
	if cmd.Items, err = fan.encodeKeys(); err != nil {
		return err
	}
	batch, err := p.stepper.pusher.gather(ctx, fan.Pushes)
	if err != nil {
		return err
	}
	if err := p.stepper.replica.weigh(cmd); err != nil {
		return err
	}

	cmd.Pushes = batch.encoded
	r, err := p.stepper.replica.proposer.Propose(ctx, cmd)
	index, answer, refused := r.RefusedPush()
	switch {
	case err != nil:
		return err
	case refused && r.Duplicate:
		return fmt.Errorf("child %q: %w", fan.Keys[index], queue.ErrChildIsDuplicate)
	case refused && r.Code == command.Unmet:
		return fmt.Errorf("child %q: %w", fan.Keys[index], queue.ErrChildIsBlocked)
	case refused:
		return fmt.Errorf("child %q: %w", fan.Keys[index], batch.refusal(index, answer))
	case r.Code == command.Unmet:
		return queue.ErrTooDeep
	case r.Code == command.TooLarge:
		return queue.ErrFamilyLimit
	}
	return p.stepper.errorOf(cmd, r, queue.ErrNotHeld)
}

// encodeKeys fails for what the state machine would take for malformed.
func (fan *FanOut) encodeKeys() (list []byte, err error) {
	seen := map[string]bool{}
	for i, key := range fan.Keys {
		switch push := &fan.Pushes[i]; {
		case len(key) > queue.MaxChildKey || !utf8.ValidString(key):
			return nil, OptionError(fmt.Sprintf("the key of a child must be at most %d bytes of UTF-8", queue.MaxChildKey))
		case seen[key]:
			return nil, OptionError(fmt.Sprintf("two children have the key %q", key))
		case len(push.Payloads) != 1 || push.Options.Each != nil || !queue.SuitsChild(&push.Options.Options):
			return nil, OptionError(fmt.Sprintf(
				"child %q must be one job, without the options idempotency_key, takes_key_from, on_duplicate and each", key))
		}
		seen[key] = true
		list = tagged.Item(list, key)
	}
	return list, nil
}
