package locks

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"sync/atomic"
	"time"

	"pogod/kv"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

// Store is what the handlers need of kv.Client.
type Store interface {
	kv.Store
	Outlast(ctx context.Context, name, owner string, ttl time.Duration, lease uint64) (kv.Answer, error)
	Stats(ctx context.Context) (kv.Stats, error)
}

// LockList is what the handlers need of survey.Locks.
type LockList interface {
	HeldLocks(ctx context.Context, prefix, from string, limit int) (_ []kv.Lock, next string, now time.Time, _ error)
}

// routes serves the locks and values of one listener. Package kv checks their texts, as it does for the PHP functions.
type routes struct {
	Config
	waiting atomic.Int32 // requests that may wait for a lock
}

func (h *routes) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ListLocks, h.lockList),
		call.Answer(api.GetLock, h.holder),
		call.Answer(api.LookAtLock, h.look),
		call.WithBody(api.AcquireLock, h.acquire),
		call.WithBody(api.ReleaseLock, h.release),
		call.WithBody(api.ForceReleaseLock, h.forceRelease),
		call.WithBody(api.RefreshLock, h.refresh),

		call.Answer(api.GetKVStatus, h.kvStatus),
		call.Answer(api.GetValue, h.getValue),
		call.WithBody(api.SetValue, h.set),
		call.WithBody(api.GetValues, h.getMany),
		call.WithBody(api.SetValues, h.setMany),
		call.WithBody(api.AddValue, h.add),
		call.WithBody(api.IncrementValue, h.increment),
		call.WithBody(api.DeleteValue, h.delete),
		call.WithBody(api.ExtendValue, h.extend),
		call.WithBody(api.ClearValues, h.clear),
	}
}

func (h *routes) lockList(c *call.Call) (api.LockPage, error) {
	var prefix, from string
	limit := uint64(call.DefaultPage)
	err := cmp.Or(c.ReadText("prefix", &prefix), call.ReadLimit(c, &limit),
		call.ReadOnce(c, "cursor", "the cursor of a page", &from, nameOfCursor))
	if err != nil {
		return api.LockPage{}, err
	}

	held, next, now, err := h.Held.HeldLocks(c.Ctx, prefix, from, int(limit))
	page := api.LockPage{
		Locks: make([]kv.LockStatus, len(held)), Cursor: cursors.EncodeToString([]byte(next)), Now: now.UTC(),
	}
	for i := range held {
		page.Locks[i] = held[i].Status()
	}
	return page, undecided(err)
}

// cursors encodes the name at which a page begins, so that it passes unchanged through a terminal and a shell.
var cursors = base64.RawURLEncoding

func nameOfCursor(cursor string) (string, bool) {
	name, err := cursors.DecodeString(cursor)
	return string(name), err == nil
}

func (h *routes) holder(c *call.Call) (kv.Held, error) {
	var name string
	if err := c.ReadText("name", &name); err != nil {
		return kv.Held{}, err
	}
	l, err := h.Store.Holder(c.Ctx, name)
	return l.Held(err), undecided(err)
}

func (h *routes) look(c *call.Call) (kv.Looked, error) {
	var name, marks string
	if err := cmp.Or(c.ReadText("name", &name), c.ReadText("marks", &marks)); err != nil {
		return kv.Looked{}, err
	}
	sight, err := h.Store.Look(c.Ctx, name, marks)
	return kv.Looked{Outcome: kv.OutcomeOf(err), Sight: sight}, undecided(err)
}

func (h *routes) acquire(c *call.Call, asked api.LockAcquire) (kv.Acquired, error) {
	request := kv.Request{
		Name: asked.Name, Owner: asked.Owner, TTL: call.Duration(asked.TTL), Wait: call.Duration(asked.Wait),
		Origin: call.Origin(c),
	}
	if asked.Delivery != "" {
		d, err := h.Leases.Held(c.Ctx, asked.Delivery)
		if err != nil {
			return kv.Acquired{}, call.Refused(ofLock, err)
		}
		request.Lease, request.Origin = d.Lease, d.AsOrigin()
	}

	g, err := h.awaitLock(c, request)
	if errors.Is(err, kv.ErrLeaseEnded) {
		return kv.Acquired{}, call.Refused(ofLock, queue.ErrNotHeld)
	}
	if err == nil && c.HasHungUp() {
		h.Store.GiveBack(g)
		err = errHungUp
	}
	c.Record("lock", asked.Name, "code", kv.Code(err))
	return g.Acquired(err), undecided(err)
}

func (h *routes) release(c *call.Call, asked api.LockRelease) (kv.Fenced, error) {
	a, err := h.Store.Release(c.Ctx, asked.Name, asked.Owner, nil)
	return fenced(c, asked.Name, a, err)
}

func (h *routes) forceRelease(c *call.Call, asked api.LockForceRelease) (kv.Fenced, error) {
	a, err := h.Store.ForceRelease(c.Ctx, asked.Name, uint64(asked.Fence))
	return fenced(c, asked.Name, a, err)
}

func (h *routes) refresh(c *call.Call, asked api.LockRefresh) (kv.Fenced, error) {
	var lease uint64
	if asked.Untie != "" {
		d, err := h.Leases.Held(c.Ctx, asked.Untie)
		if err != nil {
			return kv.Fenced{}, call.Refused(ofLock, err)
		}
		lease = d.Lease
	}

	a, err := h.Store.Outlast(c.Ctx, asked.Name, asked.Owner, call.Duration(asked.TTL), lease)
	return fenced(c, asked.Name, a, err)
}

const ofLock = "the delivery of the lock"

// fenced answers a change of a held lock. The audit line has the code, for the status is 200 also if nothing changed.
func fenced(c *call.Call, name string, a kv.Answer, err error) (kv.Fenced, error) {
	c.Record("lock", name, "fence", a.Fence, "code", kv.Code(err))
	return a.Fenced(err), undecided(err)
}
