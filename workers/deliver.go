package workers

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/workers/attempts"
	"pogod/workers/joblog"
	"pogod/workers/progress"
)

// roomWithin is how long jobs wait for the node's memory before they go back. Their leases run meanwhile.
const roomWithin = 3 * time.Second

// send delivers a batch. It waits neither for the data file, nor for the peer to read.
func (rs *Runners) send(p *deliveryBatch) {
	if p.shelved() > 0 {
		rs.wg.Go(func() { rs.sendShelved(p) }) // ended when the runner reads, or its connection closes
		return
	}

	switch body, begins := rs.begin(p); {
	case !begins:
	case len(body) <= link.InlineAnswer:
		rs.sent(p, p.conn.Answer(codeGoOn, body))
	default:
		rs.wg.Go(func() { rs.sent(p, p.conn.Answer(codeGoOn, body)) }) // likewise
	}
}

func (rs *Runners) sendShelved(p *deliveryBatch) {
	claim := rs.cfg.Budget.For(memory.Local)
	defer claim.Free()
	ctx, cancel := context.WithTimeout(context.Background(), roomWithin)
	defer cancel()
	if claim.Take(ctx, p.shelved()) != nil {
		rs.withhold(p, command.Unstarted, "")
		return
	}

	if body, begins := rs.begin(p); begins {
		rs.sent(p, link.Holding{Conn: p.conn, Claim: &claim}.Answer(codeGoOn, body))
	}
}

// begin returns the body of a batch's answer, and starts its attempts. If they cannot begin, it ends them.
func (rs *Runners) begin(p *deliveryBatch) (body []byte, begins bool) {
	first := p.attempts[0]
	wasShelved := p.shelved() > 0
	body, dropped, err := p.pack(rs.cfg.Payloads)
	if len(dropped) > 0 {
		rs.wg.Go(func() { rs.finishUnseen(dropped, command.Unstarted, "") }) // ended by settleTimeout
	}
	if errors.Is(err, link.ErrTooLong) { // only a job that is alone can be too large
		rs.undeliverable(p, err)
		return nil, false
	}

	isOver := func(a *attempts.Attempt) bool { return wasShelved && !rs.attempts.Loaded(a) }
	isUnrecorded := func(a *attempts.Attempt) bool { // a tentative one begins when it is accepted
		return !rs.attempts.State(a).Tentative && !recordBegun(rs.cfg.Progress, rs.cfg.Log, a)
	}
	if err != nil || slices.ContainsFunc(p.attempts, isOver) || slices.ContainsFunc(p.attempts, isUnrecorded) {
		rs.withhold(p, command.Unstarted, "")
		return nil, false
	}

	rs.startTimeout(first)
	return body, true
}

// startTimeout leaves out a reserver, which nothing can interrupt: the state frees its job.
func (rs *Runners) startTimeout(a *attempts.Attempt) {
	if !rs.attempts.State(a).Held && a.Delivery.Timeout > 0 {
		rs.attempts.StartTimeout(a)
	}
}

// sent takes the error of a batch's answer.
func (rs *Runners) sent(p *deliveryBatch, err error) {
	if err != nil { // the runner is gone before it could start: Closed removes it
		rs.wg.Go(func() { rs.finishUnseen(p.attempts, command.Unstarted, "") }) // ended by settleTimeout
	}
}

// undeliverable ends an attempt whose message will never fit. It counts: if the job were given back, it would be
// delivered again at once, without end.
func (rs *Runners) undeliverable(p *deliveryBatch, err error) {
	a := p.attempts[0]
	joblog.For(rs.cfg.Log, &a.Delivery).Error("a job cannot be delivered", "error", err)
	rs.attempts.Charge(a)
	rs.withhold(p, command.Broke, err.Error())
}

// withhold ends the attempts of a batch that is not delivered.
func (rs *Runners) withhold(p *deliveryBatch, cause command.Cause, reason string) {
	rs.wg.Go(func() { // ended by settleTimeout
		rs.finishUnseen(p.attempts, cause, reason)
		p.withheld()
	})
}

// finishUnseen ends attempts that no script has seen, and waits until they are released.
func (rs *Runners) finishUnseen(all []*attempts.Attempt, cause command.Cause, reason string) {
	ctx, cancel := settleContext()
	defer cancel()
	rs.finishAll(ctx, all, cause, reason)
	rs.signal()
}

// recordBegun reports whether the attempt may begin. If the record lacked it, its job would be given back after a kill,
// and run again although it has only one try.
func recordBegun(record *progress.Record, log *slog.Logger, a *attempts.Attempt) bool {
	err := record.Begun(a.Delivery.Lease)
	if err != nil {
		joblog.For(log, &a.Delivery).Error("a job cannot begin", "error", err)
	}
	return err == nil
}
