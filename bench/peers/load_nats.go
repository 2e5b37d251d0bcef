package main

import (
	"bytes"
	"context"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// natsClient is nats.go, its jetstream package: a connection for each producer and consumer, to the node that is named.
type natsClient struct{ spec *loadSpec }

func (c *natsClient) dial(node int) (jetstream.JetStream, error) {
	nc, err := nats.Connect(c.spec.Nodes[node], nats.NoReconnect(), nats.Timeout(startWithin))
	if err != nil {
		return nil, err
	}
	patience := jetstream.WithDefaultTimeout(startWithin) // a busy disk can outlast the usual 5 s
	return jetstream.New(nc, patience, jetstream.WithPublishAsyncMaxPending(2*c.spec.Depth))
}

func (c *natsClient) producer(node int) (producer, error) {
	js, err := c.dial(node)
	return &natsProducer{js, c.spec.ID, c.spec.Depth}, err
}

// consumer pulls, asking for a few messages ahead; of a wake-up, it is pushed to.
func (c *natsClient) consumer(node int) (consumer, error) {
	js, err := c.dial(node)
	if err != nil {
		return nil, err
	}

	if c.spec.Kind == kindWake {
		k, err := js.PushConsumer(context.Background(), c.spec.ID, natsConsumerName)
		if err != nil {
			return nil, err
		}
		got := make(chan jetstream.Msg) // handed over at once: the handler is the consumer
		_, err = k.Consume(func(m jetstream.Msg) { got <- m })
		return &natsConsumer{take: func() (jetstream.Msg, error) { return <-got, nil }}, err
	}

	k, err := js.Consumer(context.Background(), c.spec.ID, natsConsumerName)
	if err != nil {
		return nil, err
	}
	messages, err := k.Messages(jetstream.PullMaxMessages(c.spec.Prefetch))
	if err != nil {
		return nil, err
	}
	return &natsConsumer{take: func() (jetstream.Msg, error) { return messages.Next() }, plain: c.spec.Plain}, nil
}

type natsProducer struct {
	js      jetstream.JetStream
	subject string
	depth   int
}

func (p *natsProducer) push(payload []byte) error {
	_, err := p.js.Publish(context.Background(), p.subject, payload)
	return err
}

func (p *natsProducer) pushes(payload func() []byte, done func(begin time.Time)) error {
	type flight struct {
		begin  time.Time
		answer jetstream.PubAckFuture
	}

	flights := make(chan flight, p.depth-2) // full: with what both ends hold, depth are outstanding
	failed := make(chan error, 1)           // the one that ends it
	go func() {                             // ended by an error, or by the process's end
		for f := range flights {
			select {
			case <-f.answer.Ok():
				done(f.begin)
			case err := <-f.answer.Err():
				failed <- err
				return
			}
		}
	}()

	for {
		b, begin := bytes.Clone(payload()), time.Now() // nats.go keeps it, to try again
		a, err := p.js.PublishAsync(p.subject, b)
		if err != nil {
			return err
		}
		select {
		case flights <- flight{begin, a}:
		case err := <-failed:
			return err
		}
	}
}

type natsConsumer struct {
	take  func() (jetstream.Msg, error)
	plain bool
	last  jetstream.Msg
}

func (k *natsConsumer) next() (jobs int, payload []byte, err error) {
	if k.last, err = k.take(); err != nil {
		return 0, nil, err
	}
	return 1, k.last.Data(), nil
}

func (k *natsConsumer) ack() error {
	if k.plain {
		return k.last.Ack()
	}
	return k.last.DoubleAck(context.Background())
}
