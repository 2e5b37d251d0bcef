package raftfsm_test

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/bubble"
	"pogod/queue"
)

// inForce waits until all members have applied the definitions with that hash, and checks
// whose are others.
func (c *trio) inForce(what, hash string, differ ...bool) {
	c.t.Helper()
	for i, m := range c.members {
		changed := m.group.FSM.Watch()
		for late := time.After(patience); m.group.FSM.DefinitionsHash() != hash; {
			select {
			case <-changed:
			case <-late:
				c.t.Fatalf("%s: member %d has the definitions %s, not %s", what, i, m.group.FSM.DefinitionsHash(), hash)
			}
		}
	}
	var got []bool
	for _, m := range c.members {
		got = append(got, m.leader.Differs())
	}
	if !slices.Equal(got, differ) {
		c.t.Errorf("%s: whose differ: %v, want %v", what, got, differ)
	}
}

// The definitions in force are those that somebody asked for last, whoever leads and whatever
// his file says.
func TestDefinitionsDoNotFlipWhenLeadershipMoves(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		c := newTrioInBubble(t)
		c.lead(c.members[0])
		_, old := definitions.Encode()
		changed := definitions
		changed.Queues = map[string]queue.Definition{"q": definitions.Queues["q"], "more": definitions.Queues["q"]}
		encoded, hash := changed.Encode()
		c.inForce("at first", old, false, false, false)

		// A follower's file is changed, and it asks for that.
		c.members[1].leader.SetOwn(encoded, hash)
		c.inForce("it has not asked", old, false, true, false)
		if err := c.members[0].leader.Redefine(t.Context(), encoded, hash, old); err != nil {
			t.Fatal(err)
		}
		c.inForce("it has", hash, true, false, true)
		for range 2 {
			for _, m := range []*member{c.members[2], c.members[1], c.members[0]} {
				c.lead(m)
				if _, err := m.queue.Push(t.Context(), "more", nil, 0); err != nil {
					t.Error("a push at the leader:", err)
				}
				c.inForce("another leads", hash, true, false, true)
			}
		}
		for _, m := range c.members {
			if got, _ := m.group.FSM.Definitions(); len(got.Differences(changed)) > 0 {
				t.Errorf("%+v", got)
			}
		}
		c.equal()
	})
}
