package handlers

import (
	"context"
	"time"

	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/queue/queuejson"
	"pogod/server/admin/call"
	"pogod/server/api"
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
		h.ifHeld(call.Answer(api.ListSteps, h.list)),
		h.ifHeld(call.WithReader(api.KeepStep, readStep, h.keep)),
		h.ifHeld(call.WithBody(api.SleepDelivery, h.sleep)),
		h.ifHeld(call.WithBody(api.AwaitSignal, h.wait)),
	}
}

// ifHeld runs a handler only for the delivery of a remote worker.
func (h steps) ifHeld(next call.Handler) call.Handler {
	return call.Handler{Route: next.Route, Serve: func(c *call.Call) error {
		if _, err := deliveryOf(c, h.leases); err != nil {
			return err
		}
		return next.Serve(c)
	}}
}

func (h steps) list(c *call.Call) (queuejson.ListedSteps, error) {
	all, err := h.client.Steps(c.Ctx, c.Name, c.ID)
	return queuejson.OfListedSteps(all), refused(c.Subject, err)
}

func readStep(c *call.Call) (client.Work, error) {
	work, err := outbox.ReadStep(c.Body)
	return work, refused(c.Subject, err)
}

func (h steps) keep(c *call.Call, work client.Work) (queuejson.KeptStep, error) {
	earlier, err := h.client.KeepStep(c.Ctx, c.Name, c.ID, work)
	return queuejson.OfKeptStep(work.Result, earlier), refused(c.Subject, err)
}

func (h steps) sleep(c *call.Call, asked api.Sleep) (queuejson.Suspension, error) {
	ended, err := h.client.Sleep(c.Ctx, c.Name, c.ID, asked.Name, duration(asked.Delay))
	return queuejson.OfSuspension(ended), refused(c.Subject, err)
}

func (h steps) wait(c *call.Call, asked api.Await) (queuejson.Suspension, error) {
	timeout := queue.Forever
	if asked.Timeout != nil {
		timeout = duration(*asked.Timeout)
	}
	ended, err := h.client.WaitFor(c.Ctx, c.Name, c.ID, asked.Name, timeout)
	return queuejson.OfSuspension(ended), refused(c.Subject, err)
}
