package service

import (
	"context"

	"pogod/queue/outbox"
	"pogod/server/watch/outboxes"
)

// OutboxAPI implements admin.OutboxCalls and admin.Outboxes.
type OutboxAPI struct {
	*outbox.API
	Watcher *outboxes.Watcher
}

// ListOutboxes implements admin.Outboxes.
func (a OutboxAPI) ListOutboxes(ctx context.Context) (outboxes.List, error) {
	return a.Watcher.List(ctx)
}

// LastOutboxes implements admin.Outboxes.
func (a OutboxAPI) LastOutboxes() outboxes.List { return a.Watcher.Last() }

// RemoveOutbox implements admin.Outboxes.
func (a OutboxAPI) RemoveOutbox(ctx context.Context, name string) (receipts uint64, err error) {
	return a.Watcher.Remove(ctx, name)
}
