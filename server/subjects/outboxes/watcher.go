package outboxes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"pogod/internal/recent"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
)

// Store has the outboxes of the cluster. *client.Outboxes implements it.
type Store interface {
	All(ctx context.Context) ([]queue.Outbox, error)
	Look(ctx context.Context, name string) (client.Sight, error)
	Remove(ctx context.Context, name string) (receipts uint64, err error)
}

// Watcher follows the outboxes on one node. Set its exported fields before its first use. From then on it is safe for
// concurrent use. Somebody must call List every few seconds.
type Watcher struct {
	Store   Store
	Limit   func() time.Duration        // how long a row may wait; 0: for ever
	InTouch func() bool                 // the node keeps up with its cluster
	CatchUp func(context.Context) error // waits until the node has the leader's state

	ClusterTime func() int64     // unix milliseconds
	OwnTime     func() time.Time // monotonic

	shared  recent.Cache[struct{}, api.OutboxList]
	removed atomic.Uint64
	last    atomic.Pointer[api.OutboxList]

	// Only read uses these, and shared runs one read at a time.
	boxes   []queue.Outbox
	courses map[string]*course
	seen    time.Time // the last reading of a state that was current
}

const (
	// goodPerHundred shares a list for the longer, the more it has cost: for 5 seconds at queue.MaxOutboxes.
	goodPerHundred = 50 * time.Millisecond
	// forgetAfter is how long a node may be out of touch before it starts afresh. It may have missed sweeps, or have
	// been the reason why there were none.
	forgetAfter = 30 * time.Second
)

// List returns the outboxes. The caller must not change them.
func (w *Watcher) List(ctx context.Context) (api.OutboxList, error) {
	return w.shared.Get(ctx, struct{}{}, w.removed.Load(), func() (api.OutboxList, time.Duration, error) {
		l, err := w.read(ctx)
		w.last.Store(&l)
		return l, time.Duration(l.Total/100) * goodPerHundred, err
	})
}

// Last returns the latest list, without waiting. The caller must not change it.
func (w *Watcher) Last() api.OutboxList {
	if l := w.last.Load(); l != nil {
		return *l
	}
	return api.OutboxList{}
}

// read returns a list also with an error. That has the reports that were read before, at their present age.
func (w *Watcher) read(ctx context.Context) (api.OutboxList, error) {
	boxes, err := w.Store.All(ctx)
	if err == nil {
		w.boxes = boxes
	}

	now := moment{w.ClusterTime(), w.OwnTime()}
	before := w.courses
	if now.own.Sub(w.seen) > forgetAfter {
		before = nil
	}
	if err == nil && w.InTouch() {
		w.seen = now.own
	}

	limit := w.Limit()
	all := make([]api.Outbox, len(w.boxes))
	w.courses = make(map[string]*course, len(w.boxes))
	for i := range w.boxes {
		box := &w.boxes[i]
		c := before[box.Name]
		if c == nil {
			c = &course{box: *box, began: now.own, swept: now.own}
		}
		c.follow(box, now.own)
		w.courses[box.Name], all[i] = c, c.judge(now, limit)
	}
	return listOf(all, time.UnixMilli(now.cluster).UTC()), err
}

// ErrInUse is returned for the removal of an outbox that has just had a sweep or a push.
var ErrInUse = errors.New("it is in use")

// Remove forgets an outbox with its receipts, and counts those. It fails with ErrInUse, and as client.Outboxes does.
func (w *Watcher) Remove(ctx context.Context, name string) (receipts uint64, err error) {
	if err := w.CatchUp(ctx); err != nil { // a node that lags has not seen the latest sweeps
		return 0, err
	}
	s, err := w.Store.Look(ctx, name)
	if err != nil {
		return 0, err
	}

	isRecent := func(at int64) bool { return max(s.Now-at, at-s.Now) < staleAfter.Milliseconds() }
	if isRecent(s.SweptAt) || isRecent(s.PushedAt) {
		return 0, fmt.Errorf("%w: switch it off in the application, "+
			"and wait until it has had no sweep and no push for %s", ErrInUse, staleAfter)
	}

	defer w.removed.Add(1)
	return w.Store.Remove(ctx, name)
}
