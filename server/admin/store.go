package admin

import (
	"context"
	"errors"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/kv"
)

// Locks is the part of Service for locks and values. Its methods are called from many goroutines at once.
type Locks interface {
	// Store returns the node's locks and values.
	Store() Store
	// HeldLocks is kv.Client's Locks, with each Holder. The times to live count from now, which is cluster time.
	HeldLocks(ctx context.Context, prefix, from string, limit int) (_ []kv.Lock, next string, now time.Time, _ error)
	// Leaving reports whether the node has begun to stop. It does not block.
	Leaving() bool
}

// Store is what the endpoint needs of kv.Client.
type Store interface {
	kv.Store
	Stats(ctx context.Context) (kv.Stats, error)
}

// The paths of locks and values. A name or a key may have any character, so it is never a part of a path.
const (
	LocksPath        = "/api/v1/locks"              // GET
	HolderPath       = LocksPath + "/holder"        // GET
	ForceReleasePath = LocksPath + "/force-release" // POST
	KVPath           = "/api/v1/kv"                 // GET
	valuePath        = KVPath + "/value"
)

func (s *Server) storeRoutes() []route {
	return []route{
		{"GET", LocksPath, readers | app, statusTimeout, s.lockList}, // app: for Laravel's cache:clear --locks
		{"GET", HolderPath, readers | app, changeTimeout, s.holder},
		{"POST", LocksPath + "/acquire", operators | app, changeTimeout, s.acquire},
		{"POST", LocksPath + "/release", operators | app, changeTimeout, s.release},
		{"POST", ForceReleasePath, operators | app, changeTimeout, s.forceRelease},
		{"POST", LocksPath + "/refresh", operators | app, changeTimeout, s.refresh},

		{"GET", KVPath, readers, statusTimeout, s.kvStatus},
		{"GET", valuePath, operators | app, changeTimeout, s.getValue}, // values may be secret
		{"POST", KVPath + "/set", operators | app, changeTimeout, s.putValue(Store.Set)},
		{"POST", KVPath + "/add", operators | app, changeTimeout, s.putValue(Store.Add)},
		{"POST", KVPath + "/increment", operators | app, changeTimeout, s.increment},
		{"POST", KVPath + "/delete", operators | app, changeTimeout, s.deleteValue},
		{"POST", KVPath + "/extend", operators | app, changeTimeout, s.extendValue},
		{"POST", KVPath + "/clear", operators | app, changeTimeout, s.clearValues},
	}
}

// KVStatus is the answer of KVPath.
type KVStatus struct {
	Locks    KVSize   `json:"locks"`
	Values   KVSize   `json:"values"`
	Capacity KVSize   `json:"capacity"` // of each of the two
	Waiters  int      `json:"waiters"`  // calls that wait for a lock on this node
	Totals   KVTotals `json:"totals"`
}

// KVSize is kv.Size in JSON.
type KVSize struct {
	Keys  uint64 `json:"keys"`
	Bytes uint64 `json:"bytes"`
}

// KVTotals is kv.Totals in JSON.
type KVTotals struct {
	Acquired  uint64 `json:"acquired"`
	Contended uint64 `json:"contended"`
	Expired   uint64 `json:"expired"`
	Orphaned  uint64 `json:"orphaned"`
	Forced    uint64 `json:"forced"`
	Full      uint64 `json:"full"`
}

// KVStatusOf returns stats in JSON.
func KVStatusOf(s kv.Stats) KVStatus {
	return KVStatus{KVSize(s.Locks), KVSize(s.Values), KVSize(kv.Capacity), s.Waiters, KVTotals(s.Totals)}
}

func (s *Server) kvStatus(c *call) (any, error) {
	stats, err := s.service.Store().Stats(c.ctx)
	return KVStatusOf(stats), undecided(err)
}

// undecided gives an error of the store its status. It returns nil for the codes 1 and 7, which have a document.
func undecided(err error) error {
	if kv.Decided(err) {
		return nil
	}
	return storeProblem(err)
}

func storeProblem(err error) *problem {
	p := &problem{status: fasthttp.StatusServiceUnavailable, detail: err.Error()}
	switch {
	case errors.Is(err, kv.ErrTooManyWaiters):
		p.retryAfter = 1
	case errors.Is(err, kv.ErrFull):
		p.status = fasthttp.StatusInsufficientStorage
	case errors.Is(err, kv.ErrTooLarge):
		p.status = fasthttp.StatusRequestEntityTooLarge
	case isAny(err, kv.ErrInvalid, errHungUp):
		p.status = fasthttp.StatusBadRequest
	case errors.Is(err, kv.ErrNotInteger):
		p.status = fasthttp.StatusConflict
	case errors.Is(err, command.ErrOutcomeUnknown):
		p.status = fasthttp.StatusGatewayTimeout
	}
	return p.withCode(int(kv.Code(err)), err)
}
