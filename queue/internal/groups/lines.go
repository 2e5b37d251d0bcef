package groups

import (
	"encoding/binary"
	"errors"
	"math"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/quota"
	"pogod/storage"
)

// A group stands in at most one line, so a reservation reads one key however many groups are blocked. One that waits
// for its own jobs to end is in none. linesBucket has:
//
//	inTurn (1), rank of its next job (1), turn (8), number (8)  it may have a job now
//	asleep (1), steady time (8), heldUntil (8), number (8)      it may then
//	leftOver (1), steady time (8), number (8)                   it has no jobs, and is forgotten then
const (
	inTurn byte = iota
	asleep
	leftOver
)

func (g *Group) lineKey(prefix []byte, order uint64) string {
	return string(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(prefix, order), g.number))
}

// StoreChanged stores the groups that have changed, each in its line. Call it at the end of each command, and between
// two turns.
func (s *Set) StoreChanged(env entry.Env) (err error) {
	for _, g := range s.touched {
		if g.isTouched { // otherwise it has been stored since
			err = errors.Join(err, s.store(env, g))
		}
	}
	clear(s.touched)
	s.touched = s.touched[:0]
	return err
}

// HasChanged reports whether StoreChanged has anything to do.
func (s *Set) HasChanged() bool { return len(s.touched) > 0 }

// store stores a group in the line that the limits give it now, or deletes it if nothing is left of it.
func (s *Set) store(env entry.Env, g *Group) error {
	now := s.timeline.Steady(env.Now)
	g.meter.Adopt(s.limits.Rate, now)
	if g.heldUntil <= now {
		g.heldUntil = 0
	}
	line, offered, err := s.lineFor(env.Tx, g, now)
	if err != nil {
		return err
	}
	s.offered += offered - g.offered
	g.offered = offered
	g.isTouched = false
	if g.reserved == 0 {
		delete(s.open, g.name)
	}

	if err := s.moveTo(env.Tx, g, line); err != nil {
		return err
	}
	if g.empty() && line == "" {
		return s.drop(env, g)
	}
	return s.buckets.Put(env.Tx, recordsBucket, buckets.Number(g.number), g.encode())
}

// lineFor returns where a group must stand at a steady time, and how many of its jobs may be reserved.
func (s *Set) lineFor(tx *storage.Tx, g *Group, now int64) (line string, offered uint64, err error) {
	l := &s.limits
	next, recovered := g.meter.Times(l.Rate)
	switch {
	case g.empty() && max(g.heldUntil, recovered) > now:
		at := max(g.heldUntil, recovered)/1000*1000 + 1000 // so that many groups share a Tick
		return g.lineKey([]byte{leftOver}, uint64(at)), 0, nil
	case g.ready == 0 || g.room(l) == 0:
		return "", 0, nil
	case max(g.heldUntil, next) > now:
		wakes := binary.BigEndian.AppendUint64([]byte{asleep}, uint64(max(g.heldUntil, next)))
		return g.lineKey(wakes, uint64(g.heldUntil)), 0, nil
	}

	key, err := s.nextOf(tx, g)
	if err != nil {
		return "", 0, err
	}
	return g.lineKey([]byte{inTurn, key[0]}, g.turn), min(g.ready, g.room(l), g.meter.Allows(l.Rate, now)), nil
}

// moveTo gives a group another key in the lines, or none.
func (s *Set) moveTo(tx *storage.Tx, g *Group, line string) (err error) {
	was := g.line
	g.line = line
	if was == line {
		return nil
	}
	if was != "" {
		err = s.buckets.Delete(tx, linesBucket, []byte(was))
	}
	if line != "" {
		err = errors.Join(err, s.buckets.Put(tx, linesBucket, []byte(line), nil))
	}

	in := func(which byte) bool { return (was != "" && was[0] == which) || (line != "" && line[0] == which) }
	if in(asleep) && err == nil {
		s.wakeAt, s.wakeHold, err = s.firstAsleep(tx)
	}
	if in(leftOver) && err == nil {
		s.dropAt, err = s.firstDrop(tx)
	}
	return err
}

func (s *Set) firstIn(tx *storage.Tx, line byte) ([]byte, error) {
	return s.buckets.First(tx, linesBucket, []byte{line}, []byte{line})
}

func (s *Set) firstAsleep(tx *storage.Tx) (wakeAt, heldUntil int64, err error) {
	k, err := s.firstIn(tx, asleep)
	if k == nil {
		return 0, 0, err
	}
	return int64(binary.BigEndian.Uint64(k[1:])), int64(binary.BigEndian.Uint64(k[9:])), err
}

func (s *Set) firstDrop(tx *storage.Tx) (int64, error) {
	k, err := s.firstIn(tx, leftOver)
	if k == nil {
		return 0, err
	}
	return int64(binary.BigEndian.Uint64(k[1:])), err
}

func (s *Set) drop(env entry.Env, g *Group) error {
	s.count--
	if s.count == 0 {
		turns := s.turns
		s.sums, s.open = sums{}, nil
		if *s.reservedJobs > 0 && env.Features.Follows(command.OffersStartNothing) {
			s.turns = turns // an offer may bring back its turn, which must stay below all later ones
		}
	}

	env.Tx.Scattered(1)
	return errors.Join(s.buckets.Delete(env.Tx, namesBucket, []byte(g.name)),
		s.buckets.Delete(env.Tx, recordsBucket, buckets.Number(g.number)))
}

// storeDue stores anew the groups of a line whose time has come. first points to that line's first time.
func (s *Set) storeDue(env entry.Env, q *quota.Quota, line byte, first *int64) error {
	for ; *first != 0 && *first <= s.timeline.Steady(env.Now) && !q.Spent(); q.Moved++ {
		k, err := s.firstIn(env.Tx, line)
		if err != nil || k == nil {
			return errors.Join(err, s.buckets.Lacks("a group whose time has come"))
		}
		if err := s.storeAt(env, k); err != nil {
			return err
		}
	}
	return nil
}

func (s *Set) storeAt(env entry.Env, key []byte) error {
	g, err := s.at(env.Tx, key)
	if err != nil {
		return err
	}
	return s.store(env, g)
}

// Sweep moves groups to the lines of new limits, until the quota is spent. Tidy does the rest.
func (s *Set) Sweep(env entry.Env, q *quota.Quota) error {
	for ; s.unswept != 0 && !q.Spent(); q.Moved++ {
		k, err := s.buckets.First(env.Tx, recordsBucket, nil, buckets.Number(s.unswept))
		if err != nil || k == nil {
			s.unswept = 0
			return err
		}

		s.unswept = binary.BigEndian.Uint64(k) + 1
		if err := s.storeAt(env, k); err != nil {
			return err
		}
	}
	return nil
}

// Due returns the cluster time at which Tidy has something to do. 0 means now.
func (s *Set) Due() int64 {
	switch {
	case s.unswept != 0:
		return 0
	case s.dropAt != 0:
		return s.timeline.ClusterTime(s.dropAt)
	}
	return math.MaxInt64
}

// Tidy is a Tick's work on the groups.
func (s *Set) Tidy(env entry.Env, q *quota.Quota) error {
	if s.count == 0 {
		return nil
	}
	return errors.Join(s.storeDue(env, q, leftOver, &s.dropAt), s.Sweep(env, q))
}
