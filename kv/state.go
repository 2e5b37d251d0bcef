package kv

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// Env is what a command may use beside the state.
type Env struct {
	Tx      *storage.Tx
	Now     int64   // cluster time, unix milliseconds
	Counter *uint64 // of the whole replicated state
	Session uint64  // whose batch has the command

	Live func(tie uint64) bool       // a session or a remote lease; their numbers come from one counter
	Node func(session uint64) string // of a live session

	Watcher Watcher // nil: there is none
}

// Watcher is told what the entries do to locks. It changes nothing in the state. Its methods run while an entry is
// applied, and must be quick.
type Watcher interface {
	// Awaited says that a call of a session has found a lock held, and waits for it.
	Awaited(name string, session uint64)
	// Taken says that a call of a session has got a lock.
	Taken(name string, session uint64)
	// Freed says that a lock is gone.
	Freed(name string)
	// Shortened says that a lock expires sooner than it did.
	Shortened(name string)
	// Loaded says that the state was replaced, so anything may have happened.
	Loaded()
}

// Totals count what has happened in the whole cluster. They are stored, and only grow.
type Totals struct {
	Acquired  uint64 // locks that were taken
	Contended uint64 // tries that found their lock held
	Expired   uint64 // locks whose time to live has ended
	Orphaned  uint64 // tied locks whose session or remote lease has ended
	Forced    uint64 // locks that were released without their owner
	Full      uint64 // writes that were refused for Capacity
}

// State is the locks and the values. Their keys are in memory, and the rest only in the data file.
type State struct {
	capacity      Size
	locks, values space
	totals        Totals

	// The store's clock is cluster time minus shift. It does not jump when cluster time does, so no record has to be
	// rewritten then.
	shift   int64
	lagTerm uint64 // the term of the last entry, if its time may lag; otherwise 0

	orphans bool // there may be tied locks of sessions that have ended. Not stored, and replicas may differ in it
	dirty   bool // what fields lists has changed since Flush
}

// NewState returns an empty state, for Load.
func NewState() *State {
	return &State{capacity: Capacity, locks: newSpace(locksBucket), values: newSpace(valuesBucket)}
}

// fields has the tags of what is stored under stateKey. Append-only.
func (s *State) fields() tagged.Fields {
	t := &s.totals
	return tagged.Fields{
		1: &s.shift, 2: &s.lagTerm, 3: &s.locks.serial, 4: &s.values.serial,
		5: &t.Acquired, 6: &t.Contended, 7: &t.Expired, 8: &t.Orphaned, 9: &t.Forced, 10: &t.Full,
	}
}

// Load replaces the state with that of the data file.
func (s *State) Load(tx *storage.Tx, live func(session uint64) bool) error {
	fresh := NewState()
	fresh.capacity = s.capacity
	*s = *fresh

	b, err := tx.Bucket(topBucket)
	if err != nil {
		return err
	}
	stored, err := b.Get(stateKey)
	if err == nil {
		err = s.fields().Decode(stored)
	}
	if err != nil {
		return fmt.Errorf("the state of locks and values: %w", err)
	}

	if err := errors.Join(s.locks.load(tx), s.values.load(tx)); err != nil {
		return err
	}
	_, s.orphans, err = orphaned(tx, live, 0)
	return err
}

// Flush writes what is only in memory.
func (s *State) Flush(tx *storage.Tx) error {
	if !s.dirty {
		return nil
	}
	s.dirty = false
	if encoded := s.fields().Append(nil); len(encoded) > 0 {
		return tx.Put(topBucket, stateKey, encoded)
	}

	// A state that has nothing is not stored, so that the file does not depend on when it was committed.
	b, err := tx.Bucket(topBucket)
	if err != nil {
		return err
	}
	return b.Delete(stateKey)
}

// IsEmpty reports whether no lock and no value is stored.
func (s *State) IsEmpty() bool { return s.locks.size.Keys+s.values.size.Keys == 0 }

// clock returns the store's clock at a cluster time.
func (s *State) clock(now int64) int64 { return now - s.shift }

// TimeSet moves every time to live by the milliseconds by which cluster time was set.
func (s *State) TimeSet(by int64) { s.shift, s.dirty = s.shift+by, true }

// BeginEntry takes the lag of an entry, before its commands. gained is how far its time is past the last entry's.
func (s *State) BeginEntry(lag command.Lag, term uint64, gained int64) {
	if s.lagTerm != 0 && (lag == command.NoLag || term != s.lagTerm) {
		// Nobody has measured how much of the gain is time that has passed. To free no lock early, none of it is.
		s.TimeSet(gained)
	}

	if lag != command.MayLag {
		term = 0
	}
	if term != s.lagTerm {
		s.lagTerm, s.dirty = term, true
	}
}

// Apply applies one command. An error means that the node must stop. A caller's mistake is always a result.
func (s *State) Apply(env *Env, c *command.Command) (command.Result, error) {
	switch c.Op {
	case command.Read:
		s.totals.Contended, s.dirty = s.totals.Contended+c.Count, s.dirty || c.Count > 0
		return command.Result{Code: command.Accepted}, nil
	case command.ClearValues:
		return s.clear(env, c.Key)
	}
	if c.Key == "" || len(c.Key) > MaxKey || len(c.Payload) > MaxValue || c.Delay > millis(MaxTTL) {
		return command.Result{Code: command.TooLarge}, nil // a Client proposes no such command
	}

	sp := &s.values
	if c.Op == command.Lock || c.Op == command.Unlock || c.Op == command.ExtendLock {
		sp = &s.locks
	}
	old, err := s.find(env, sp, c.Key)
	if err != nil {
		return command.Result{}, err
	}

	switch c.Op {
	case command.Lock:
		return s.lock(env, c, old)
	case command.SetValue:
		return s.set(env, c, old)
	case command.Increment:
		return s.increment(env, c, old)
	case command.Unlock, command.DeleteValue:
		return s.delete(env, sp, c, old)
	case command.ExtendLock, command.ExtendValue:
		return s.extend(env, sp, c, old)
	}
	return command.Result{}, fmt.Errorf("%w: command %d is not for locks or values", command.ErrUnknown, c.Op)
}
