package node

import (
	"context"
	"fmt"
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

// lookAtStore returns the sizes and totals, and keeps them for the notes. A node that lags shows what it saw last. It
// returns nil below the feature level of locks and values.
func (n *node) lookAtStore(ctx context.Context) *admin.KVStatus {
	soon, cancel := context.WithTimeout(ctx, viewWaitsFor)
	defer cancel()
	if stats, err := n.kv.Stats(soon); err == nil {
		n.views.store.Store(new(admin.KVStatusOf(stats)))
	}
	return n.views.store.Load()
}

// storeNotes are the notes on locks and on values; "" for those that have room.
func (n *node) storeNotes() (locks, values string) {
	st := n.views.store.Load()
	if st == nil {
		return "", ""
	}
	return noteNearlyFull("locks", st.Locks, st.Capacity, `"pogod lock ls" shows who holds them`),
		noteNearlyFull("values", st.Values, st.Capacity, "give them a time to live, and keep a general cache elsewhere")
}

// nearlyFull is the percentage of the capacity above which the node warns.
const nearlyFull = 90

func noteNearlyFull(what string, size, most admin.KVSize, advice string) string {
	if size.Keys*100 <= most.Keys*nearlyFull && size.Bytes*100 <= most.Bytes*nearlyFull {
		return ""
	}
	return fmt.Sprintf("the %s take over %d%% of their room (%d of %d keys, %d of %d MiB), and beyond it new ones are "+
		"refused: %s", what, nearlyFull, size.Keys, most.Keys, size.Bytes>>20, most.Bytes>>20, advice)
}

// logStore logs changes in the notes on locks and values.
func (n *node) logStore(w *watch) {
	n.lookAtStore(n.life)
	locks, values := n.storeNotes()
	n.logOnce(w, "locks", locks, "there is room for locks again", n.log.Warn)
	n.logOnce(w, "values", values, "there is room for values again", n.log.Warn)
}
