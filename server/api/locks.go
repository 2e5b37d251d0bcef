package api

import (
	"time"

	"pogod/kv"
)

// The operations on locks. A name may have any character, so it is never a part of a path. The role app lists locks for
// Laravel's cache:clear --locks.
var (
	ListLocks = get[LockPage](v1+"/locks", Readers|App, Route{
		ID: "listLocks", Tag: "locks", Summary: "List the locks that are held",
		Query: []Parameter{
			text("prefix", "Only locks whose names begin with this."),
			text("cursor", "The cursor of the previous page."),
			limit("The most locks on a page.", 100),
		},
		Relayed: true, AppQuery: []string{"prefix", "cursor", "limit"}, Problems: []int{400, 413},
	})
	GetLock = get[kv.Held](v1+"/locks/holder", Readers|App, Route{
		ID: "getLock", Tag: "locks", Summary: "Say who holds a lock",
		Description: `It sees every change that any node has confirmed. The code "condition not met" (7) says that ` +
			"the lock is free.",
		Query:   []Parameter{text("name", "The name of the lock.").required("report")},
		Timeout: ChangeTimeout, AppQuery: []string{"name"}, Problems: []int{400, 413, 504},
	})
	LookAtLock = get[kv.Looked](v1+"/locks/look", Readers|App, Route{
		ID: "lookAtLock", Tag: "locks", Summary: "Look at a lock before a push that is to take it",
		Description: "It may miss a holder, but names none that has released the lock.",
		Query: []Parameter{
			text("name", "The name of the lock.").required("report"),
			text("marks", "What the names of the locks begin with that mark an owner."),
		},
		Timeout: ChangeTimeout, AppQuery: []string{"name", "marks"}, Problems: []int{400, 413, 504},
	})
	AcquireLock = post[LockAcquire, kv.Acquired](v1+"/locks/acquire", Operators|App, Route{
		ID: "acquireLock", Tag: "locks", Summary: "Take a lock",
		Description: `The code "condition not met" (7) says that it is held, perhaps by the same owner. One request ` +
			"waits at most 20 s, so ask again to wait longer. While 256 requests wait at this address, a further one " +
			`that would have to wait gets 503 with "full" (0). A wait ends with "shutting down" (4) when the node ` +
			"begins to stop. A client that closes the connection, or over TCP its sending side, gets no lock. After " +
			"504 the node gives the lock back, unless a repeat of the call has found it.",
		Example: `{"name":"report","owner":"a1b2","ttl":60}`,
		Routine: true, Numbered: true, MaxBody: lockBody, Problems: []int{400, 409, 413, 504, 507},
	})
	ReleaseLock = post[LockRelease, kv.Fenced](v1+"/locks/release", Operators|App, Route{
		ID: "releaseLock", Tag: "locks", Summary: "Release a lock as its owner",
		Description: `The code "condition not met" (7) says that it is free, or has another owner.`,
		Example:     `{"name":"report","owner":"a1b2"}`,
		Routine:     true, Numbered: true, MaxBody: lockBody, Problems: []int{400, 409, 413, 504},
	})
	ForceReleaseLock = post[LockForceRelease, kv.Fenced](v1+"/locks/force-release", Operators|App, Route{
		ID: "forceReleaseLock", Tag: "locks", Summary: "Release a lock, whoever holds it",
		Description: `The holder is not told. The code "condition not met" (7) says that the lock is free, or has ` +
			"another fence.",
		Example: `{"name":"report","fence":57}`,
		Relayed: true, Routine: true, Numbered: true, MaxBody: lockBody, Problems: []int{400, 409, 413, 504},
	})
	RefreshLock = post[LockRefresh, kv.Fenced](v1+"/locks/refresh", Operators|App, Route{
		ID: "refreshLock", Tag: "locks", Summary: "Give a lock a new time to live",
		Description: `The code "condition not met" (7) says that it is free, or has another owner.`,
		Example:     `{"name":"report","owner":"a1b2","ttl":60}`,
		Routine:     true, Numbered: true, MaxBody: lockBody, Problems: []int{400, 409, 413, 504},
	})
)

// lockBody has room for the longest texts, with each byte escaped as six.
const lockBody = 16 << 10

// LockAcquire asks for a lock.
type LockAcquire struct {
	Name  string `json:"name"`
	Owner string `json:"owner"`
	TTL   TTL    `json:"ttl,omitempty"`
	Wait  Wait   `json:"wait,omitempty"` // seconds; more than 20 count as 20

	// The id of a remote worker's delivery. The lock is freed when that ends.
	Delivery string `json:"delivery,omitempty"`
}

// LockRelease frees a lock for its owner.
type LockRelease struct {
	Name  string `json:"name"`
	Owner string `json:"owner"`
}

// LockForceRelease frees a lock, whoever owns it.
type LockForceRelease struct {
	Name  string `json:"name"`
	Fence Fence  `json:"fence,omitempty"` // only the holder with this fencing number
}

// LockRefresh gives a held lock a new time to live.
type LockRefresh struct {
	Name  string `json:"name"`
	Owner string `json:"owner"`
	TTL   TTL    `json:"ttl"`

	// The delivery that the lock was taken with. The lock is no longer freed when that ends.
	Untie string `json:"untie,omitempty"`
}

// LockPage is the answer of ListLocks.
type LockPage struct {
	Locks  []kv.LockStatus `json:"locks"`  // sorted by name; it may be short, or empty, although there is a cursor
	Cursor string          `json:"cursor"` // for the next page; "": this is the last
	Now    time.Time       `json:"now"`    // cluster time
}
