package workers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"strings"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/workers/attempts"
	"pogod/workers/joblog"
	"pogod/workers/progress"
)

// message is what the worker's closure gets, as JSON. The extension reads the first two fields and the last by their
// places: may_ack_async in phpext/ext/functions.c.
type message struct {
	queuejson.Message
	Ahead bool `json:"ahead,omitempty"`
}

func newMessage(a *attempts.Attempt) message {
	return message{queuejson.OfDelivery(&a.Delivery), a.Ahead}
}

// encode returns the body of the answer that delivers the attempt. It fails with link.ErrTooLong.
func encode(a *attempts.Attempt) ([]byte, error) {
	d := &a.Delivery
	switch {
	case runnerOf(a).reserver != nil:
		return appendJSON(nil, newMessage(a))
	case strings.HasPrefix(d.Queue, command.RunQueues): // for the extension itself: call_for_run in phpext/ext/worker.c
		return link.AppendDelivery(nil, d.Lease, fmt.Appendf(nil, "%s %s", d.ID(), d.Payload)), nil
	}
	return appendJSON(link.AppendDelivery(nil, d.Lease, nil), newMessage(a))
}

// appendJSON appends a message, or a list of them, to the body of an answer. It fails with link.ErrTooLong.
func appendJSON(body []byte, v any) ([]byte, error) {
	b := bytes.NewBuffer(body)
	e := json.NewEncoder(b)
	e.SetEscapeHTML(false) // an escaped byte takes six
	if err := e.Encode(v); err != nil {
		return nil, fmt.Errorf("the message of a job: %w", err)
	}

	body = bytes.TrimSuffix(b.Bytes(), []byte{'\n'})
	if len(body)+4 > link.MaxFrame {
		return nil, fmt.Errorf("the payload takes %d bytes as JSON, more than a message may have: %w",
			len(body), link.ErrTooLong)
	}
	return body, nil
}

// deliveryList is the answer to one call of pogo_queue_reserve_many. One round of reconcile fills it.
type deliveryList struct {
	attempts []*attempts.Attempt // never empty
	most     int
	bytes    int // of their messages, at most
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
		return messageOverhead + worst*len(d.Payload)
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

	body, err := encode(a)
	if err != nil {
		rs.undeliverable(a, err)
		return
	}
	if r.reserver == nil && a.Delivery.Timeout > 0 { // nothing can interrupt a reserver: the state frees its job
		rs.attempts.StartTimeout(a)
	}
	rs.answer(body, a)
}

// deliverList answers a call with the list of its messages.
func (rs *Runners) deliverList(l *deliveryList) {
	messages := make([]message, len(l.attempts))
	for i, a := range l.attempts {
		messages[i] = newMessage(a)
	}

	body, err := appendJSON(nil, messages)
	if err != nil { // only a job that is alone can be too large
		rs.undeliverable(l.attempts[0], err)
		return
	}
	rs.answer(body, l.attempts...)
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

// answer delivers attempts of one connection. It does not wait for the peer to read.
func (rs *Runners) answer(body []byte, all ...*attempts.Attempt) {
	for _, a := range all {
		begins := !rs.attempts.State(a).Offered // an offer begins when it is accepted
		if begins && !recordBegun(rs.cfg.Progress, rs.cfg.Log, a) {
			rs.withhold(all, command.Unstarted, "")
			return
		}
	}

	write := func() {
		err := runnerOf(all[0]).conn.Answer(1, body)
		if err == nil {
			return
		}
		for _, a := range all { // the runner is gone before it could start: Closed removes it
			rs.wg.Go(func() { rs.finish(a, command.Unstarted, "") }) // ended by settleTimeout
		}
	}

	if len(body) <= link.InlineAnswer {
		write()
	} else {
		rs.wg.Go(write) // ended when the runner reads, or its connection closes
	}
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
