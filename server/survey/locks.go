package survey

import (
	"context"
	"time"

	"pogod/kv"
)

// Locks lists the locks that are held, and finds out whether their holders still run.
type Locks struct {
	Client  *kv.Client
	Time    Time
	Holders Inquiries
}

// HeldLocks is kv.Client's Locks, with each Holder. The times to live count from now, which is cluster time.
func (a Locks) HeldLocks(
	ctx context.Context, prefix, from string, limit int,
) (page []kv.Lock, next string, now time.Time, err error) {
	if page, next, err = a.Client.Locks(ctx, prefix, from, limit); err != nil {
		return nil, "", now, err
	}
	a.Holders.judgeHolders(ctx, page)
	page = a.withoutReleased(ctx, page)

	// The state has the time of its last entry, which may be long ago on an idle node.
	now = a.Time.Now()
	idle := max(now.UnixMilli()-a.Time.LastEntry(), 0)
	for i := range page {
		if l := &page[i]; l.Expires != 0 {
			l.Clock = min(l.Clock+idle, l.Expires)
		}
	}
	return page, next, now, nil
}
