package wshub

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/clock"
)

// reportedFacts has room for one end that waits.
func reportedFacts(all ...fact) (*Facts[fact], *clock.Fake) {
	fake := clock.NewFake(time.Now())
	s := NewFacts[fact](Config{Clock: fake, MaxPendingBytes: EndingCost})
	for _, f := range all {
		s.Add(f)
	}
	return s, fake
}

func TestOnlyANewFactIsReportedAtOnce(t *testing.T) {
	t.Parallel()
	old, fresh := fact{user: "ada"}, fact{user: "bob"}
	s, fake := reportedFacts(old)

	if !s.Note(fresh, true, true) || s.Note(old, true, true) || s.Note(fresh, false, true) {
		t.Error("a report is missing, or one is too many")
	}
	if due := s.Due(fake.Boot() + time.Hour); due != nil {
		t.Errorf("%v end", due)
	}
}

func TestAnEndWaitsAndAReturnCancelsIt(t *testing.T) {
	t.Parallel()
	ada := fact{user: "ada"}
	s, fake := reportedFacts(ada)
	at := fake.Boot() + EndAfter

	s.Note(ada, false, true)
	fake.Advance(time.Second)
	if s.Note(ada, false, true) || s.Due(at-1) != nil || !slices.Equal(s.Due(at), []fact{ada}) {
		t.Error("the end is not due EndAfter after it was first noted")
	}

	if s.Note(ada, true, true) || s.Due(at) != nil {
		t.Error("the return is reported, or has not cancelled the end")
	}
}

func TestTooManyEndsWaitOnlyIfTheyMayNotHurry(t *testing.T) {
	t.Parallel()
	ada, bob, occupied := fact{user: "ada"}, fact{user: "bob"}, fact{}
	s, fake := reportedFacts(ada, bob, occupied)

	if s.Note(occupied, false, true) || !s.Note(bob, false, true) || s.Note(ada, false, false) {
		t.Error("the wrong end is hurried")
	}
	if due := MembersFirst(s.Due(fake.Boot() + EndAfter)); !slices.Equal(due, []fact{ada, occupied}) {
		t.Errorf("%v end", due)
	}
}
