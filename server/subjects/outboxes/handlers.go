package outboxes

import (
	"context"
	"errors"
	"fmt"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/server/api"
	"pogod/server/call"
)

// OutboxCalls is what the handlers need of outbox.API, which reads the same JSON for the PHP functions.
type OutboxCalls interface {
	AnswerPushEach(ctx context.Context, body []byte, origin command.Origin) (*outbox.Results, error)
	Check(ctx context.Context, body []byte) (*outbox.Results, error)
	Look(ctx context.Context, body []byte) (*outbox.Looked, error)
	Push(ctx context.Context, body []byte, origin command.Origin) (*outbox.Results, error)
	Sweep(ctx context.Context, body []byte) (*outbox.Swept, error)
	Receipts(ctx context.Context, body []byte) (*outbox.Receipts, error)
	Forget(ctx context.Context, body []byte) (*outbox.Forgotten, error)
}

// Outboxes is what the subject needs of a Watcher.
type Outboxes interface {
	List(ctx context.Context) (api.OutboxList, error)
	Last() api.OutboxList
	Remove(ctx context.Context, name string) (receipts uint64, err error)
}

// outboxRoutes answers an application's calls for its outbox, and lets operators see and remove outboxes.
type outboxRoutes struct {
	calls   OutboxCalls
	watcher Outboxes
}

func (h outboxRoutes) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ListOutboxes, h.list),
		call.WithBody(api.RemoveOutbox, h.remove),
		call.Encoded(api.PushEach, h.pushEach),
		call.Encoded(api.PushOutboxRows, h.pushRows),
		call.Encoded(api.CheckOutboxPushes, outboxCall(h.calls.Check)),
		call.Encoded(api.LookAtOutbox, outboxCall(h.calls.Look)),
		call.Encoded(api.SweepOutbox, outboxCall(h.calls.Sweep)),
		call.Encoded(api.ListOldReceipts, outboxCall(h.calls.Receipts)),
		call.Encoded(api.ForgetReceipts, outboxCall(h.calls.Forget)),
	}
}

func (h outboxRoutes) list(c *call.Call) (api.OutboxList, error) {
	l, err := h.watcher.List(c.Ctx)
	l.Outboxes = lists.OrEmpty(l.Outboxes)
	return l, call.Refused("the outboxes", err)
}

func (h outboxRoutes) remove(c *call.Call, asked api.OutboxRemoval) (api.RemovedOutbox, error) {
	receipts, err := h.watcher.Remove(c.Ctx, asked.Name)
	c.Record("outbox", asked.Name, "receipts", receipts)
	subject := "outbox " + call.PlainText(asked.Name, call.MaxLogged)
	if errors.Is(err, ErrInUse) {
		p := call.NewProblem(fasthttp.StatusConflict, fmt.Sprintf("%s: %v", subject, err))
		return api.RemovedOutbox{}, p.WithCode(int(client.Code(err)), err)
	}
	return api.RemovedOutbox{Name: asked.Name, Receipts: receipts}, call.Refused(subject, err)
}

func (h outboxRoutes) pushEach(c *call.Call) (call.JSON[outbox.Results], error) {
	doc, err := h.calls.AnswerPushEach(c.Ctx, c.Body, call.Origin(c))
	if err != nil {
		return nil, call.Refused("the pushes", err)
	}
	return call.Encode(*doc, nil)
}

func (h outboxRoutes) pushRows(c *call.Call) (call.JSON[outbox.Results], error) {
	return outboxAnswer(h.calls.Push(c.Ctx, c.Body, call.Origin(c)))
}

func outboxCall[A any](answer func(context.Context, []byte) (*A, error)) func(*call.Call) (call.JSON[A], error) {
	return func(c *call.Call) (call.JSON[A], error) { return outboxAnswer(answer(c.Ctx, c.Body)) }
}

func outboxAnswer[A any](doc *A, err error) (call.JSON[A], error) {
	if err != nil {
		return nil, call.Refused("the outbox", err)
	}
	return call.Encode(*doc, nil)
}
