package groups

import (
	"encoding/binary"
	"errors"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/quota"
	"pogod/storage"
)

// How groups take turns. Among the groups whose next jobs have the best priority, the one with the lowest turn goes. A
// group gets the last turn when it comes, when one of its jobs is reserved, and when that attempt ends. The jobs
// without a group share one turn. Another order needs a rule in the table of levels, so these methods have the Env.

// wokenAtOnce is how many sleeping groups one reservation puts back in line, the longest due first.
const wokenAtOnce = 256

// Wake puts the groups whose hold or rate has ended back in line. Call it before a reservation, with the entry's
// budget.
func (s *Set) Wake(env entry.Env, budget *int) error {
	return s.storeDue(env, &quota.Quota{Records: wokenAtOnce, Budget: budget}, asleep, &s.wakeAt)
}

// First returns the group that is first in line, or nil. One that stands there by former limits must first pass the
// present ones. It also returns nil once the quota is spent.
func (s *Set) First(env entry.Env, q *quota.Quota) (*Group, error) {
	for ; !q.Spent(); q.Moved++ {
		k, err := s.firstIn(env.Tx, inTurn)
		if k == nil {
			return nil, err
		}
		g, err := s.at(env.Tx, k)
		if err != nil || s.unswept == 0 {
			return g, err
		}
		if err := s.store(env, g); err != nil || g.line == string(k) {
			return g, err
		}
	}
	return nil, nil
}

// Rank returns that of the next job of a group from First.
func (g *Group) Rank() byte { return g.line[1] }

// Yields reports whether a job without a group goes before a group from First. Its rank must be no worse.
func (s *Set) Yields(_ entry.Env, g *Group, looseRank byte) bool {
	return looseRank < g.Rank() || s.looseTurn < g.turn
}

// Choose returns the key of the job that goes next in a group from First. The job need not be taken.
func (s *Set) Choose(tx *storage.Tx, g *Group) ([]byte, error) {
	s.keep(g)
	s.touch(g) // or it would stay in memory if its job is not taken
	return s.nextOf(tx, g)
}

// nextOf returns the key of a group's next ready job: the first of its best priority, or in an ordered group the
// earliest of all priorities.
func (s *Set) nextOf(tx *storage.Tx, g *Group) (next []byte, err error) {
	prefix := buckets.Number(g.number)
	for from := prefix; ; {
		k, err := s.buckets.First(tx, jobsBucket, prefix, from)
		if err != nil || (k == nil && next == nil) {
			return nil, errors.Join(err, s.buckets.Lacks("the jobs of a group"))
		}
		if k != nil && (next == nil || binary.BigEndian.Uint64(k[9:]) < binary.BigEndian.Uint64(next[1:])) {
			next = k[8:]
		}
		if k == nil || !s.limits.ordered() || g.ready == 1 {
			return next, nil
		}
		from = g.jobKey([]byte{k[8] + 1})
	}
}

// BeginTurn is for a job that has left its group in order to be reserved. It returns the turn that the group had.
func (s *Set) BeginTurn(env entry.Env, g *Group) (before uint64) {
	before = *s.turnOf(g)
	s.sendToBack(g)
	if g != nil {
		g.reserved++
		g.meter.Reserve(s.limits.Rate, s.timeline.Steady(env.Now))
	}
	return before
}

// EndTurn is for the end of that attempt. So the process that it frees goes to a group that has come meanwhile.
func (s *Set) EndTurn(_ entry.Env, g *Group) {
	s.sendToBack(g)
	if g != nil {
		g.reserved--
		s.touch(g)
	}
}

// TurnToRestore is for a job that goes back without having begun, given the result of its BeginTurn. An earlier job of
// the group may have gone back first.
func (s *Set) TurnToRestore(g *Group, before uint64) uint64 { return min(*s.turnOf(g), before) }

// RestoreTurn follows the EndTurn of such a job.
func (s *Set) RestoreTurn(g *Group, turn uint64) { *s.turnOf(g) = turn }

func (s *Set) turnOf(g *Group) *uint64 {
	if g == nil {
		return &s.looseTurn
	}
	return &g.turn
}

// sendToBack gives g the last turn.
func (s *Set) sendToBack(g *Group) {
	if g != nil || s.count > 0 {
		*s.turnOf(g) = s.nextTurn()
	}
}

func (s *Set) nextTurn() uint64 {
	s.turns++
	return s.turns
}
