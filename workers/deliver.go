package workers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
)

// message is what the worker's closure gets, as JSON. The extension reads the first two fields and the last by their
// places: may_ack_async in phpext/ext/functions.c.
type message struct {
	ID         string           `json:"id"`
	Queue      string           `json:"queue"`
	Payload    string           `json:"payload"`
	Attempts   uint64           `json:"attempts"`
	Job        string           `json:"job"`
	Retried    bool             `json:"retried,omitempty"`
	Group      string           `json:"group,omitempty"`
	Unfinished queue.Unfinished `json:"unfinished,omitzero"`
	Ahead      bool             `json:"ahead,omitempty"`
}

func (a *attempt) message() message {
	d := &a.delivery
	return message{
		d.ID(), d.Queue, string(d.Payload), d.Attempts, d.Job.String(), d.Retried, d.Group, d.Unfinished, a.ahead,
	}
}

// encode returns the body of the answer that delivers the attempt. It fails with link.ErrTooLong.
func (a *attempt) encode() ([]byte, error) {
	d := &a.delivery
	switch {
	case a.runner.reserver != nil:
		return appendJSON(nil, a.message())
	case strings.HasPrefix(d.Queue, command.RunQueues): // for the extension itself: call_for_run in phpext/ext/worker.c
		return link.AppendDelivery(nil, d.Lease, fmt.Appendf(nil, "%s %s", d.ID(), d.Payload)), nil
	}
	return appendJSON(link.AppendDelivery(nil, d.Lease, nil), a.message())
}

// appendJSON appends a message, or a list of them, to the body of an answer. It fails with link.ErrTooLong.
func appendJSON(body []byte, v any) ([]byte, error) {
	b := bytes.NewBuffer(body)
	e := json.NewEncoder(b)
	e.SetEscapeHTML(false) // escaping turns one byte into six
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

// deliver hands the attempt's message to its runner and starts its time-out.
func (rs *Runners) deliver(a *attempt) {
	if a.runner.execute != nil {
		rs.timeOutIn(a, a.delivery.Timeout, a.delivery.Timeout)
		rs.wg.Go(func() { a.runner.execute(a) }) // ended with the program, by its time-out or by InterruptAll
		return
	}

	body, err := a.encode()
	if err != nil {
		rs.undeliverable(a, err)
		return
	}
	if a.runner.reserver == nil && a.delivery.Timeout > 0 { // nothing can interrupt a reserver: the state frees its job
		rs.timeOutIn(a, a.delivery.Timeout, a.delivery.Timeout)
	}
	rs.answer(body, a)
}

// undeliverable ends an attempt whose message will never fit. It counts: if the job were given back, it would be
// delivered again at once, without end.
func (rs *Runners) undeliverable(a *attempt, err error) {
	rs.jobLog(&a.delivery).Error("a job cannot be delivered", "error", err)
	rs.mu.Lock()
	a.offered = false
	rs.mu.Unlock()

	rs.later(func() {
		rs.finish(a, command.Broke, err.Error())
		if a.runner.reserver != nil {
			_ = a.runner.conn.Answer(1, nothing) // a connection that is gone needs no answer
			return
		}
		rs.setFree(a.runner)
	})
}

// answer delivers attempts of one connection. It does not wait for the peer to read.
func (rs *Runners) answer(body []byte, attempts ...*attempt) {
	write := func() {
		if attempts[0].runner.conn.Answer(1, body) == nil {
			return
		}
		for _, a := range attempts { // the runner is gone before it could start: Closed removes it
			rs.later(func() { rs.finish(a, command.Unstarted, "") })
		}
	}

	if len(body) <= link.InlineAnswer {
		write()
	} else {
		rs.later(write)
	}
}
