package client

import (
	"context"
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/storage"
)

// Refill is what a supervisor asks for the tray of one process.
type Refill struct {
	Acks, Unstarted []queuejson.DeliveryName
	Next                   // for further jobs
	Count           uint64 // how many of those; 0: none
}

// Refill acks and gives back deliveries, and accepts further jobs, all in one entry. It skips a delivery that no remote
// worker holds, because the call may be a repeat.
func (r *Remote) Refill(ctx context.Context, asked Refill) (accepted []queue.Delivery, err error) {
	if !r.replica.Features().HasTrays() {
		asked.Count = 0
	}

	var plan refillPlan
	err = r.replica.readHeld(ctx, func(state *queue.Reader, _ *storage.Tx) error {
		plan = planRefill(state, asked)
		if len(plan.acked)+len(plan.unstarted) < len(asked.Acks)+len(asked.Unstarted) {
			return queue.ErrNotHeld // this node may lag
		}
		return nil
	})
	if errors.Is(err, queue.ErrNotHeld) {
		err = r.ackLateAmong(ctx, plan.late)
	}
	if err != nil {
		return nil, err
	}

	cmds := plan.settlements()
	if plan.accepts {
		ahead := &command.Command{Op: command.AcceptAhead, Key: queue.JoinNames(asked.Queues), Count: asked.Count}
		cmds = append(cmds, r.withTerms(ahead, asked.Terms))
	}
	if len(cmds) == 0 {
		return nil, nil
	}

	results, err := r.replica.proposer.ProposeAll(ctx, cmds, nil)
	if err != nil {
		return nil, err
	}
	r.reportAcks(plan.acked, results)
	if !plan.accepts {
		return nil, nil
	}
	return r.acceptedAhead(ctx, results[len(results)-1])
}

// refillPlan is a Refill as this node's copy sees it.
type refillPlan struct {
	acked, unstarted []queue.Delivery
	late             []queuejson.DeliveryName // the acks whose deliveries are not held
	accepts          bool
}

func planRefill(state *queue.Reader, asked Refill) refillPlan {
	find := func(names []queuejson.DeliveryName) (held []queue.Delivery, others []queuejson.DeliveryName) {
		held = make([]queue.Delivery, 0, len(names))
		for _, name := range names {
			job, lease, _ := queue.ParseDeliveryID(name.ID) // no delivery has the zero id
			if d, err := state.Remote().Find(job, lease); err == nil {
				held = append(held, d)
			} else {
				others = append(others, name)
			}
		}
		return held, others
	}

	p := refillPlan{accepts: asked.Count > 0 && state.MayAcceptAhead(asked.Queues)}
	p.acked, p.late = find(asked.Acks)
	p.unstarted, _ = find(asked.Unstarted)
	return p
}

// ackLateAmong acks those of the deliveries whose leases have run out, while their jobs still wait.
func (r *Remote) ackLateAmong(ctx context.Context, names []queuejson.DeliveryName) error {
	for _, name := range names {
		if err := r.AckLate(ctx, name.Queue, name.ID, Report{}); err != nil && !errors.Is(err, queue.ErrNotHeld) {
			return err
		}
	}
	return nil
}

// settlements returns the acks first.
func (p *refillPlan) settlements() []*command.Command {
	cmds := make([]*command.Command, 0, len(p.acked)+len(p.unstarted)+1)
	for i := range p.acked {
		cmds = append(cmds, Ending{Op: command.Ack}.command(&p.acked[i]))
	}
	for i := range p.unstarted {
		cmds = append(cmds, p.unstarted[i].Release(command.Unstarted, ""))
	}
	return cmds
}

func (r *Remote) reportAcks(acked []queue.Delivery, results []command.Result) {
	now := r.replica.Now()
	for i := range acked {
		if r.OnSettled != nil && results[i].Code == command.Accepted {
			r.OnSettled(&acked[i], time.Duration(now-acked[i].ReservedAt)*time.Millisecond)
		}
	}
}

func (r *Remote) acceptedAhead(ctx context.Context, result command.Result) (all []queue.Delivery, err error) {
	if result.Count == 0 {
		return nil, nil
	}
	if err := r.replica.requireOwnWrites(ctx); err != nil {
		return nil, afterAccept(err)
	}

	err = r.replica.Consult(func(state *queue.Reader, _ *storage.Tx) error {
		all = state.Remote().Ahead(result)
		return nil
	})
	return all, afterAccept(err)
}
