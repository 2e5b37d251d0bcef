package deliveries

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/call"
)

// serveAck ends an attempt that has succeeded. Unlike other outcomes, an ack may come late, and may accept the next
// job.
func (s *subject) serveAck(c *call.Call) (api.Acked, error) {
	asked, err := call.Object[api.Ack](c)
	if err != nil {
		return api.Acked{}, err
	}

	answer, err := s.ack(c, asked)
	if errors.Is(err, queue.ErrNotHeld) && asked.AcceptsNext() { // it may be a repeat
		answer, err = s.repeatAck(c, asked.Next.Worker)
	}
	return answer, call.Refused(c.Subject, err)
}

func (s *subject) ack(c *call.Call, asked api.Ack) (api.Acked, error) {
	last := client.Report{Progress: asked.Progress, Output: asked.Output, Result: asked.Result}
	d, err := s.findDelivery(c)
	switch {
	case errors.Is(err, queue.ErrNotHeld):
		return api.Acked{Offered: offered(nil)}, s.Leases.AckLate(c.Ctx, c.Name, c.ID, last)
	case err != nil:
		return api.Acked{}, err
	}

	if asked.AcceptsNext() {
		defer s.Supervisors.BeginAccept(string(asked.Next.Worker))()
		if next := s.nextOf(asked.Next); s.mayAccept(c, d, asked.Next, next) {
			return accepted(s.Leases.AckAndAccept(c.Ctx, d, last, next))
		}
	}

	offer, err := s.settleAndPoll(c, d, asked.Next, client.Ending{Op: command.Ack, Report: last})
	return api.Acked{Offered: offered(offer)}, err
}

func (s *subject) repeatAck(c *call.Call, worker api.WorkerName) (api.Acked, error) {
	d, err := s.Leases.AcceptAgain(c.Ctx, c.ID, string(worker))
	if err != nil {
		return api.Acked{}, err
	}

	offer, err := s.Leases.Withdrawn(c.Ctx, d)
	if offer == "" {
		return accepted(d, err)
	}
	answer := offered(d)
	answer.Offer.ID = offer
	return api.Acked{Offered: answer}, nil
}

func (s *subject) mayAccept(c *call.Call, d *queue.Delivery, asked *api.Next, next client.Next) bool {
	return s.Leases.Offerable(asked.Queues) && s.Leases.ShouldAcceptNext(d, next) &&
		s.Polls.Admit(pollOf(c, asked.Worker, asked.Release, asked.Queues))
}

func (s *subject) nextOf(next *api.Next) client.Next {
	terms := client.Terms{Worker: string(next.Worker), Timeout: call.Duration(next.Timeout), Renews: next.Renews}
	return client.Next{Terms: terms, Queues: s.Polls.Expand(next.Queues)}
}

func payloadOfAck(a *api.Acked) []*string {
	if a.Delivery == nil {
		return nil
	}
	return []*string{&a.Delivery.Payload}
}

// accepted answers with the delivery that an ack has accepted, if any. Its payload is never a shelved one.
func accepted(d *queue.Delivery, err error) (api.Acked, error) {
	answer := api.Acked{Offered: offered(nil)}
	if err == nil && d != nil {
		answer.Delivery = new(delivered(d, string(d.Payload)))
	}
	return answer, err
}
