package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/storage"
)

// Remote makes the calls of remote workers. It remembers nothing, so any node serves any call, and each may be repeated.
// All fail with the errors of Proposer.
type Remote struct {
	// OnSettled is called after each Settle that has ended an attempt. It is optional; set it before the first call.
	OnSettled func(d *queue.Delivery, ran time.Duration)
	// OnCall is called with the name of a worker that has accepted a job, or has named its delivery. Likewise.
	OnCall func(worker string)

	replica *Replica
	reports *ReportWriter
}

// ErrNoOffer is the ErrNotHeld of an offer.
var ErrNoOffer error = offerGone{}

type offerGone struct{}

func (offerGone) Unwrap() error { return queue.ErrNotHeld }
func (offerGone) Error() string {
	return "this offer is not open: it has gone back, it was accepted, or the id is not that of an offer; poll again"
}

// Pollable checks that offers may be made from these queues. It fails as Replica.Reservable does.
func (r *Remote) Pollable(ctx context.Context, queues []string) error {
	return r.replica.Reservable(ctx, queues)
}

// Offerable is Pollable without a wait, for a worker that holds a delivery.
func (r *Remote) Offerable(queues []string) bool { return r.replica.checkQueues(queues) == nil }

// Terms are those on which a remote worker accepts a job.
type Terms struct {
	Worker  string
	Timeout time.Duration // for a job that has none of its own; 0: its queue's
	Renews  bool          // a job without a time-out may get a short lease
}

func (r *Remote) withTerms(cmd *command.Command, t Terms) *command.Command {
	cmd.Worker = t.Worker
	cmd.Delay = millis(t.Timeout)
	cmd.Renews = t.Renews && r.replica.Features().RenewsLeases()
	return cmd
}

// Accept begins the attempt of an offered job. Errors: ErrUnknownQueue, ErrNoOffer, ErrRemoteLimit, memory.ErrBusy.
func (r *Remote) Accept(ctx context.Context, name, offer string, terms Terms) (*queue.Delivery, error) {
	if delivery, isWithdrawn := strings.CutSuffix(offer, withdrawnSuffix); isWithdrawn {
		return nil, cmp.Or(r.giveBack(ctx, name, delivery), ErrNoOffer)
	}

	cmd := r.withTerms(onLease(&command.Command{Op: command.Accept, Queue: name}, offer), terms)
	if err := r.prepareAccept(ctx, cmd); err != nil {
		return nil, err
	}
	result, err := r.replica.operate(ctx, cmd)
	switch {
	case err != nil:
		return nil, err
	case result.Code == command.Full:
		return nil, queue.ErrRemoteLimit
	case result.Code != command.Accepted:
		return nil, ErrNoOffer
	}

	d, err := r.find(ctx, cmd.Job, result.NewLease())
	return d, afterAccept(err)
}

// prepareAccept weighs the command, and waits for the memory that its answer needs. An offer that runs out meanwhile
// costs its job nothing, unlike a lease.
func (r *Remote) prepareAccept(ctx context.Context, cmd *command.Command) error {
	err := r.replica.weigh(cmd)
	if err == nil && cmd.Moves == 0 { // this node may lag behind the one that has made the offer
		if r.replica.CatchUp(ctx) != nil {
			return fmt.Errorf("%w: this node does not know the job, and cannot catch up", command.ErrNotAccepted)
		}
		err = r.replica.weigh(cmd)
	}
	if err != nil || cmd.Moves <= queue.LargePayload {
		return err
	}
	return memory.TakeForAnswer(ctx, cmd.Moves)
}

// Payload returns that of a delivery from Accept. Errors: ErrNotHeld, command.ErrOutcomeUnknown.
func (r *Remote) Payload(ctx context.Context, d *queue.Delivery) (string, error) {
	payload, err := r.replica.PayloadOf(ctx, d)
	return payload, afterAccept(err)
}

