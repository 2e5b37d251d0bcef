package functions

import (
	"context"
	"errors"
	"time"

	"pogod/internal/link"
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

	s := call.server
	o, err := s.Parents.Offspring(s.ctx, name, delivery, step)
	return call.answer(queuejson.OfOffspring(o), err)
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

	s := call.server
	o, err := s.Parents.PushChildren(s.ctx, name, delivery, fan)
	return call.answer(queuejson.OfOffspring(o), err)
}
