package bench

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/server/api"
)

const (
	callsInCycle = 3
	// reserveWait is the wait of one Reserve, after which the caller sees whether the run has ended.
	reserveWait = time.Second
	// idleFor is how long a handler waits before its job is pushed, so that the node knows that it is free.
	idleFor = 2 * time.Millisecond
)

// caller stands for one PHP process.
type caller struct {
	link      *link.Client
	queue     string
	pushFrame link.Builder
}

func dial(ctx context.Context, q api.BenchQueue, payload string) (*caller, error) {
	c, err := link.Dial(ctx, q.Socket, link.RolePHP, "")
	if err != nil {
		return nil, err
	}
	return &caller{c, q.Queue, link.Request(nil, link.Push).String(q.Queue).String(payload).Int(0)}, nil
}

// push is the step of the measurement of pushes.
func push(_ context.Context, c *caller) (time.Duration, error) {
	began := time.Now()
	_, err := c.call("a push", c.pushFrame)
	return time.Since(began), err
}

// cycle pushes a job, and then reserves and acks one, which may be another caller's.
func cycle(ctx context.Context, c *caller) (time.Duration, error) {
	began := time.Now()
	_, err := push(ctx, c)
	if err == nil {
		_, err = c.handle(ctx)
	}
	return time.Since(began), err
}

// receive waits for a job that another caller pushes. It returns the time from the start of the push to the delivery.
func (c *caller) receive(ctx context.Context, from *caller) (time.Duration, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var began time.Time
	pushed := make(chan error, 1)
	time.AfterFunc(idleFor, func() {
		began = time.Now()
		_, err := push(ctx, from)
		if pushed <- err; err != nil {
			cancel()
		}
	})

	arrived, err := c.handle(ctx)
	err = cmp.Or(<-pushed, err)
	return arrived.Sub(began), err
}

// handle waits for a job, and acks it.
func (c *caller) handle(ctx context.Context) (arrived time.Time, err error) {
	reserve := link.Request(nil, link.Reserve).String(c.queue).Int(reserveWait.Milliseconds())
	var delivery struct{ ID string }
	for delivery.ID == "" {
		body, err := c.call("a reserve", reserve)
		arrived = time.Now()
		if err := cmp.Or(err, ctx.Err(), json.Unmarshal(body, &delivery)); err != nil {
			return arrived, err
		}
	}

	_, err = c.call("an ack", link.Request(nil, link.Ack).String(c.queue).String(delivery.ID))
	return arrived, err
}

// findQueue checks that the socket is that of the right node. Seen from outside a container, it may be another's.
func (c *caller) findQueue() error {
	all, err := c.call("the status", link.Request(nil, link.Status).String(""))
	if err == nil && !bytes.Contains(all, []byte(c.queue)) {
		return errors.New("another node answers at the path of [node] socket: run this where the node runs")
	}
	return err
}

func (c *caller) clear() error {
	_, err := c.call("emptying the queue", link.Request(nil, link.Clear).String(c.queue))
	return err
}

// call returns the body of an answer. A refusal is an error.
func (c *caller) call(what string, frame link.Builder) ([]byte, error) {
	code, body, err := c.link.Call(frame)
	if err != nil {
		return nil, fmt.Errorf("%s got no answer: %w", what, err)
	}
	if code == int32(command.Accepted) {
		return body, nil
	}
	if code == 0 && string(body) == "null" { // the answer to a reserve
		return nil, fmt.Errorf("%s failed: %w", what, command.ErrClosed)
	}

	var refusal struct{ Message string }
	if json.Unmarshal(body, &refusal) != nil {
		refusal.Message = string(body)
	}
	return nil, fmt.Errorf("%s failed with code %d: %s", what, code, cmp.Or(refusal.Message, "see the node's log"))
}