// afterAccept is for the error of a read. The worker has the job, and must ask for it again.
func afterAccept(err error) error {
	if err != nil && !errors.Is(err, queue.ErrNotHeld) {
		return command.ErrOutcomeUnknown
	}
	return err
}

// Decline gives an offer back. Errors: ErrNoOffer.
func (r *Remote) Decline(ctx context.Context, name, offer string) error {
	if delivery, isWithdrawn := strings.CutSuffix(offer, withdrawnSuffix); isWithdrawn {
		return r.giveBack(ctx, name, delivery)
	}

	cmd := onLease(&command.Command{Op: command.Release, Queue: name, Cause: command.Unstarted}, offer)
	err := r.replica.readHeld(ctx, func(state *queue.Reader, _ *storage.Tx) error {
		d, runs := state.Delivery(name, cmd.Job)
		if !runs || d.Lease != cmd.Lease || !queue.IsOffer(d.Worker) {
			return ErrNoOffer
		}
		cmd = d.Release(command.Unstarted, "")
		return nil
	})
	if err != nil {
		return err
	}
	_, err = r.propose(ctx, cmd, ErrNoOffer)
	return err
}

// Held returns a delivery that a remote worker holds, or fails with ErrNotHeld.
func (r *Remote) Held(ctx context.Context, delivery string) (*queue.Delivery, error) {
	id, lease, ok := queue.ParseDeliveryID(delivery)
	if !ok {
		return nil, queue.ErrNotHeld
	}
	return r.find(ctx, id, lease)
}

func (r *Remote) find(ctx context.Context, id command.JobID, lease uint64) (*queue.Delivery, error) {
	var d queue.Delivery
	read := func(state *queue.Reader, _ *storage.Tx) (err error) {
		d, err = state.Remote().Find(id, lease)
		return err
	}

	// A lease that this copy has needs no wait for other writes. If it has ended, the log says so.
	err := r.replica.Consult(read)
	if err != nil {
		err = r.replica.readHeld(ctx, read)
	}

	if worker, _ := queue.RemoteName(d.Worker); err == nil && r.OnCall != nil {
		r.OnCall(worker)
	}
	return &d, err
}

// Ending is how a remote worker ends an attempt.
type Ending struct {
	Op      command.Op // Ack, Release, Fail or Postpone
	Report  Report
	Delay   time.Duration // for Release and Postpone
	Cause   command.Cause // for Release
	Holds   command.Holds // for Postpone
	Reason  string        // for Release and Fail
	Payload []byte        // likewise; empty: it stays

	LastOutput string // of the worker's process; it follows the output that the attempt has reported
}

// Settle ends the attempt of a delivery from Held. Errors: ErrNotHeld, ErrPayloadTooLarge.
func (r *Remote) Settle(ctx context.Context, d *queue.Delivery, e Ending) error {
	limit, _ := r.replica.Queues().Declared(d.Queue)
	if err := checkPayload(e.Payload, limit); err != nil {
		return err
	}

	if e.LastOutput != "" {
		reported := strings.TrimSuffix(cmp.Or(e.Report.Output, r.reportedOutput(d)), "\n")
		e.Report.Output = strings.TrimPrefix(reported+"\n"+e.LastOutput, "\n")
	}

	_, err := r.settle(ctx, d, e.command(d), e.Report)
	return err
}

func (e Ending) command(d *queue.Delivery) *command.Command {
	if e.Cause == command.Unstarted {
		return d.Release(command.Unstarted, "")
	}

	cmd := &command.Command{
		Op: e.Op, Queue: d.Queue, Job: d.Job, Lease: d.Lease,
		Delay: millis(e.Delay), Cause: e.Cause, Holds: e.Holds, Reason: CutReason(e.Reason), Payload: e.Payload,
	}
	if e.Op != command.Ack {
		cmd.Moves = d.PayloadSize()
	}
	return cmd
}

