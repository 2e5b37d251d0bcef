package deliveries

import (
	"context"
	"time"

	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// Parents is what the handlers need of client.Parents.
type Parents interface {
	Offspring(ctx context.Context, queue, delivery, name string) (queue.Offspring, error)
	PushChildren(ctx context.Context, queue, delivery string, fan client.FanOut) (queue.Offspring, error)
	AwaitChildren(ctx context.Context, queue, delivery, name string, timeout time.Duration) (ended *queue.Step, err error)
}

func readFanOut(c *call.Call) (client.FanOut, error) {
	fan, err := outbox.ReadFanOut(c.Body)
	return fan, call.Refused(c.Subject, err)
}

func (s *subject) pushChildren(c *call.Call, fan client.FanOut) (queuejson.Offspring, error) {
	if _, err := s.deliveryOf(c); err != nil {
		return queuejson.Offspring{}, err
	}

	o, err := s.Parents.PushChildren(c.Ctx, c.Name, c.ID, fan)
	return queuejson.OfOffspring(o), call.Refused(c.Subject, err)
}

func (s *subject) offspring(c *call.Call) (queuejson.Offspring, error) {
	var step string
	if err := c.ReadText("name", &step); err != nil {
		return queuejson.Offspring{}, err
	}
	if _, err := s.deliveryOf(c); err != nil {
		return queuejson.Offspring{}, err
	}

	o, err := s.Parents.Offspring(c.Ctx, c.Name, c.ID, step)
	return queuejson.OfOffspring(o), call.Refused(c.Subject, err)
}

func (s *subject) awaitChildren(c *call.Call, asked api.Await) (queuejson.Suspension, error) {
	if err := s.takeReport(c, asked.AttemptReport); err != nil {
		return queuejson.Suspension{}, err
	}

	ended, err := s.Parents.AwaitChildren(c.Ctx, c.Name, c.ID, asked.Name, timeoutOfWait(asked))
	return queuejson.OfSuspension(ended), call.Refused(c.Subject, err)
}
