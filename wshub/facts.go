package wshub

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	"pogod/internal/clock"
)

// EndAfter delays the report that a fact has ended, so that a page reload does not count as leaving.
const EndAfter = 3 * time.Second

// EndingCost limits the ends that wait, and those that are remembered: one of each for so many bytes of
// Config.MaxPendingBytes. Each takes about 700.
const EndingCost = 4 << 10

// Fact is a broker's key for a fact: that a channel is occupied, or that a user is its member.
type Fact interface {
	comparable
	// User returns "" for the fact that the channel is occupied.
	User() string
}

// Facts decides when a broker reports that a fact begins or ends: a beginning at once, and an end after EndAfter,
// unless the fact holds again by then. The broker's lock guards it.
type Facts[F Fact] struct {
	clock     clock.Clock
	maxEnding int64

	reported map[F]struct{}      // the facts that the receiver believes to hold
	ending   map[F]time.Duration // when to report the end, by Clock.Boot
}

// NewFacts returns the Facts of a hub that has reported nothing.
func NewFacts[F Fact](cfg Config) *Facts[F] {
	return &Facts[F]{
		clock: cfg.Clock, maxEnding: cfg.MaxPendingBytes / EndingCost,
		reported: map[F]struct{}{}, ending: map[F]time.Duration{},
	}
}

// ReportsFacts says whether the channel's facts go to a webhook.
func (c *Channel) ReportsFacts() bool { return c.app.WebhookURL != "" && !c.Internal() }

// Note takes in whether a fact holds now. If it returns true, the caller reports that at once, and calls Add or Drop.
// An end is reported at once only if too many wait, and if mayHurry allows it.
func (s *Facts[F]) Note(f F, holds, mayHurry bool) (report bool) {
	switch {
	case holds && s.Reported(f):
		s.CancelEnd(f)
	case holds:
		return true
	case !s.Reported(f) || s.ending[f] != 0: // nothing to end, or the end already waits
	case mayHurry && int64(len(s.ending)) >= s.maxEnding:
		return true
	default:
		s.EndLater(f)
	}
	return false
}

// Add records the report that a fact holds.
func (s *Facts[F]) Add(f F) { s.reported[f] = struct{}{} }

// Drop forgets a fact, and its end if that waits.
func (s *Facts[F]) Drop(f F) {
	delete(s.reported, f)
	delete(s.ending, f)
}

// EndLater makes the end of a fact due after EndAfter.
func (s *Facts[F]) EndLater(f F) { s.ending[f] = s.clock.Boot() + EndAfter }

// CancelEnd undoes EndLater.
func (s *Facts[F]) CancelEnd(f F) { delete(s.ending, f) }

// Reported says whether the last report of a fact was that it holds.
func (s *Facts[F]) Reported(f F) bool {
	_, ok := s.reported[f]
	return ok
}

// All returns the facts that are Reported.
func (s *Facts[F]) All() []F { return slices.Collect(maps.Keys(s.reported)) }

// Ending yields the facts whose ends wait. The caller may cancel them meanwhile.
func (s *Facts[F]) Ending() iter.Seq[F] { return maps.Keys(s.ending) }

// Due returns the facts whose ends have waited long enough. now is by Clock.Boot.
func (s *Facts[F]) Due(now time.Duration) []F {
	var due []F
	for f, at := range s.ending {
		if at <= now {
			due = append(due, f)
		}
	}
	return due
}

// MembersFirst sorts facts into the order in which their ends are reported: members leave before their channel is
// vacated. It returns its argument.
func MembersFirst[F Fact](facts []F) []F {
	slices.SortFunc(facts, func(a, b F) int { return cmp.Compare(b.User(), a.User()) })
	return facts
}
