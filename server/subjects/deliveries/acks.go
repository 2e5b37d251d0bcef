package deliveries

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/call"
)

// acks ends the attempts that have succeeded. Unlike other outcomes, an ack may come late, and may accept the next job.
type acks struct{ deliveries }

func (h acks) handler() call.Handler {
	return call.WithPayloads(api.AckDelivery, h.serve, func(a *api.Acked) []*string {
		if a.Delivery == nil {
			return nil
		}
		return []*string{&a.Delivery.Payload}
	})
}

func (h acks) serve(c *call.Call) (api.Acked, error) {
	asked, err := call.Object[api.Ack](c)
	if err != nil {
		return api.Acked{}, err
	}

	answer, err := h.ack(c, asked)
	if errors.Is(err, queue.ErrNotHeld) && asked.AcceptsNext() { // it may be a repeat
		answer, err = h.repeat(c, asked.Next.Worker)
	}
	return answer, call.Refused(c.Subject, err)
}

func (h acks) ack(c *call.Call, asked api.Ack) (api.Acked, error) {
	last := client.Report{Progress: asked.Progress, Output: asked.Output, Result: asked.Result}
	d, err := findDelivery(c, h.leases)
	switch {
	case errors.Is(err, queue.ErrNotHeld):
		return api.Acked{Offered: offered(nil)}, h.leases.AckLate(c.Ctx, c.Name, c.ID, last)
	case err != nil:
		return api.Acked{}, err
	}

	if asked.AcceptsNext() {
		defer h.supervisors.BeginAccept(string(asked.Next.Worker))()
		if next := nextOf(h.polls, asked.Next); h.mayAccept(c, d, asked.Next, next) {
			return accepted(h.leases.AckAndAccept(c.Ctx, d, last, next))
		}
	}

	offer, err := h.settleAndPoll(c, d, asked.Next, client.Ending{Op: command.Ack, Report: last})
	return api.Acked{Offered: offered(offer)}, err
}

func (h acks) repeat(c *call.Call, worker api.WorkerName) (api.Acked, error) {
	d, err := h.leases.AcceptAgain(c.Ctx, c.ID, string(worker))
	if err != nil {
		return api.Acked{}, err
	}

	offer, err := h.leases.Withdrawn(c.Ctx, d)
	if offer == "" {
		return accepted(d, err)
	}
	answer := offered(d)
	answer.Offer.ID = offer
	return api.Acked{Offered: answer}, nil
}

func (h acks) mayAccept(c *call.Call, d *queue.Delivery, asked *api.Next, next client.Next) bool {
	return h.leases.Offerable(asked.Queues) && h.leases.ShouldAcceptNext(d, next) &&
		h.polls.Admit(pollOf(c, asked.Worker, asked.Release, asked.Queues))
}

func nextOf(polls Polls, next *api.Next) client.Next {
	terms := client.Terms{Worker: string(next.Worker), Timeout: call.Duration(next.Timeout), Renews: next.Renews}
	return client.Next{Terms: terms, Queues: polls.Expand(next.Queues)}
}

// accepted answers with the delivery that an ack has accepted, if any. Its payload is never a shelved one.
func accepted(d *queue.Delivery, err error) (api.Acked, error) {
	answer := api.Acked{Offered: offered(nil)}
	if err == nil && d != nil {
		answer.Delivery = new(delivered(d, string(d.Payload)))
	}
	return answer, err
}
