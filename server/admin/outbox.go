package admin

import (
	"context"
	"strings"

	"pogod/internal/command"
	"pogod/queue/outbox"
)

// The paths at which an application pushes several jobs, and uses its outbox.
const (
	pushEachPath    = "/api/v1/pushes"
	outboxCallsPath = "/api/v1/outbox/" // and the name of a call
)

// maxSweepBody has room for the longest texts of a report, with each byte escaped as six.
const maxSweepBody = 16 << 10

// outboxBodyLimit returns how long the body of a call of an outbox may be. It is 0 for any other route.
func (r *route) outboxBodyLimit() int {
	name, isCall := strings.CutPrefix(r.path, outboxCallsPath)
	switch {
	case !isCall:
		return 0
	case name == "check" || name == "push":
		return maxLongBody
	case name == "sweep":
		return maxSweepBody
	}
	return maxBody
}

// pollsOutbox reports whether a call of an outbox changes no job and no receipt. A sweeper makes several each second,
// also with the token of an operator. It is false for nil.
func (r *route) pollsOutbox() bool {
	if r == nil {
		return false
	}
	name, isCall := strings.CutPrefix(r.path, outboxCallsPath)
	return isCall && name != "push" && name != "forget"
}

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
