package workers

import (
	"context"
	"fmt"
	"strings"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/workers/attempts"
)

// message is what the worker's closure gets, as JSON. The extension reads the first two fields and the last by their
// places: may_ack_async in phpext/ext/functions.c.
type message struct {
	queuejson.Message
	Ahead bool `json:"ahead,omitempty"`
}

// Payloads reads the payloads of deliveries. *client.Client implements it.
type Payloads interface {
	// PayloadOf waits for nothing, unless the payload is shelved.
	PayloadOf(ctx context.Context, d *queue.Delivery) (string, error)
}

// deliveryBatch has the attempts that one answer delivers.
type deliveryBatch struct {
	conn     *link.Conn
	attempts []*attempts.Attempt // never empty
	encode   func(messages []message, firstLease uint64) ([]byte, error)
	withheld func() // lets the request go on, if the batch is not delivered

	sized int // how many of the attempts hasRoomFor has counted
	bytes int // of their messages; shelved payloads count unquoted
}

// hasRoomFor reports whether the answer has room for another job.
func (p *deliveryBatch) hasRoomFor(d *queue.Delivery) bool {
	for ; p.sized < len(p.attempts); p.sized++ {
		p.bytes += messageSize(&p.attempts[p.sized].Delivery)
	}
	return p.bytes+messageSize(d) < link.MaxFrame
}

const (
	// messageOverhead bounds what a message has beside its payload and the reasons of earlier attempts, in bytes.
	messageOverhead = 2 << 10
	// worstQuoted is the most bytes of JSON for one.
	worstQuoted = 6
)

func messageSize(d *queue.Delivery) int {
	if len(d.Payload) <= messageOverhead {
		return sizeBesidePayload(d) + worstQuoted*len(d.Payload) + d.Shelved
	}
	return sizeBesidePayload(d) + queuejson.QuotedSize(d.Payload)
}

func sizeBesidePayload(d *queue.Delivery) int {
	reasons := len(d.Unfinished.Reason)
	for i := range d.History {
		reasons += len(d.History[i].Reason)
	}
	return messageOverhead + worstQuoted*reasons
}

// shelved returns how many bytes of its payloads must be read from the data file.
func (p *deliveryBatch) shelved() (size int) {
	for _, a := range p.attempts {
		size += a.Delivery.Shelved
	}
	return size
}

// pack returns the body of the answer. A list drops the attempts that do not fit once they are quoted, and returns them.
// It fails with link.ErrTooLong, or as PayloadOf does.
func (p *deliveryBatch) pack(from Payloads) (body []byte, dropped []*attempts.Attempt, err error) {
	messages, err := p.read(from)
	if err != nil {
		return nil, nil, err
	}
	dropped = p.attempts[len(messages):]
	p.attempts = p.attempts[:len(messages)]

	body, err = p.encode(messages, p.attempts[0].Delivery.Lease)
	if len(body)+4 > link.MaxFrame {
		err = fmt.Errorf("the payload takes %d bytes as JSON, more than a message may have: %w",
			len(body), link.ErrTooLong)
	}
	return body, dropped, err
}

// read returns the first message, and those after it that fit.
func (p *deliveryBatch) read(from Payloads) ([]message, error) {
	messages := make([]message, 0, len(p.attempts))
	size := 0
	for i, a := range p.attempts {
		payload, err := from.PayloadOf(context.Background(), &a.Delivery)
		if err != nil {
			return nil, err
		}
		if len(p.attempts) > 1 {
			size += sizeBesidePayload(&a.Delivery) + queuejson.QuotedSize(payload)
		}
		if i > 0 && size >= link.MaxFrame {
			break
		}
		messages = append(messages, message{queuejson.OfDelivery(&a.Delivery, payload), a.Ahead})
	}
	return messages, nil
}

func encodeList(messages []message, _ uint64) ([]byte, error) {
	payloads := queuejson.Payloads(messages, func(m *message) *string { return &m.Payload })
	return queuejson.Append(nil, messages, payloads...)
}

func encodeOne(messages []message, _ uint64) ([]byte, error) {
	return queuejson.Append(nil, &messages[0], &messages[0].Payload)
}

func encodeForLoop(messages []message, lease uint64) ([]byte, error) {
	first := &messages[0]
	if strings.HasPrefix(first.Queue, command.RunQueues) { // for call_for_run in phpext/ext/worker.c
		return link.AppendDelivery(nil, lease, []byte(first.ID+" "+first.Payload)), nil
	}
	return queuejson.Append(link.AppendDelivery(nil, lease, nil), first, &first.Payload)
}
