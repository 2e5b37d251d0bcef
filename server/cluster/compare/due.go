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
	// countKeptEvery is how often a node that keeps data files looks whether they were deleted.
	countKeptEvery = 5 * time.Second
)

// due decides when the states are compared.
type due struct {
	keptFiles  func() []string
	level      uint64    // the cluster's at the last look
	doubtSince time.Time // zero: there is no reason to compare
	counted    time.Time // when the kept files were last counted
	keepsNone  bool      // what that has shown
}

// next returns the comparison that is due, or nil. The leader makes it, and any other node asks the leader for it.
func (d *due) next(s *sight) *request {
	upgraded := s.level > d.level
	d.level = s.level

	switch {
	case s.leads && s.requested != nil && !s.requested.isAnswered(s.last):
		return s.requested
	case s.leads && len(s.members) < 2 && s.last == nil:
		return nil
	case s.leads && (upgraded || s.isOld()): // an upgrade may have made an odd node the leader, which loses jobs
		return s.afterLast()
	case d.hasLasted(d.hasDoubt(s), s.pause()):
		return s.afterLast()
	}
	return nil
}

// hasDoubt reports whether there is a reason to compare that can wait. Each member looks for its own changes.
func (d *due) hasDoubt(s *sight) bool {
	if s.runsOtherVersion() || d.hasLostKeptFiles(s) {
		return true
	}
	return s.leads && (s.leavesDoubt() || s.outlivesMember())
}

// hasLostKeptFiles reports whether all files were deleted that this node kept when it last took part.
func (d *due) hasLostKeptFiles(s *sight) bool {
	if s.own.KeptFiles == 0 {
		d.counted = time.Time{}
		return false
	}
	if time.Since(d.counted) >= min(countKeptEvery, s.pause()) {
		d.counted = time.Now()
		d.keepsNone = len(d.keptFiles()) == 0
	}
	return d.keepsNone
}

// hasLasted reports whether there has been doubt for that long. It then counts anew.
func (d *due) hasLasted(doubt bool, pause time.Duration) bool {
	switch {
	case !doubt:
		d.endDoubt()
	case d.doubtSince.IsZero():
		d.doubtSince = time.Now()
	case time.Since(d.doubtSince) >= pause:
		d.endDoubt()
		return true
	}
	return false
}

func (d *due) endDoubt() { d.doubtSince = time.Time{} }

// sight is what a node sees at one look.
type sight struct {
	last      *Result  // nil: there was none
	requested *request // nil: none
	now       time.Time
	level     uint64
	every     time.Duration // the time between two comparisons

	own     Member // this node in last
	version string // of its pogod
	leads   bool
	members []Peer // only if it leads
}

// afterLast asks for a comparison after the last one.
func (s *sight) afterLast() *request {
	if s.last == nil {
		return &request{}
	}
	return &request{after: s.last.Entry}
}

// isOld reports whether the interval has passed, or cluster time was set back by as much.
func (s *sight) isOld() bool {
	return s.last != nil && s.now.Sub(s.last.At).Abs() >= s.every
}

// leavesDoubt reports whether a comparison could show more than the last one: the cluster has a new level, or a member
// is up that has not agreed, and votes, has differed or has missed a difference.
func (s *sight) leavesDoubt() bool {
	if s.last == nil || s.last.Level != s.level {
		return true
	}
	return slices.ContainsFunc(s.members, func(p Peer) bool {
		m := s.last.member(p.ID)
		return p.Up && m.Verdict != Agrees && (p.Voter || m.DifferedAt != nil || m.DoubtedEntry > 0)
	})
}

// runsOtherVersion reports whether this node had another version when it last took part.
func (s *sight) runsOtherVersion() bool { return s.own.Version != "" && s.own.Version != s.version }

// pause is how long a doubt or an upgrade waits for its comparison.
func (s *sight) pause() time.Duration {
	pause := settleFor
	if s.last != nil {
		pause = max(pause, restFactor*time.Duration(s.last.TookMS)*time.Millisecond)
	}
	return min(pause, s.every)
}

// outlivesMember reports whether the last result has a difference of a node that is no member any more.
func (s *sight) outlivesMember() bool {
	return s.last != nil && slices.ContainsFunc(s.last.Members, func(m Member) bool {
		return m.IsOpen() && !slices.ContainsFunc(s.members, func(p Peer) bool { return p.ID == m.ID })
	})
}
