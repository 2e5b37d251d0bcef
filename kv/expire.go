package kv

import (
	"bytes"
	"errors"
	"fmt"
	"math"

	"pogod/storage"
)

// A record ends when its time to live does, and a tied lock also when its session or its remote lease does. Each
// command and each read decides that for itself. Deleting only frees the space, so it may take its time.

// One step of a Tick or a ClearValues deletes this many keys at most, and stops after so many bytes.
const (
	stepKeys  = 500
	stepBytes = 4 << 20
)

// alive reports whether a record has not ended at a time of the store's clock.
func (r *record) alive(clock int64, live func(session uint64) bool) bool {
	return (r.expires == 0 || clock < r.expires) && (r.session == 0 || live(r.session))
}

// find returns the live record of a key, or nil. It deletes one that has ended.
func (s *State) find(env *Env, sp *space, key string) (*record, error) {
	r, err := sp.get(env.Tx, key)
	if r == nil || r.alive(s.clock(env.Now), env.Live) {
		return r, err
	}

	switch {
	case r.session != 0 && !env.Live(r.session):
		s.totals.Orphaned++
	case sp == &s.locks:
		s.totals.Expired++
	}
	return nil, s.remove(env, sp, r)
}

// NextDue returns the cluster time from which a Tick may have something to delete, or math.MaxInt64.
func (s *State) NextDue() int64 {
	due := min(s.locks.due, s.values.due)
	switch {
	case s.orphans:
		return 0
	case due == never:
		return never
	}
	return due + s.shift
}

// Tick deletes some of the records that have ended.
func (s *State) Tick(env *Env) (err error) {
	if s.orphans {
		err = s.EndSession(env)
	}
	return errors.Join(err, s.sweep(env, &s.locks), s.sweep(env, &s.values))
}

// sweep deletes some of the expired records of a space.
func (s *State) sweep(env *Env, sp *space) error {
	clock := s.clock(env.Now)
	if clock < sp.due {
		return nil
	}

	var keys []string
	var bytes uint64
	sp.due = never
	err := sp.scan(env.Tx, func(p place, r *record) bool {
		if due := dueAt(p.second); due > clock || len(keys) == stepKeys || bytes >= stepBytes {
			sp.due = due
			return false
		}
		keys, bytes = append(keys, p.key), bytes+r.size().Bytes
		return true
	})

	for i := 0; i < len(keys) && err == nil; i++ {
		err = s.discard(env, sp, keys[i])
	}
	return err
}

// discard deletes a record that has ended, according to an index.
func (s *State) discard(env *Env, sp *space, key string) error {
	before := sp.size.Keys
	_, err := s.find(env, sp, key)
	if err == nil && sp.size.Keys == before { // otherwise Ticks would follow each other for ever
		return fmt.Errorf("%w: an index of the %s does not fit the key %q", storage.ErrCorrupt, sp.bucket, key)
	}
	return err
}

// EndSession deletes tied locks of sessions that have ended. It leaves the rest of many to Ticks.
func (s *State) EndSession(env *Env) error { return s.dropOrphans(env, stepKeys) }

// EndLease lets the next Tick delete the locks of a remote lease that has ended, and so wake their waiters.
func (s *State) EndLease(tx *storage.Tx, lease uint64) error {
	b, err := tx.Bucket(topBucket, tiedBucket)
	if err != nil {
		return err
	}

	prefix := tiedKey(lease, "")
	first, _, err := b.Cursor().Seek(prefix)
	s.orphans = s.orphans || bytes.HasPrefix(first, prefix)
	return err
}

// EndSessions is EndSession without a limit.
func (s *State) EndSessions(env *Env) error { return s.dropOrphans(env, math.MaxInt) }

func (s *State) dropOrphans(env *Env, most int) error {
	names, more, err := orphaned(env.Tx, env.Live, most)
	for i := 0; i < len(names) && err == nil; i++ {
		err = s.discard(env, &s.locks, names[i])
	}
	s.orphans = more
	return err
}

// orphaned returns the first locks that are tied to sessions that have ended, and whether there are more.
func orphaned(tx *storage.Tx, live func(session uint64) bool, most int) (names []string, more bool, err error) {
	b, err := tx.Bucket(topBucket, tiedBucket)
	if err != nil {
		return nil, false, err
	}

	cursor := b.Cursor()
	k, _, err := cursor.First()
	for k != nil && err == nil {
		switch session, name := splitTiedKey(k); {
		case live(session):
			k, _, err = cursor.Seek(tiedKey(session+1, ""))
		case len(names) == most:
			return names, true, nil
		default:
			names = append(names, string(name))
			k, _, err = cursor.Next()
		}
	}
	return names, false, err
}
