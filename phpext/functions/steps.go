package functions

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
)

// Steps is what the functions for steps need. *client.Stepper implements it.
type Steps interface {
	Steps(ctx context.Context, queue, delivery string) ([]queue.Step, error)
	KeepStep(ctx context.Context, queue, delivery string, w client.Work) (earlier *queue.Step, err error)
	Sleep(ctx context.Context, queue, delivery, name string, d time.Duration) (ended *queue.Step, err error)
	WaitFor(ctx context.Context, queue, delivery, name string, timeout time.Duration) (ended *queue.Step, err error)
	Signal(ctx context.Context, queue string, signal client.Signal) (client.Signalled, error)
}

// stepCall is one call of a function for steps.
type stepCall struct {
	server *Server
	conn   *link.Conn
}

func (call stepCall) serve(op link.Op, f *link.Fields) error {
	switch op {
	case link.Steps:
		return call.list(f)
	case link.KeepStep:
		return call.keep(f)
	case link.Signal:
		return call.signal(f)
	case link.PushChildren:
		return call.pushChildren(f)
	case link.Offspring:
		return call.offspring(f)
	}
	return call.suspend(op, f)
}

// answer answers with a document, or refuses if there is an error.
func (call stepCall) answer(doc any, err error) error {
	if err == nil {
		return call.server.accept(call.conn, doc)
	}
	if errors.Is(err, queue.ErrPayloadNotUTF8) { // its code would say that a repeat may help
		err = client.OptionError(err.Error())
	}

	why := refusal{Gone: errors.Is(err, queue.ErrNoReceiver), NotHeld: errors.Is(err, queue.ErrNotHeld)}
	return call.server.refuseAs(call.conn, why, err)
}

func (call stepCall) list(f *link.Fields) error {
	name, delivery := f.String(), f.String()
	if err := f.Done(); err != nil {
		return err
	}

	s := call.server
	steps, err := s.Steps.Steps(s.ctx, name, delivery)
	return call.answer(queuejson.OfListedSteps(steps), err)
}

func (call stepCall) keep(f *link.Fields) error {
	name, delivery := f.String(), f.String()
	work := client.Work{Name: f.String(), Result: f.Bytes()}
	pushes := link.NewFields(f.Bytes())
	if err := f.Done(); err != nil {
		return err
	}

	var err error
	work.Pushes, err = readPushes(pushes)
	if errors.Is(err, link.ErrFrame) {
		return err
	}
	if err != nil {
		return call.answer(nil, err)
	}

	s := call.server
	earlier, err := s.Steps.KeepStep(s.ctx, name, delivery, work)
	return call.answer(queuejson.OfKeptStep(work.Result, earlier), err)
}

// readPushes fails with link.ErrFrame, or with the reason to refuse the step.
func readPushes(f *link.Fields) (all []client.StepPush, err error) {
	for jobs := 0; f.More(); {
		push := client.StepPush{Queue: f.String()}
		list := link.NewFields(f.Bytes())
		push.Payloads = readPayloads(list)
		if err := list.Done(); err != nil {
			return nil, err
		}

		push.Options, err = client.ReadOptions(f.Bytes())
		if err != nil {
			return nil, fmt.Errorf("push %d: %w", len(all), err)
		}
		all = append(all, push)

		jobs += max(len(push.Payloads), 1)
		if jobs > command.MaxRecords {
			return nil, client.ErrStepPushesTooMany
		}
	}
	return all, f.Done()
}

func (call stepCall) suspend(op link.Op, f *link.Fields) error {
	name, delivery := f.String(), f.String()
	step, lasts := f.String(), delayOfMillis(f.Int())
	if err := check(f, lasts); err != nil {
		return err
	}

	s := call.server
	suspend := s.Steps.Sleep
	switch op {
	case link.WaitFor:
		suspend = s.Steps.WaitFor
	case link.AwaitChildren:
		suspend = s.Parents.AwaitChildren
	}
	ended, err := suspend(s.ctx, name, delivery, step, lasts)
	return call.answer(queuejson.OfSuspension(ended), err)
}

// sentSignal is the JSON of pogo_queue_signal.
type sentSignal struct {
	queuejson.Done
	ID        string `json:"id"`
	Woken     bool   `json:"woken"`
	Duplicate bool   `json:"duplicate,omitzero"`
}

func (call stepCall) signal(f *link.Fields) error {
	s, name := call.server, f.String()
	signal := client.Signal{Job: f.String(), UniqueKey: f.String(), Name: f.String(), Value: f.Bytes()}
	signal.Origin = s.origin(call.conn, f)
	if err := f.Done(); err != nil {
		return err
	}

	sent, err := s.Steps.Signal(s.ctx, name, signal)
	return call.answer(sentSignal{queuejson.Succeeded, sent.Job.String(), sent.Woken, sent.Duplicate}, err)
}
