package raftfsm

import (
	"testing"
	"time"

	"pogod/internal/clock"
)

func TestFailedTransfersOfFormerMembersAreForgotten(t *testing.T) {
	t.Parallel()
	now := clock.NewFake(time.Now())
	s := newStreams(now, nil)
	s.took("dead", false)
	now.Advance(forgetBackoff)
	s.took("full", false)
	now.Advance(time.Second)
	s.took("full", false)

	if len(s.backoff) != 1 || !s.waits("full") {
		t.Error(s.backoff)
	}
}
