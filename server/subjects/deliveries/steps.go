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

// steps keeps the steps of remote workers' jobs, and lets those sleep and wait.
type steps struct {
	leases Leases
	client Steps
}

func (h steps) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ListSteps, h.list),
		call.WithReader(api.KeepStep, readStep, h.keep),
		call.WithBody(api.SleepDelivery, h.sleep),
		call.WithBody(api.AwaitSignal, h.wait),
	}
}

func (h steps) list(c *call.Call) (queuejson.ListedSteps, error) {
	if _, err := deliveryOf(c, h.leases); err != nil {
		return queuejson.ListedSteps{}, err
	}

	all, err := h.client.Steps(c.Ctx, c.Name, c.ID)
	return queuejson.OfListedSteps(all), call.Refused(c.Subject, err)
}

func readStep(c *call.Call) (client.Work, error) {
	work, err := outbox.ReadStep(c.Body)
	return work, call.Refused(c.Subject, err)
}

func (h steps) keep(c *call.Call, work client.Work) (queuejson.KeptStep, error) {
	if _, err := deliveryOf(c, h.leases); err != nil {
		return queuejson.KeptStep{}, err
	}

	earlier, err := h.client.KeepStep(c.Ctx, c.Name, c.ID, work)
	return queuejson.OfKeptStep(work.Result, earlier), call.Refused(c.Subject, err)
}

func (h steps) sleep(c *call.Call, asked api.Sleep) (queuejson.Suspension, error) {
	if err := takeReport(c, h.leases, asked.AttemptReport); err != nil {
		return queuejson.Suspension{}, err
	}

	ended, err := h.client.Sleep(c.Ctx, c.Name, c.ID, asked.Name, call.Duration(asked.Delay))
	return queuejson.OfSuspension(ended), call.Refused(c.Subject, err)
}

func (h steps) wait(c *call.Call, asked api.Await) (queuejson.Suspension, error) {
	if err := takeReport(c, h.leases, asked.AttemptReport); err != nil {
		return queuejson.Suspension{}, err
	}

	ended, err := h.client.WaitFor(c.Ctx, c.Name, c.ID, asked.Name, timeoutOfWait(asked))
	return queuejson.OfSuspension(ended), call.Refused(c.Subject, err)
}

func timeoutOfWait(asked api.Await) time.Duration {
	if asked.Timeout == nil {
		return queue.Forever
	}
	return call.Duration(*asked.Timeout)
}
