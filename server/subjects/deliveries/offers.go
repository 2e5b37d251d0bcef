package deliveries

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/workers"
)

// Polls is what the handlers need of workers.Remote.
type Polls interface {
	Poll(ctx context.Context, asked workers.Poll, wait time.Duration) (*queue.Delivery, error)
	PollWith(ctx context.Context, asked workers.Poll, settle func() error) (*queue.Delivery, error)
	Admit(asked workers.Poll) bool
	Expand(queues []string) []string
	IsStopping(worker string) bool
}

// Leases is what the handlers need of client.Remote.
type Leases interface {
	Pollable(ctx context.Context, queues []string) error
	Offerable(queues []string) bool
	Accept(ctx context.Context, name, offer string, terms client.Terms) (*queue.Delivery, error)
	Payload(ctx context.Context, d *queue.Delivery) (string, error)
	Decline(ctx context.Context, name, offer string) error
	Held(ctx context.Context, delivery string) (*queue.Delivery, error)
	Settle(ctx context.Context, d *queue.Delivery, e client.Ending) error
	AckLate(ctx context.Context, name, delivery string, last client.Report) error
	TouchOn(ctx context.Context, d *queue.Delivery, terms client.Terms) error
	Free(ctx context.Context, name, job, only string) (worker string, err error)

	Report(d *queue.Delivery, progress *queuejson.Progress, output string)

	ShouldAcceptNext(d *queue.Delivery, next client.Next) bool
	AckAndAccept(ctx context.Context, d *queue.Delivery, last client.Report, next client.Next) (*queue.Delivery, error)
	AcceptAgain(ctx context.Context, acked, worker string) (*queue.Delivery, error)
	Withdrawn(ctx context.Context, d *queue.Delivery) (offer string, err error)

	Refill(ctx context.Context, asked client.Refill) ([]queue.Delivery, error)
}

// timeToAnswer is how long before the end of its call the wait of a poll is over.
const timeToAnswer = 500 * time.Millisecond

func (s *subject) poll(c *call.Call, asked api.Poll) (api.Offered, error) {
	if err := s.Leases.Pollable(c.Ctx, asked.Queues); err != nil {
		return api.Offered{}, call.Refused("the poll", err)
	}

	end, _ := c.Ctx.Deadline()
	wait := min(call.Duration(asked.Wait), time.Until(end)-timeToAnswer)
	offer, err := s.Polls.Poll(c.Ctx, pollOf(c, asked.Worker, asked.Release, asked.Queues), wait)
	switch {
	case errors.Is(err, api.ErrOtherCluster):
		return api.Offered{}, call.BadArgument(err)
	case err != nil:
		return api.Offered{}, call.NotNow(1, "%v; try again, or try another node", err)
	}
	return offered(offer), nil
}

// pollOf takes a queue that is named twice at its first place.
func pollOf(c *call.Call, worker api.WorkerName, release api.ReleaseName, queues api.QueueOrder) workers.Poll {
	poll := workers.Poll{Worker: string(worker), Release: string(release), IsGone: c.HasHungUp}
	for _, name := range queues {
		if !slices.Contains(poll.Queues, name) {
			poll.Queues = append(poll.Queues, name)
		}
	}
	return poll
}

func offered(offer *queue.Delivery) api.Offered {
	doc := api.Offered{Done: queuejson.Succeeded}
	if offer != nil {
		doc.Offer = &api.Offer{Queue: offer.Queue, ID: offer.ID()}
	}
	return doc
}

func (s *subject) accept(c *call.Call) (api.Delivery, error) {
	asked, err := call.Object[api.Accept](c)
	if err != nil {
		return api.Delivery{}, err
	}

	terms := client.Terms{Worker: string(asked.Worker), Timeout: call.Duration(asked.Timeout), Renews: asked.Renews}
	d, err := s.acceptUnlessStopping(c, terms)
	if err != nil {
		return api.Delivery{}, call.Refused(c.Subject, err)
	}
	payload, err := s.Leases.Payload(c.Ctx, d)
	return delivered(d, payload), call.Refused(c.Subject, err)
}

func (s *subject) acceptUnlessStopping(c *call.Call, terms client.Terms) (*queue.Delivery, error) {
	defer s.Supervisors.BeginAccept(terms.Worker)()

	// An offer that is no longer open may be one that this worker has accepted, so a repeat goes on.
	if s.Polls.IsStopping(terms.Worker) {
		if err := s.Leases.Decline(c.Ctx, c.Name, c.ID); !errors.Is(err, client.ErrNoOffer) {
			return nil, cmp.Or(err, client.ErrNoOffer)
		}
	}
	return s.Leases.Accept(c.Ctx, c.Name, c.ID, terms)
}

func delivered(d *queue.Delivery, payload string) api.Delivery {
	return api.Delivery{
		Message: queuejson.OfDelivery(d, payload), Name: d.Name, Timeout: d.Timeout.Seconds(), IsLast: d.Last,
		IsRenewed: d.IsRenewed(), AcceptsNext: true, TakesReports: true,
	}
}

func (s *subject) decline(c *call.Call) (queuejson.Done, error) {
	return queuejson.Succeeded, call.Refused(c.Subject, s.Leases.Decline(c.Ctx, c.Name, c.ID))
}
