package admin

import (
	"context"

	"pogod/server/watch/outboxes"
)

// The paths at which operators see and remove outboxes. A name may have slashes, so it is in the body.
const (
	OutboxesPath     = "/api/v1/outboxes"
	RemoveOutboxPath = OutboxesPath + "/remove"
)

// Outboxes is the part of Service that watches outboxes. Its methods are List, Last and Remove of outboxes.Watcher.
type Outboxes interface {
	ListOutboxes(ctx context.Context) (outboxes.List, error)
	LastOutboxes() outboxes.List
	RemoveOutbox(ctx context.Context, name string) (receipts uint64, err error)
}

// OutboxRemoval is the body of RemoveOutboxPath.
type OutboxRemoval struct {
	Name string `json:"name"`
}

// RemovedOutbox is the answer of RemoveOutboxPath.
type RemovedOutbox struct {
	Name     string `json:"name"`
	Receipts uint64 `json:"receipts"` // that went with it
}

// outboxAPI has the handlers of those paths.
type outboxAPI struct{ service Outboxes }

func (a outboxAPI) routes() []route {
	return []route{
		{"GET", OutboxesPath, readers, statusTimeout, a.list},
		{"POST", RemoveOutboxPath, operators | withBody, changeTimeout, a.remove},
	}
}

func (a outboxAPI) list(c *call) (any, error) {
	l, err := a.service.ListOutboxes(c.ctx)
	l.Outboxes = list(l.Outboxes)
	return l, refused("the outboxes", err)
}

func (a outboxAPI) remove(c *call) (any, error) {
	var name string
	if err := c.readMembers(required(textMember("name", &name))); err != nil {
		return nil, err
	}

	receipts, err := a.service.RemoveOutbox(c.ctx, name)
	c.record("outbox", name, "receipts", receipts)
	return RemovedOutbox{name, receipts}, refused("outbox "+plainText(name, maxLogged), err)
}
