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

// parcel has the attempts that one answer delivers.
type parcel struct {
	attempts []*attempts.Attempt // of one connection; never empty
	isList   bool
}

// shelved returns how many bytes of its payloads must be read from the data file.
func (p *parcel) shelved() (size int) {
	for _, a := range p.attempts {
		size += a.Delivery.Shelved
	}
	return size
}

// pack returns the body of the answer. A list drops the attempts that do not fit once they are quoted, and returns them.
// It fails with link.ErrTooLong, or as PayloadOf does.
func (p *parcel) pack(from Payloads) (body []byte, dropped []*attempts.Attempt, err error) {
	messages, err := p.read(from)
	if err != nil {
		return nil, nil, err
	}
	dropped = p.attempts[len(messages):]
	p.attempts = p.attempts[:len(messages)]

	body, err = p.encode(messages)
	if len(body)+4 > link.MaxFrame {
		err = fmt.Errorf("the payload takes %d bytes as JSON, more than a message may have: %w",
			len(body), link.ErrTooLong)
	}
	return body, dropped, err
}

// read returns the first message, and those after it that fit.
func (p *parcel) read(from Payloads) ([]message, error) {
	messages := make([]message, 0, len(p.attempts))
	size := 0
	for i, a := range p.attempts {
		payload, err := from.PayloadOf(context.Background(), &a.Delivery)
		if err != nil {
			return nil, err
		}
		if p.isList {
			size += messageOverhead + queuejson.QuotedSize(payload)
		}
		if i > 0 && size >= link.MaxFrame {
			break
		}
		messages = append(messages, message{queuejson.OfDelivery(&a.Delivery, payload), a.Ahead})
	}
	return messages, nil
}

func (p *parcel) encode(messages []message) ([]byte, error) {
	first, lease := &messages[0], p.attempts[0].Delivery.Lease
	switch {
	case p.isList:
		payloads := queuejson.Payloads(messages, func(m *message) *string { return &m.Payload })
		return queuejson.Append(nil, messages, payloads...)
	case runnerOf(p.attempts[0]).reserver != nil:
		return queuejson.Append(nil, first, &first.Payload)
	case strings.HasPrefix(first.Queue, command.RunQueues): // for call_for_run in phpext/ext/worker.c
		return link.AppendDelivery(nil, lease, []byte(first.ID+" "+first.Payload)), nil
	}
	return queuejson.Append(link.AppendDelivery(nil, lease, nil), first, &first.Payload)
}
