package kv

import (
	"cmp"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
)

// Life says when something was decided, and how long the lock or value had to live then. Both are milliseconds on the
// store's clock: cluster time without its jumps.
type Life struct {
	Clock   int64
	Expires int64 // 0: never, or there is no such lock or value
}

// ExpiresIn returns the time that was left, or 0 if there is no expiry.
func (l Life) ExpiresIn() time.Duration {
	if l.Expires == 0 {
		return 0
	}
	return time.Duration(l.Expires-l.Clock) * time.Millisecond
}

// Lock is a lock that is held.
type Lock struct {
	Life
	Name, Owner string
	Fence       uint64
	Since       time.Time // cluster time
	Node        string    // through which it was taken
	Origin      string    // what took it, see command.DecodeOrigin
	Tied        bool
	Holder      HolderState // not stored: set by whoever has asked Node; otherwise ""
}

// HolderState says whether the page, attempt, task or process that took a lock still runs.
type HolderState string

// The states of a holder.
const (
	HolderRunning HolderState = "running"
	HolderEnded   HolderState = "ended"
	HolderUnknown HolderState = "unknown"
)

// Value is what a key has.
type Value struct {
	Life
	Text string
}

// Stats are the sizes and the totals.
type Stats struct {
	Locks, Values Size // they include what has just expired
	Totals        Totals
	Waiters       int // calls that wait for a lock on this node
}

// View reads the state, as of the last entry. It is valid while the state machine is locked.
type View struct {
	State    *State
	Env      *Env // only Tx, Now and Live are set
	Answers  Answers
	Features *command.Features
}

// Answers are those that the cluster keeps for numbered calls.
type Answers interface {
	// Has reports whether a try of the call has been applied.
	Has(c *numbered.Call) bool
}

// life is that of a record, which may be nil.
func (v View) life(r *record) Life {
	l := Life{Clock: v.State.clock(v.Env.Now)}
	if r != nil {
		l.Expires = r.expires
	}
	return l
}

// live returns the live record of a key, or nil.
func (v View) live(sp *space, key string) (*record, error) {
	r, err := sp.get(v.Env.Tx, key)
	if r == nil || !r.alive(v.State.clock(v.Env.Now), v.Env.Live) {
		return nil, err
	}
	return r, nil
}

func (v View) describe(name string, r *record) Lock {
	return Lock{
		Life: v.life(r), Name: name, Owner: string(r.value), Fence: r.fence, Since: time.UnixMilli(r.since),
		Node: r.node, Origin: r.origin, Tied: r.session != 0,
	}
}

// lock fails with ErrFree, and then returns only the clock.
func (v View) lock(name string) (Lock, error) {
	r, err := v.live(&v.State.locks, name)
	if r == nil {
		return Lock{Life: v.life(nil)}, cmp.Or(err, ErrFree)
	}
	return v.describe(name, r), nil
}

// value fails with ErrAbsent, likewise.
func (v View) value(key string) (Value, error) {
	r, err := v.live(&v.State.values, key)
	if r == nil {
		return Value{Life: v.life(nil)}, cmp.Or(err, ErrAbsent)
	}
	return Value{v.life(r), string(r.value)}, nil
}

// locks returns up to limit held locks whose names begin with prefix, from the name from on. next is the from of the
// next page, or "". It reads a bounded number of records, so a page may be short although there is a next.
func (v View) locks(prefix, from string, limit int) (page []Lock, next string, err error) {
	mostRead := limit + command.MaxRecords
	for read, name := range v.State.locks.keys(prefix, from, mostRead+1) {
		if len(page) == limit || read == mostRead {
			return page, name, nil
		}

		r, err := v.live(&v.State.locks, name)
		if err != nil {
			return nil, "", err
		}
		if r != nil {
			page = append(page, v.describe(name, r))
		}
	}
	return page, "", nil
}

func (v View) stats() Stats {
	return Stats{Locks: v.State.locks.size, Values: v.State.values.size, Totals: v.State.totals}
}