func (r *Remote) settle(ctx context.Context, d *queue.Delivery, cmd *command.Command, last Report) (command.Result, error) {
	if err := r.addReport(cmd, last); err != nil {
		return command.Result{}, err
	}

	result, err := r.propose(ctx, cmd, queue.ErrNotHeld)
	if err == nil && r.OnSettled != nil && cmd.Cause != command.Unstarted {
		r.OnSettled(d, time.Duration(r.replica.Now()-d.ReservedAt)*time.Millisecond)
	}
	return result, err
}

// AckLate acks a delivery that Held has not found. It fails with ErrNotHeld, unless that is a remote lease that has run
// out, and its job still waits.
func (r *Remote) AckLate(ctx context.Context, name, delivery string, last Report) error {
	cmd := onLease(&command.Command{Op: command.Ack, Queue: name}, delivery)
	if err := r.addReport(cmd, last); err != nil {
		return err
	}

	err := r.replica.Consult(func(state *queue.Reader, tx *storage.Tx) error {
		counts, err := state.TakesLateAck(tx, cmd)
		if err == nil && !counts { // the command could ack the job of a node's own process
			return queue.ErrNotHeld
		}
		return err
	})
	if err != nil {
		return err
	}

	if err := r.replica.weigh(cmd); err != nil {
		return err
	}
	_, err = r.propose(ctx, cmd, queue.ErrNotHeld)
	return err
}

// Touch is Attempts.Touch for a delivery from Held.
func (r *Remote) Touch(ctx context.Context, d *queue.Delivery, run time.Duration) error {
	return r.TouchOn(ctx, d, Terms{Timeout: run})
}

// TouchOn is Touch on terms that name no worker.
func (r *Remote) TouchOn(ctx context.Context, d *queue.Delivery, terms Terms) error {
	cmd := &command.Command{Op: command.Touch, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Moves: d.PayloadSize()}
	_, err := r.propose(ctx, r.withTerms(cmd, terms), queue.ErrNotHeld)
	return err
}

// Free ends the attempt of a remote worker as an interruption, and returns that worker's name. With a name in only, it
// frees the job from no other. Errors: ErrUnknownQueue, ErrNoJob, ErrNotRemote.
func (r *Remote) Free(ctx context.Context, name, job, only string) (worker string, err error) {
	d, err := r.running(ctx, name, job)
	if err != nil {
		return "", err
	}

	worker, isRemote := queue.RemoteName(d.Worker)
	switch {
	case !isRemote:
		return "", fmt.Errorf("%w: no remote worker runs it", queue.ErrNotRemote)
	case only != "" && only != worker:
		return "", fmt.Errorf("%w: the remote worker %q runs it", queue.ErrNotRemote, worker)
	}

	ended := fmt.Errorf("%w: its attempt has just ended", queue.ErrNotRemote)
	_, err = r.propose(ctx, d.Release(command.Interrupted, queue.ReasonFreed), ended)
	return worker, err
}

// FreeSilent ends the attempt of a delivery whose supervisor is silent, as an interruption. Errors: ErrNotHeld.
func (r *Remote) FreeSilent(ctx context.Context, d *queue.Delivery) error {
	_, err := r.propose(ctx, d.Release(command.Interrupted, queue.ReasonSupervisorSilent), queue.ErrNotHeld)
	return err
}

// running returns the delivery that a job has now. It is zero if the job is not reserved.
func (r *Remote) running(ctx context.Context, name, job string) (d queue.Delivery, err error) {
	if err := r.replica.CatchUp(ctx); err != nil {
		return d, err
	}

	id, _ := command.ParseJobID(job) // no job has the zero id
	err = r.replica.Consult(func(state *queue.Reader, tx *storage.Tx) error {
		d, _ = state.Delivery(name, id)
		_, err := state.Job(tx, name, id, r.replica.Now())
		return err
	})
	return d, err
}

// propose fails with notHeld if the lease of the command has ended.
func (r *Remote) propose(ctx context.Context, cmd *command.Command, notHeld error) (command.Result, error) {
	result, err := r.replica.operate(ctx, cmd)
	if err == nil && result.Code != command.Accepted {
		return result, notHeld
	}
	return result, err
}
