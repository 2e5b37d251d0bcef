package admin

import (
	"context"

	"pogod/internal/command"
	"pogod/queue/outbox"
)

// The paths at which an application pushes several jobs, and uses its outbox.
const (
	pushEachPath    = "/api/v1/pushes"
	outboxCallsPath = "/api/v1/outbox/" // and the name of a call
)

// OutboxCalls is the part of Service that answers for pogo_outbox and pogo_queue_push_each. Its methods are those of
// outbox.API.
type OutboxCalls interface {
	AnswerPushEach(ctx context.Context, body []byte, origin command.Origin) (*outbox.Results, error)
	AnswerOutbox(ctx context.Context, call string, body []byte, origin command.Origin) (any, error)
}

// outboxCalls has the handlers of those paths.
type outboxCalls struct{ service OutboxCalls }

func (a outboxCalls) routes() []route {
	all := []route{{"POST", pushEachPath, operators | app, changeTimeout, a.pushEach}}
	for _, name := range outbox.Calls {
		all = append(all, route{"POST", outboxCallsPath + name, operators | app, changeTimeout, a.handler(name)})
	}
	return all
}

func (a outboxCalls) pushEach(c *call) (any, error) {
	doc, err := a.service.AnswerPushEach(c.ctx, c.body, c.origin())
	return doc, refused("the pushes", err)
}

func (a outboxCalls) handler(name string) handler {
	return func(c *call) (any, error) {
		doc, err := a.service.AnswerOutbox(c.ctx, name, c.body, c.origin())
		return doc, refused("the outbox", err)
	}
}
