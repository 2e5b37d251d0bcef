package functions

import (
	"context"
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
)

// Parents is what the functions for children need. *client.Parents implements it.
type Parents interface {
	Offspring(ctx context.Context, queue, delivery, name string) (queue.Offspring, error)
	PushChildren(ctx context.Context, queue, delivery string, fan client.FanOut) (queue.Offspring, error)
	AwaitChildren(ctx context.Context, queue, delivery, name string, timeout time.Duration) (ended *queue.Step, err error)
}

func (call stepCall) offspring(f *link.Fields) error {
	name, delivery, step := f.String(), f.String(), f.String()
	if err := f.Done(); err != nil {
		return err
	}

	return call.answerOffspring(func(ctx context.Context) (queue.Offspring, error) {
		return call.server.Parents.Offspring(ctx, name, delivery, step)
	})
}

// answerOffspring holds the memory of the outcomes until they are sent.
func (call stepCall) answerOffspring(read func(context.Context) (queue.Offspring, error)) error {
	s := call.server
	claim := s.Budget.For(memory.Answer)
	defer claim.Free()

	o, err := read(memory.WithAnswer(s.ctx, &claim))
	if err != nil {
		return call.answer(nil, err)
	}
	holding := link.Holding{Conn: call.conn, Claim: &claim}
	return s.answerOr(holding, int32(command.Accepted), queuejson.OfOffspring(o), refusal{})
}

func (call stepCall) pushChildren(f *link.Fields) error {
	name, delivery := f.String(), f.String()
	fan := client.FanOut{Name: f.String()}
	keys, pushes := link.NewFields(f.Bytes()), link.NewFields(f.Bytes())
	if err := f.Done(); err != nil {
		return err
	}

	var err error
	fan.Pushes, err = readPushes(pushes)
	if errors.Is(err, link.ErrFrame) {
		return err
	}
	if err != nil {
		return call.answer(nil, err)
	}
	for range fan.Pushes {
		fan.Keys = append(fan.Keys, keys.String())
	}
	if err := keys.Done(); err != nil {
		return err
	}

	return call.answerOffspring(func(ctx context.Context) (queue.Offspring, error) {
		return call.server.Parents.PushChildren(ctx, name, delivery, fan)
	})
}
