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

// locks takes and frees locks. Package kv checks their texts, as it does for the PHP functions.
type locks struct {
	store   Store
	held    LockList
	leases  Leases
	leaving func() bool
	waiting atomic.Int32 // requests that may wait for a lock
}

func (h *locks) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ListLocks, h.lockList),
		call.Answer(api.GetLock, h.holder),
		call.Answer(api.LookAtLock, h.look),
		call.WithBody(api.AcquireLock, h.acquire),
		call.WithBody(api.ReleaseLock, h.release),
		call.WithBody(api.ForceReleaseLock, h.forceRelease),
		call.WithBody(api.RefreshLock, h.refresh),
	}
}

// defaultLocks is how many locks a page has without ?limit=.
const defaultLocks = 100

func (h *locks) lockList(c *call.Call) (api.LockPage, error) {
	var prefix, from string
	limit := uint64(defaultLocks)
	err := cmp.Or(c.ReadText("prefix", &prefix), call.ReadLimit(c, &limit),
		call.ReadOnce(c, "cursor", "the cursor of a page", &from, nameOfCursor))
	if err != nil {
		return api.LockPage{}, err
	}

	held, next, now, err := h.held.HeldLocks(c.Ctx, prefix, from, int(limit))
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

func (h *locks) holder(c *call.Call) (kv.Held, error) {
	var name string
	if err := c.ReadText("name", &name); err != nil {
		return kv.Held{}, err
	}
	l, err := h.store.Holder(c.Ctx, name)
	return l.Held(err), undecided(err)
}

func (h *locks) look(c *call.Call) (kv.Looked, error) {
	var name, marks string
	if err := cmp.Or(c.ReadText("name", &name), c.ReadText("marks", &marks)); err != nil {
		return kv.Looked{}, err
	}
	sight, err := h.store.Look(c.Ctx, name, marks)
	return kv.Looked{Outcome: kv.OutcomeOf(err), Sight: sight}, undecided(err)
}

func (h *locks) acquire(c *call.Call, asked api.LockAcquire) (kv.Acquired, error) {
	request := kv.Request{
		Name: asked.Name, Owner: asked.Owner, TTL: call.Duration(asked.TTL), Wait: call.Duration(asked.Wait),
		Origin: call.Origin(c),
	}
	if asked.Delivery != "" {
		d, err := h.leases.Held(c.Ctx, asked.Delivery)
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
		h.store.GiveBack(g)
		err = errHungUp
	}
	c.Record("lock", asked.Name, "code", kv.Code(err))
	return g.Acquired(err), undecided(err)
}

func (h *locks) release(c *call.Call, asked api.LockRelease) (kv.Fenced, error) {
	a, err := h.store.Release(c.Ctx, asked.Name, asked.Owner, nil)
	return fenced(c, asked.Name, a, err)
}

func (h *locks) forceRelease(c *call.Call, asked api.LockForceRelease) (kv.Fenced, error) {
	a, err := h.store.ForceRelease(c.Ctx, asked.Name, uint64(asked.Fence))
	return fenced(c, asked.Name, a, err)
}

func (h *locks) refresh(c *call.Call, asked api.LockRefresh) (kv.Fenced, error) {
	lease, err := h.leaseOf(c, asked.Untie)
	if err != nil {
		return kv.Fenced{}, err
	}
	a, err := h.store.Outlast(c.Ctx, asked.Name, asked.Owner, call.Duration(asked.TTL), lease)
	return fenced(c, asked.Name, a, err)
}

const ofLock = "the delivery of the lock"

// leaseOf returns the lease of a remote worker's delivery, and 0 for "".
func (h *locks) leaseOf(c *call.Call, delivery string) (uint64, error) {
	if delivery == "" {
		return 0, nil
	}
	d, err := h.leases.Held(c.Ctx, delivery)
	if err != nil {
		return 0, call.Refused(ofLock, err)
	}
	return d.Lease, nil
}

// fenced answers a change of a held lock. The audit line has the code, for the status is 200 also if nothing changed.
func fenced(c *call.Call, name string, a kv.Answer, err error) (kv.Fenced, error) {
	c.Record("lock", name, "fence", a.Fence, "code", kv.Code(err))
	return a.Fenced(err), undecided(err)
}
