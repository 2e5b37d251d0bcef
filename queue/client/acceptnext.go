package client

import (
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// Next says which job an ack is to accept.
type Next struct {
	Terms
	Queues []string // strictly in this order
}

// ShouldAcceptNext reports whether AckAndAccept serves the worker of a delivery better than an offer.
func (r *Remote) ShouldAcceptNext(d *queue.Delivery, next Next) (should bool) {
	err := r.replica.Consult(func(state *queue.Reader, _ *storage.Tx) error {
		should = state.ShouldAcceptNext(d.Lease, next.Queues, next.Timeout)
		return nil
	})
	return err == nil && should
}

// AckAndAccept acks a delivery from Held, and returns the next one, or nil. Errors: ErrNotHeld.
func (r *Remote) AckAndAccept(ctx context.Context, d *queue.Delivery, last Report, next Next) (*queue.Delivery, error) {
	cmd := r.withTerms(Ending{Op: command.Ack}.command(d), next.Terms)
	cmd.Key = queue.JoinNames(next.Queues)

	result, err := r.settle(ctx, d, cmd, last)
	if err != nil || result.NewLease() == 0 {
		return nil, err
	}

	accepted, err := r.find(ctx, result.Job, result.NewLease())
	if errors.Is(err, queue.ErrNotHeld) { // as when an operator has freed it
		return nil, nil
	}
	return accepted, afterAccept(err)
}

// AcceptAgain is for an ack that has failed with ErrNotHeld. It returns the delivery that an earlier try has accepted,
// whose time begins anew. Errors: ErrNotHeld.
func (r *Remote) AcceptAgain(ctx context.Context, acked, worker string) (*queue.Delivery, error) {
	job, lease, ok := queue.ParseDeliveryID(acked)
	if !ok {
		return nil, queue.ErrNotHeld
	}
	if err := r.replica.requireOwnWrites(ctx); err != nil { // they follow the end of that lease
		return nil, afterAccept(err)
	}

	var d queue.Delivery
	err := r.replica.Consult(func(state *queue.Reader, _ *storage.Tx) (err error) {
		d, err = state.Remote().AcceptedWith(job, lease)
		return err
	})
	if err != nil {
		return nil, afterAccept(err)
	}

	asOffer := queue.Delivery{Job: d.Job, Lease: lease}
	return r.Accept(ctx, d.Queue, asOffer.ID(), Terms{Worker: worker})
}
