package client

import (
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// The job that an ack has accepted may be deleted, paused or expired by the time that ack is repeated. The repeat must
// not give the job back: it may be a try that a frozen node has kept, while the worker has got the job from another.
// So it answers with an offer that cannot be accepted. A worker that names this offer shows that it has not begun.

// withdrawnSuffix follows the id of a delivery in such an offer.
const withdrawnSuffix = "-withdrawn"

// Withdrawn returns the offer that must replace a delivery from AcceptAgain, or "".
func (r *Remote) Withdrawn(ctx context.Context, d *queue.Delivery) (offer string, err error) {
	if err := r.replica.requireOwnWrites(ctx); err != nil {
		return "", afterAccept(err)
	}

	err = r.replica.Consult(func(state *queue.Reader, _ *storage.Tx) error {
		if !state.MayBegin(d.Lease, r.replica.Now()) {
			offer = d.ID() + withdrawnSuffix
		}
		return nil
	})
	return offer, afterAccept(err)
}

// giveBack ends the delivery of such an offer. Errors: ErrNoOffer.
func (r *Remote) giveBack(ctx context.Context, name, delivery string) error {
	d, err := r.Held(ctx, delivery)
	switch {
	case errors.Is(err, queue.ErrNotHeld), err == nil && d.Queue != name:
		return ErrNoOffer
	case err != nil:
		return err
	}
	_, err = r.propose(ctx, d.Release(command.Unstarted, ""), ErrNoOffer)
	return err
}
