package service

import (
	"context"
	"time"

	"pogod/kv"
	"pogod/server/admin"
	"pogod/server/status"
)

// LockAPI implements admin.Locks.
type LockAPI struct {
	Client    *kv.Client
	Time      status.Time
	IsLeaving func() bool
	Holders   Inquiries
}

// Store implements admin.Locks.
func (a LockAPI) Store() admin.Store { return a.Client }

// Leaving implements admin.Locks.
func (a LockAPI) Leaving() bool { return a.IsLeaving() }

// HeldLocks implements admin.Locks.
func (a LockAPI) HeldLocks(
	ctx context.Context, prefix, from string, limit int,
) (page []kv.Lock, next string, now time.Time, err error) {
	if page, next, err = a.Client.Locks(ctx, prefix, from, limit); err != nil {
		return nil, "", now, err
	}
	a.Holders.judgeHolders(ctx, page)
	page = a.withoutReleased(ctx, page)

	// The state has the time of its last entry, which may be long ago on an idle node.
	now = time.Now()
	if at := a.Time.Clock().Time; at != nil {
		now = *at
	}
	_, last := a.Time.State.NextTick()
	idle := max(now.UnixMilli()-last, 0)
	for i := range page {
		if l := &page[i]; l.Expires != 0 {
			l.Clock = min(l.Clock+idle, l.Expires)
		}
	}
	return page, next, now, nil
}
