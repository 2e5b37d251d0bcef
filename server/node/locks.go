package node

import (
	"context"
	"time"

	"pogod/kv"
	"pogod/server/admin"
)

// Store implements admin.Locks.
func (n *node) Store() admin.Store { return n.kv }

// Leaving implements admin.Locks.
func (n *node) Leaving() bool { return n.leaving.Load() }

// HeldLocks implements admin.Locks.
func (n *node) HeldLocks(
	ctx context.Context, prefix, from string, limit int,
) (page []kv.Lock, next string, now time.Time, err error) {
	if page, next, err = n.kv.Locks(ctx, prefix, from, limit); err != nil {
		return nil, "", now, err
	}

	// The state has the time of its last entry, which may be long ago on an idle node.
	now = time.Now()
	if at := n.Clock().Time; at != nil {
		now = *at
	}
	_, last := n.group.FSM.NextTick()
	idle := max(now.UnixMilli()-last, 0)
	for i := range page {
		if l := &page[i]; l.Expires != 0 {
			l.Clock = min(l.Clock+idle, l.Expires)
		}
	}
	return page, next, now, nil
}
