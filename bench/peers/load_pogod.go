package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"time"

	"pogod/internal/link"
)

// pogodClient speaks the link, as PHP does: one call outstanding on a connection.
type pogodClient struct{ spec *loadSpec }

func (c *pogodClient) producer(node int) (producer, error) {
	l, err := link.Dial(context.Background(), c.spec.Nodes[node], link.RoleTool, "peers")
	return &pogodProducer{l, c.spec.ID, c.spec.Many}, err
}

func (c *pogodClient) consumer(node int) (consumer, error) {
	l, err := link.Dial(context.Background(), c.spec.Nodes[node], link.RoleWorker, c.spec.ID)
	return &pogodConsumer{l, c.spec.ID}, err
}

type pogodProducer struct {
	*link.Client
	queue string
	many  int
}

func (p *pogodProducer) push(payload []byte) error {
	return p.call(link.Request(nil, link.Push).String(p.queue).Bytes(payload).Int(0))
}

// pushes has many jobs in each call, as pogo_queue_push_many does.
func (p *pogodProducer) pushes(payload func() []byte, done func(begin time.Time)) error {
	var fields []byte
	for {
		begin := time.Now()
		fields = fields[:0]
		for range p.many {
			fields = append(binary.LittleEndian.AppendUint32(fields, payloadBytes), payload()...)
		}
		if err := p.call(link.Request(nil, link.PushMany).String(p.queue).Bytes(fields).String("")); err != nil {
			return err
		}
		for range p.many {
			done(begin)
		}
	}
}

func (p *pogodProducer) call(request link.Builder) error {
	code, body, err := p.Call(request)
	if err == nil && code != 1 {
		err = fmt.Errorf("code %d: %s", code, body)
	}
	return err
}

type pogodConsumer struct {
	*link.Client
	worker string
}

func (k *pogodConsumer) next() ([]byte, func() error, error) {
	code, body, err := k.Call(link.Request(nil, link.Next).String(k.worker))
	if err != nil {
		return nil, nil, err
	}
	_, message, err := link.ParseDelivery(body)
	if err != nil || code != 1 {
		return nil, nil, fmt.Errorf("next: code %d: %q: %w", code, body, err)
	}
	var d struct{ ID, Queue, Payload string }
	if err := json.Unmarshal(message, &d); err != nil {
		return nil, nil, err
	}
	return []byte(d.Payload), func() error {
		code, body, err := k.Call(link.Request(nil, link.Ack).String(d.Queue).String(d.ID))
		if err == nil && code != 1 {
			err = fmt.Errorf("ack: code %d: %s", code, body)
		}
		return err
	}, nil
}
