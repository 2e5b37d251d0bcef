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
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/workers/attempts"
	"pogod/workers/joblog"
	"pogod/workers/progress"
)

// deliveryList is the answer to one call of pogo_queue_reserve_many. One round of reconcile fills it.
type deliveryList struct {
	attempts []*attempts.Attempt // never empty
	most     int
	bytes    int // of their messages; shelved payloads count unquoted
}

// hasRoomFor reports whether the caller wants another job, and its answer has room for this one.
func (l *deliveryList) hasRoomFor(d *queue.Delivery) bool {
	return len(l.attempts) < l.most && l.bytes+messageSize(d) < link.MaxFrame
}

func (l *deliveryList) add(a *attempts.Attempt) {
	l.attempts = append(l.attempts, a)
	l.bytes += messageSize(&a.Delivery)
}

// messageOverhead bounds what a message has beside its payload, in bytes.
const messageOverhead = 2 << 10

func messageSize(d *queue.Delivery) int {
	const worst = 6 // bytes of JSON for one
	if len(d.Payload) <= messageOverhead {
		return messageOverhead + worst*len(d.Payload) + d.Shelved
	}
	return messageOverhead + queuejson.QuotedSize(d.Payload)
}

// deliver hands the attempt to its runner and starts its time-out.
func (rs *Runners) deliver(a *attempts.Attempt) {
	r := runnerOf(a)
	if r.execution != nil {
		rs.attempts.StartTimeout(a)
		rs.wg.Go(func() { // ended with the program, by its time-out or by InterruptAll
			cause, reason := rs.programs.execute(r.execution, a)
			rs.finish(a, cause, reason)
		})
		return
	}
	rs.send(&parcel{attempts: []*attempts.Attempt{a}})
}

// roomWithin is how long jobs wait for the node's memory before they go back. Their leases run meanwhile.
const roomWithin = 3 * time.Second

// send delivers a parcel. It waits neither for the data file, nor for the peer to read.
func (rs *Runners) send(p *parcel) {
	if p.shelved() > 0 {
		rs.wg.Go(func() { rs.sendShelved(p) }) // ended when the runner reads, or its connection closes
		return
	}

	conn := runnerOf(p.attempts[0]).conn
	switch body, begins := rs.begin(p); {
	case !begins:
	case len(body) <= link.InlineAnswer:
		rs.sent(p, conn.Answer(1, body))
	default:
		rs.wg.Go(func() { rs.sent(p, conn.Answer(1, body)) }) // likewise
	}
}

func (rs *Runners) sendShelved(p *parcel) {
	claim := rs.cfg.Budget.For(memory.Local)
	defer claim.Free()
	ctx, cancel := context.WithTimeout(context.Background(), roomWithin)
	defer cancel()
	if claim.Take(ctx, p.shelved()) != nil {
		rs.withhold(p.attempts, command.Unstarted, "")
		return
	}

	if body, begins := rs.begin(p); begins {
		rs.sent(p, link.Holding{Conn: runnerOf(p.attempts[0]).conn, Claim: &claim}.Answer(1, body))
	}
}

// begin returns the body of a parcel's answer, and starts its attempts. If they cannot begin, it ends them.
func (rs *Runners) begin(p *parcel) (body []byte, begins bool) {
	first := p.attempts[0]
	wasShelved := p.shelved() > 0
	body, dropped, err := p.pack(rs.cfg.Payloads)
	if len(dropped) > 0 {
		rs.wg.Go(func() { rs.finishUnseen(dropped, command.Unstarted, "") }) // ended by settleTimeout
	}
	if errors.Is(err, link.ErrTooLong) { // only a job that is alone can be too large
		rs.undeliverable(first, err)
		return nil, false
	}

	isOver := func(a *attempts.Attempt) bool { return wasShelved && !rs.attempts.Loaded(a) }
	isUnrecorded := func(a *attempts.Attempt) bool { // an offer begins when it is accepted
		return !rs.attempts.State(a).Tentative && !recordBegun(rs.cfg.Progress, rs.cfg.Log, a)
	}
	if err != nil || slices.ContainsFunc(p.attempts, isOver) || slices.ContainsFunc(p.attempts, isUnrecorded) {
		rs.withhold(p.attempts, command.Unstarted, "")
		return nil, false
	}

	// Nothing can interrupt a reserver: the state frees its job.
	if runnerOf(first).reserver == nil && first.Delivery.Timeout > 0 {
		rs.attempts.StartTimeout(first)
	}
	return body, true
}

// sent takes the error of a parcel's answer.
func (rs *Runners) sent(p *parcel, err error) {
	if err == nil {
		return
	}
	for _, a := range p.attempts { // the runner is gone before it could start: Closed removes it
		rs.wg.Go(func() { rs.finish(a, command.Unstarted, "") }) // ended by settleTimeout
	}
}

// undeliverable ends an attempt whose message will never fit. It counts: if the job were given back, it would be
// delivered again at once, without end.
func (rs *Runners) undeliverable(a *attempts.Attempt, err error) {
	joblog.For(rs.cfg.Log, &a.Delivery).Error("a job cannot be delivered", "error", err)
	rs.attempts.Charge(a)
	rs.withhold([]*attempts.Attempt{a}, command.Broke, err.Error())
}

// withhold ends attempts of one connection that were not delivered. Its call goes on without them.
func (rs *Runners) withhold(all []*attempts.Attempt, cause command.Cause, reason string) {
	r := runnerOf(all[0])
	rs.wg.Go(func() { // ended by settleTimeout
		rs.finishUnseen(all, cause, reason)
		if r.reserver != nil {
			_ = r.conn.Answer(1, nothing) // a connection that is gone needs no answer
			return
		}
		rs.setFree(r)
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
