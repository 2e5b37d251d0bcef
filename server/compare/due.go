package compare

import (
	"slices"
	"time"
)

const (
	// settleFor is how long a reason to compare must last, other than the interval and a new level. Nodes that
	// restart so share one comparison.
	settleFor = 30 * time.Second
	// restFactor bounds the load of comparisons that follow each other: the pause is so many times as long as one takes.
	restFactor = 10
)

// sight is what decides whether a comparison is due.
type sight struct {
	last    *Result // nil: there was none
	now     time.Time
	level   uint64
	members []Peer
}

// isOld reports whether the interval has passed, or cluster time was set back by as much.
func (s *sight) isOld(every time.Duration) bool {
	return s.last != nil && s.now.Sub(s.last.At).Abs() >= every
}

// leavesDoubt reports whether a comparison could show more than the last one: the cluster has a new level, or a member
// is up that has not agreed, and votes or has differed.
func (s *sight) leavesDoubt() bool {
	if s.last == nil || s.last.Level != s.level {
		return true
	}
	return slices.ContainsFunc(s.members, func(p Peer) bool {
		m := s.last.member(p.ID)
		return p.Up && m.Verdict != Agrees && (p.Voter || m.DifferedAt != nil)
	})
}

// isOutdated reports whether a member has changed since it last took part: it runs another version, or its kept files
// were deleted.
func (s *sight) isOutdated(node, version string, file File) bool {
	m := s.last.member(node)
	upgraded := m.Version != "" && m.Version != version
	return upgraded || (m.KeptFiles > 0 && len(file.KeptFiles()) == 0)
}

// pause is how long a doubt or an upgrade waits for its comparison.
func (s *sight) pause(every time.Duration) time.Duration {
	pause := settleFor
	if s.last != nil {
		pause = max(pause, restFactor*time.Duration(s.last.TookMS)*time.Millisecond)
	}
	return min(pause, every)
}

// outlivesMember reports whether the last result has a difference of a node that is no member any more.
func (s *sight) outlivesMember() bool {
	return s.last != nil && slices.ContainsFunc(s.last.Members, func(m Member) bool {
		return m.IsOpen() && !slices.ContainsFunc(s.members, func(p Peer) bool { return p.ID == m.ID })
	})
}
