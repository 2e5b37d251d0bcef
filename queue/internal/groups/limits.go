package groups

import "pogod/storage"

// SetLimits puts other limits in force. If it returns true, call Sweep at the end of the command.
func (s *Set) SetLimits(l Limits) (needsSweep bool) {
	needsSweep = s.count > 0 && s.limits != l
	s.limits = l
	if needsSweep {
		s.unswept = 1
	}
	return needsSweep
}

// IsHeld reports whether the group of a reserved job is held back.
func (s *Set) IsHeld(g *Group, now int64) bool {
	return g != nil && g.heldUntil > s.timeline.Steady(now)
}

// AllowsStart reports whether the rate lets an offered job start.
func (s *Set) AllowsStart(g *Group, now int64) bool {
	return g == nil || g.meter.AllowsStart(s.limits.Rate, s.timeline.Steady(now))
}

// Start charges the start of a reserved job to the rate.
func (s *Set) Start(g *Group, now int64) {
	if g != nil && s.limits.Rate.Count > 0 {
		g.meter.Start(s.limits.Rate, s.timeline.Steady(now))
		s.touch(g)
	}
}

// Refund is rate.Meter.Refund. The job's EndTurn must follow.
func (s *Set) Refund(g *Group, isOffer bool, reservedAt int64) {
	if g != nil {
		g.meter.Refund(s.limits.Rate, isOffer, s.timeline.Steady(reservedAt))
	}
}

// MayHoldBack reports whether a ready job may have to wait for its group.
func (s *Set) MayHoldBack() bool {
	return s.limits.Concurrency|s.limits.Rate.Count|s.unswept != 0 || s.wakeAt != 0
}

// HeldBack returns how many ready jobs wait for their groups, at most, and the steady time at which the first sleeping
// group may go again, or 0.
func (s *Set) HeldBack() (jobs uint64, wakeAt int64) { return s.ready - s.offered, s.wakeAt }

// Obstacle says why the ready jobs of a group may not be reserved.
type Obstacle uint8

// The obstacles.
const (
	NoObstacle Obstacle = iota
	Hold
	Concurrency
	Rate
)

// Obstacle names that of one group, while all have one.
func (s *Set) Obstacle(now int64) Obstacle {
	switch {
	case s.wakeAt == 0:
		return Concurrency
	case s.wakeHold > s.timeline.Steady(now):
		return Hold
	}
	return Rate
}

// ObstacleOf returns that of a group. exists is false if the queue has none with that name.
func (s *Set) ObstacleOf(tx *storage.Tx, name string, now int64) (_ Obstacle, exists bool, err error) {
	g, err := s.find(tx, name)
	if g == nil {
		return NoObstacle, false, err
	}
	return g.obstacle(&s.limits, s.timeline.Steady(now)), true, nil
}

func (g *Group) obstacle(l *Limits, steady int64) Obstacle {
	switch {
	case g.ready == 0:
		return NoObstacle
	case g.heldUntil > steady:
		return Hold
	case g.room(l) == 0:
		return Concurrency
	case g.meter.Allows(l.Rate, steady) == 0:
		return Rate
	}
	return NoObstacle
}
