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

// Steps is what the handlers need of client.Stepper.
type Steps interface {
	Steps(ctx context.Context, queue, delivery string) ([]queue.Step, error)
	KeepStep(ctx context.Context, queue, delivery string, w client.Work) (earlier *queue.Step, err error)
	Sleep(ctx context.Context, queue, delivery, name string, d time.Duration) (ended *queue.Step, err error)
	WaitFor(ctx context.Context, queue, delivery, name string, timeout time.Duration) (ended *queue.Step, err error)
}

func (s *subject) listSteps(c *call.Call) (queuejson.ListedSteps, error) {
	if _, err := s.deliveryOf(c); err != nil {
		return queuejson.ListedSteps{}, err
	}

	all, err := s.Steps.Steps(c.Ctx, c.Name, c.ID)
	return queuejson.OfListedSteps(all), call.Refused(c.Subject, err)
}

func readStep(c *call.Call) (client.Work, error) {
	work, err := outbox.ReadStep(c.Body)
	return work, call.Refused(c.Subject, err)
}

func (s *subject) keepStep(c *call.Call, work client.Work) (queuejson.KeptStep, error) {
	if _, err := s.deliveryOf(c); err != nil {
		return queuejson.KeptStep{}, err
	}

	earlier, err := s.Steps.KeepStep(c.Ctx, c.Name, c.ID, work)
	return queuejson.OfKeptStep(work.Result, earlier), call.Refused(c.Subject, err)
}

func (s *subject) sleep(c *call.Call, asked api.Sleep) (queuejson.Suspension, error) {
	if err := s.takeReport(c, asked.AttemptReport); err != nil {
		return queuejson.Suspension{}, err
	}

	ended, err := s.Steps.Sleep(c.Ctx, c.Name, c.ID, asked.Name, call.Duration(asked.Delay))
	return queuejson.OfSuspension(ended), call.Refused(c.Subject, err)
}

func (s *subject) awaitSignal(c *call.Call, asked api.Await) (queuejson.Suspension, error) {
	if err := s.takeReport(c, asked.AttemptReport); err != nil {
		return queuejson.Suspension{}, err
	}

	ended, err := s.Steps.WaitFor(c.Ctx, c.Name, c.ID, asked.Name, timeoutOfWait(asked))
	return queuejson.OfSuspension(ended), call.Refused(c.Subject, err)
}

func timeoutOfWait(asked api.Await) time.Duration {
	if asked.Timeout == nil {
		return queue.Forever
	}
	return call.Duration(*asked.Timeout)
}
